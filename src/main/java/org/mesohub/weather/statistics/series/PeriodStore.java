package org.mesohub.weather.statistics.series;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.statistics.PeriodResults;

/**
 * The finished periods of all series, in one buffer each. When these are full they are appended to
 * a file, each with a link to its predecessor, so the heap holds one link per series.
 */
public final class PeriodStore {
  private static final int LINK_BYTES = Long.BYTES + Integer.BYTES;
  private static final int WRITE_BYTES = 256 << 10;

  private final SharedWorkspace workspace;
  private final List<Log> buffered = new ArrayList<>();
  private long bytes;

  private record Extent(long offset, int length) {
    static final Extent NONE = new Extent(0, 0);
  }

  public PeriodStore(SharedWorkspace workspace) {
    this.workspace = workspace;
  }

  /** Heap in use. */
  public long bytes() {
    return bytes;
  }

  private void spill() {
    var out = new ByteArrayOutputStream();
    var written = new ArrayList<Log>();
    for (Log log : buffered) {
      ByteBuffer buffer = log.release();
      if (buffer != null) {
        log.spilled = new Extent(out.size(), buffer.position());
        written.add(log);
        out.write(buffer.array(), 0, buffer.position());
      }
      if (out.size() >= WRITE_BYTES) {
        write(out, written);
      }
    }
    write(out, written);
    buffered.clear();
  }

  /** Appends the buffers of some logs, and moves their extents to where that put them. */
  private void write(ByteArrayOutputStream out, List<Log> logs) {
    long offset = workspace.append(out.toByteArray());
    logs.forEach(log -> log.spilled = new Extent(offset + log.spilled.offset, log.spilled.length));
    logs.clear();
    out.reset();
  }

  /** The periods of one series. */
  final class Log {
    private @Nullable ByteBuffer buffer;
    private PeriodEntry writer = new PeriodEntry();
    private Extent spilled = Extent.NONE;

    private int periods;

    /** As {@link PeriodEntry#begin}. The entry takes its words, and then {@link #end} follows. */
    PeriodEntry begin(TimeRange period, long first, long last) {
      bytes -= writer.bytes();
      writer.begin(period, first, last);
      return writer;
    }

    void end() {
      writer.write(reserve(writer.bytesMax()));
      periods++;
      bytes += writer.bytes();
      spillIfFull();
    }

    /** Appends an entry of at most some bytes, to a log that has no periods. */
    void append(int bytesMax, Consumer<ByteBuffer> entry) {
      entry.accept(reserve(bytesMax));
      spillIfFull();
    }

    private ByteBuffer reserve(int needed) {
      ByteBuffer out = buffer;
      if (out == null) {
        out =
            ByteBuffer.allocate(LINK_BYTES + needed).putLong(spilled.offset).putInt(spilled.length);
        bytes += out.capacity();
        buffered.add(this);
      } else if (out.remaining() < needed) {
        int more = out.capacity() / 2 + needed;
        out = ByteBuffer.allocate(out.capacity() + more).put(out.flip());
        bytes += more;
      }
      buffer = out;
      return out;
    }

    private void spillIfFull() {
      if (bytes > workspace.bufferBytes()) {
        spill();
      }
    }

    private @Nullable ByteBuffer release() {
      ByteBuffer released = buffer;
      buffer = null;
      bytes -= released == null ? 0 : released.capacity() + writer.bytes();
      writer = new PeriodEntry();
      return released;
    }

    /**
     * Supplies the periods in order, then null. Each is valid until the next. Once, after the last
     * was appended.
     */
    Supplier<@Nullable PeriodEntry> read() {
      return read(() -> new PeriodEntry()::read);
    }

    /**
     * As {@link #read()}, in parts of results.
     *
     * @param width the number of statistics
     * @param add appends the result of a period
     */
    Supplier<@Nullable PeriodResults> results(
        int width, BiConsumer<PeriodEntry, PeriodResults> add) {
      Supplier<@Nullable PeriodEntry> entries = read();
      return () -> {
        int rows = Math.min(periods, PeriodResults.PART_ROWS);
        periods -= rows;
        PeriodResults part = rows == 0 ? null : new PeriodResults(width, rows);
        for (int row = 0; part != null && row < rows; row++) {
          add.accept(Objects.requireNonNull(entries.get()), part);
        }
        return part;
      };
    }

    /**
     * As {@link #read()}, for any entries.
     *
     * @param readers gives the reader of each buffer
     */
    <T> Supplier<@Nullable T> read(Supplier<Function<ByteBuffer, T>> readers) {
      var parts = new ArrayDeque<Supplier<ByteBuffer>>();
      ByteBuffer tail = release();
      if (tail != null) {
        parts.push(tail::flip);
      }
      for (Extent next = spilled; next.length > 0; ) {
        Extent extent = next;
        parts.push(() -> ByteBuffer.wrap(workspace.read(extent.offset, extent.length)));
        ByteBuffer link = ByteBuffer.wrap(workspace.read(extent.offset, LINK_BYTES));
        next = new Extent(link.getLong(), link.getInt());
      }
      return new Supplier<@Nullable T>() {
        private ByteBuffer in = ByteBuffer.allocate(0);
        private Function<ByteBuffer, T> reader = readers.get();

        @Override
        public @Nullable T get() {
          if (!in.hasRemaining() && !parts.isEmpty()) {
            in = parts.pop().get().position(LINK_BYTES);
            reader = readers.get();
          }
          return in.hasRemaining() ? reader.apply(in) : null;
        }
      };
    }
  }
}
