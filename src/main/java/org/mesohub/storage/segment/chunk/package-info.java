/**
 * The chunk and manifest formats: {@link ChunkFormat},
 * docs/development/stored-formats.md#chunk-format.
 */
@NullMarked
package org.mesohub.storage.segment.chunk;

import org.jspecify.annotations.NullMarked;
