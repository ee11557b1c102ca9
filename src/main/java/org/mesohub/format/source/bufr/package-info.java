/** Reads surface reports in BUFR. See {@link BufrReader}. */
@NullMarked
package org.mesohub.format.source.bufr;

import org.jspecify.annotations.NullMarked;
