/** Executes a plan: decodes blocks and merges overlapping runs. See {@link ScanPipeline}. */
@NullMarked
package org.mesohub.query.scan;

import org.jspecify.annotations.NullMarked;
