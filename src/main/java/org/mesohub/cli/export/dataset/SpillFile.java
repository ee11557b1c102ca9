package org.mesohub.cli.export.dataset;

import com.github.luben.zstd.Zstd;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;

/** Compressed blocks in a temporary file. All are appended before the first is read. */
record SpillFile(SeekableByteChannel channel) {
  private static final int LEVEL = 1;

  /** Where a block is. */
  record Block(long offset, int packedBytes, int bytes) {}

  Block append(byte[] bytes) throws IOException {
    ByteBuffer packed = ByteBuffer.wrap(Zstd.compress(bytes, LEVEL));
    var block = new Block(channel.position(), packed.remaining(), bytes.length);
    while (packed.hasRemaining()) {
      channel.write(packed);
    }
    return block;
  }

  ByteBuffer read(Block block) throws IOException {
    var packed = new byte[block.packedBytes()];
    channel.position(block.offset());
    for (ByteBuffer left = ByteBuffer.wrap(packed); left.hasRemaining(); ) {
      if (channel.read(left) < 0) {
        throw new EOFException("the temporary file of the export was truncated");
      }
    }
    return ByteBuffer.wrap(Zstd.decompress(packed, block.bytes()));
  }
}
