package org.mesohub.format.binary.container;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import org.mesohub.format.FormatReader;

/** Decompresses bzip2, xz or zstd for another reader. Only the compressed bytes reach the disk. */
public final class CompressedReader extends SpoolingReader {
  private static final int OUTPUT_BYTES = 64 << 10;

  private final Compression compression;
  private final String name;
  private final Decoding decoding;
  private long delivered;

  public CompressedReader(Layer layer, Compression compression) {
    super(layer, "");
    this.compression = compression;
    this.name = compression.name().toLowerCase(Locale.ROOT);
    this.decoding = new Decoding("the " + name + " file");
  }

  @Override
  protected void read(InputSpool input) {
    FormatReader content = layer.openContent();
    try {
      // Any block may ask for a larger window. Decoding then starts again with more memory.
      for (long memory = compression.usualMemoryBytes; memory > 0; ) {
        layer.reserve(memory, "decompressing the " + name + " file", "decompress it first");
        memory = decompress(input, memory, content);
      }
      content.finish();
      format = content.format();
    } finally {
      content.close();
    }
  }

  /** Returns 0 at the end of the input, or the memory that is needed to get further. */
  private long decompress(InputSpool input, long memory, FormatReader content) {
    var output = new byte[OUTPUT_BYTES];
    try (InputStream in = compression.open(input.stream(0), memory)) {
      long position = 0;
      for (int count = next(in, output); count >= 0; count = next(in, output)) {
        layer.countUnpacked(name, count);
        position += count;
        int fresh = (int) Math.max(0, position - delivered);
        delivered += fresh;
        content.feed(output, count - fresh, fresh);
      }
      return 0;
    } catch (IOException e) {
      long needed = Compression.memoryNeeded(e, memory);
      if (needed <= memory) {
        throw decoding.damaged(e);
      }
      return needed;
    }
  }

  private static int next(InputStream in, byte[] output) throws IOException {
    try {
      return in.read(output);
    } catch (IndexOutOfBoundsException | IllegalArgumentException | IllegalStateException e) {
      throw new IOException("invalid data", e);
    }
  }
}
