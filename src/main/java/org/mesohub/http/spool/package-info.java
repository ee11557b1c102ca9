/** Temporary files that give generated downloads a length and byte ranges. See {@link Spool}. */
@NullMarked
package org.mesohub.http.spool;

import org.jspecify.annotations.NullMarked;
