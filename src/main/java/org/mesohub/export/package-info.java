/** Parquet exports: their {@link ExportSchema}, row order, files and {@link Manifest}. */
@NullMarked
package org.mesohub.export;

import org.jspecify.annotations.NullMarked;
