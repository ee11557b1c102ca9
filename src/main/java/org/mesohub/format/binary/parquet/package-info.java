/** Reads Parquet tables by converting them to delimited text. See {@link ParquetReader}. */
@NullMarked
package org.mesohub.format.binary.parquet;

import org.jspecify.annotations.NullMarked;
