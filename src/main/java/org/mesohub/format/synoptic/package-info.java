/** Reads the JSON responses of the Synoptic API. See {@link SynopticReader}. */
@NullMarked
package org.mesohub.format.synoptic;

import org.jspecify.annotations.NullMarked;
