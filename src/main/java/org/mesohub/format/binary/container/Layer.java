package org.mesohub.format.binary.container;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.format.read.LineReader;
import org.mesohub.support.heap.HeapPlan;

/**
 * One level of a nested input, such as the tar archive inside a gzip stream. All layers of an input
 * share the limits on unpacked bytes, entries and memory.
 */
public final class Layer {
  /** Containers inside each other; a zip of tar.gz files that hold gzipped files has four. */
  static final int DEPTH_MAX = 8;

  static final int ENTRIES_MAX = 1_000_000;

  /** Buffers of all layers together, bytes. */
  static final long MEMORY_BYTES_MAX =
      Math.min(Integer.MAX_VALUE - 16, HeapPlan.ONE_CONTAINER.bytes());

  private final Shared shared;
  private final @Nullable Layer outer;
  private final int depth;
  private final ReaderOptions options;
  private final RowSink sink;
  private long reserved;

  /** Chooses the reader of some lines of UTF-8 by the first of them. */
  public interface LineFormats {
    LineReader reader(byte[] head, ReaderOptions options, RowSink sink);
  }

  private static final class Shared {
    final Function<Layer, FormatReader> detector;
    final LineFormats lineFormats;
    long unpacked;
    long entries;

    Shared(Function<Layer, FormatReader> detector, LineFormats lineFormats) {
      this.detector = detector;
      this.lineFormats = lineFormats;
    }
  }

  private Layer(Shared shared, @Nullable Layer outer, ReaderOptions options, RowSink sink) {
    this.shared = shared;
    this.outer = outer;
    this.depth = outer == null ? 0 : outer.depth + 1;
    this.options = options;
    this.sink = sink;
  }

  /**
   * The layer of an input as it is sent.
   *
   * @param detector creates the reader for content of any format
   */
  public static Layer outermost(
      ReaderOptions options,
      RowSink sink,
      Function<Layer, FormatReader> detector,
      LineFormats lineFormats) {
    return new Layer(new Shared(detector, lineFormats), null, options, sink);
  }

  public ReaderOptions options() {
    return options;
  }

  public RowSink sink() {
    return sink;
  }

  /** A reader for the decompressed content of this layer. */
  public FormatReader openContent() {
    return openContent(options, sink);
  }

  FormatReader openContent(ReaderOptions innerOptions, RowSink innerSink) {
    if (depth >= DEPTH_MAX) {
      throw new FormatException(
          "archives and compression are nested more than %d deep; unpack the file first"
              .formatted(DEPTH_MAX));
    }
    RowSink summing =
        new ForwardingSink(innerSink) {
          @Override
          public void reserve(long bytes) {
            super.reserve(reserved + bytes);
          }
        };
    return shared.detector.apply(new Layer(shared, this, innerOptions, summing));
  }

  /** The reader for the rows of a binary table, from the first of them as lines. */
  LineReader openLines(byte[] head, ReaderOptions tableOptions, RowSink tableSink) {
    return shared.lineFormats.reader(head, tableOptions, tableSink);
  }

  /** Counts bytes that decompression or conversion produced; a {@link RowSink#checkpoint}. */
  public void countUnpacked(String format, long bytes) {
    shared.unpacked += bytes;
    if (shared.unpacked > options.unpackedBytesMax()) {
      throw new FormatException(
          "%s data decompresses to more than %d bytes (limits.putBytesMax); nothing was stored, put it in parts"
              .formatted(format, options.unpackedBytesMax()));
    }
    sink.checkpoint(bytes);
  }

  /** Counts entries of an archive, whether or not they are read. */
  void countEntries(long entries) {
    shared.entries += entries;
    if (shared.entries > ENTRIES_MAX) {
      throw new FormatException(
          "the archive has more than %d entries; nothing was stored, put it in parts"
              .formatted(ENTRIES_MAX));
    }
  }

  /** Memory that this layer has reserved, bytes. */
  public long reserved() {
    return reserved;
  }

  /**
   * Raises the memory that this layer holds until its input ends.
   *
   * @param purpose what needs it, as the subject of a sentence
   * @param remedy the sender's next step if there is not enough
   */
  public void reserve(long bytes, String purpose, String remedy) {
    if (bytes <= reserved) {
      return;
    }
    long available = MEMORY_BYTES_MAX;
    for (Layer layer = outer; layer != null; layer = layer.outer) {
      available -= layer.reserved;
    }
    if (bytes > available) {
      throw new FormatException(
          "%s needs %d MiB of memory, and this node allows %d MiB; %s"
              .formatted(purpose, (bytes >> 20) + 1, available >> 20, remedy));
    }
    reserved = bytes;
    sink.reserve(bytes);
  }
}
