/**
 * The chunk and manifest formats: {@link ChunkFormat}, docs/development/design/001-chunk-format.md.
 */
@NullMarked
package org.mesohub.segment.chunk;

import org.jspecify.annotations.NullMarked;
