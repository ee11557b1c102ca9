package org.mesohub.format.binary.container;

import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.function.Supplier;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatReader;

/** Decompresses an input for another reader. At most the compressed bytes reach the disk. */
public final class CompressedReader implements FormatReader {
  private final Layer layer;
  private final Compression compression;
  private final String name;

  public CompressedReader(Layer layer, Compression compression) {
    this.layer = layer;
    this.compression = compression;
    this.name = compression.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String read(InputStream in) throws IOException {
    if (!compression.mayNeedMoreMemory) {
      return decompress(() -> CloseShieldInputStream.wrap(in));
    }
    try (var spool = new InputSpool(layer.options().temporary())) {
      spool.append(in);
      return decompress(() -> spool.stream(0));
    }
  }

  private String decompress(Supplier<InputStream> input) throws IOException {
    try (var content = new Content(input)) {
      return layer.openContent().read(content);
    }
  }

  /** Any block may ask for a larger window. Decoding then starts again with more memory. */
  private final class Content extends ArrayInput {
    private final Supplier<InputStream> input;
    private long memory = compression.usualMemoryBytes;
    private @Nullable InputStream decoder;
    private long position;
    private long delivered;

    Content(Supplier<InputStream> input) {
      this.input = input;
    }

    @Override
    protected int readSome(byte[] into, int off, int len) throws IOException {
      while (true) {
        int count =
            decode(
                into, off, position < delivered ? Math.clamp(delivered - position, 1, len) : len);
        if (count < 0) {
          return -1;
        }
        layer.countUnpacked(name, count);
        position += count;
        if (position > delivered) {
          delivered = position;
          return count;
        }
      }
    }

    /** Returns 0 if decoding must start again. */
    private int decode(byte[] into, int off, int len) throws IOException {
      layer.reserve(memory, "decompressing the " + name + " file", "decompress it first");
      try {
        if (decoder == null) {
          decoder = compression.open(input.get(), memory);
        }
        return decoder.read(into, off, len);
      } catch (IndexOutOfBoundsException | IllegalArgumentException | IllegalStateException e) {
        throw decoding().damaged(new IOException("invalid data", e));
      } catch (IOException e) {
        long needed = Compression.memoryNeeded(e, memory);
        if (needed <= memory) {
          throw decoding().damaged(e);
        }
        close();
        memory = needed;
        position = 0;
        return 0;
      }
    }

    private Decoding decoding() {
      return new Decoding("the " + name + " file");
    }

    @Override
    public void close() throws IOException {
      if (decoder != null) {
        decoder.close();
      }
      decoder = null;
    }
  }
}
