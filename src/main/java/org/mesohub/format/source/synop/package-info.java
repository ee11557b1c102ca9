/** Decodes SYNOP reports, and defines the columns that they share with BUFR. */
@NullMarked
package org.mesohub.format.source.synop;

import org.jspecify.annotations.NullMarked;
