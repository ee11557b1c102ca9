/** Computes ({@link GridSummer}) and merges the partial sums that clusters exchange. */
@NullMarked
package org.mesohub.storage.scan.grid;

import org.jspecify.annotations.NullMarked;
