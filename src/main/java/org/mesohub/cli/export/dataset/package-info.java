/** Parquet exports: their {@link ExportSchema}, row order, files and {@link Manifest}. */
@NullMarked
package org.mesohub.cli.export.dataset;

import org.jspecify.annotations.NullMarked;
