/** Builds result batches: {@link Projection}, unit conversion and quality checks. */
@NullMarked
package org.mesohub.storage.scan.result;

import org.jspecify.annotations.NullMarked;
