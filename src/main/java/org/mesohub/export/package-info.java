/** The logic of Parquet exports: their schema, row order, files and manifest. */
@NullMarked
package org.mesohub.export;

import org.jspecify.annotations.NullMarked;
