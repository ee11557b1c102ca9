/** Parquet tables, which are read as delimited text. */
@NullMarked
package org.mesohub.format.parquet;

import org.jspecify.annotations.NullMarked;
