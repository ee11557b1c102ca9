/**
 * An exact group-by on column batches. {@link GroupBy} numbers the groups, and accumulators take a
 * run of consecutive rows at a time.
 */
@NullMarked
package org.mesohub.storage.scan.aggregate;

import org.jspecify.annotations.NullMarked;
