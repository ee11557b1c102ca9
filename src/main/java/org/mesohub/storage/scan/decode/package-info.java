/** Executes a plan: decodes blocks and merges overlapping runs. See {@link ScanPipeline}. */
@NullMarked
package org.mesohub.storage.scan.decode;

import org.jspecify.annotations.NullMarked;
