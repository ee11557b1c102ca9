/** Integer streams: bit packing, Huffman codes and zstd. See {@link StreamWriter}. */
@NullMarked
package org.mesohub.storage.segment.codec;

import org.jspecify.annotations.NullMarked;
