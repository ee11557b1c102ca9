/** Builds result batches: {@link Projection}, unit conversion and quality checks. */
@NullMarked
package org.mesohub.query.result;

import org.jspecify.annotations.NullMarked;
