/** Reads the JSON responses of the Synoptic API. See {@link SynopticReader}. */
@NullMarked
package org.mesohub.format.source.synoptic;

import org.jspecify.annotations.NullMarked;
