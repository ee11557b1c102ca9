package org.mesohub.input.ingest.buffer;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkEncoder;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.ChunkSummary;
import org.mesohub.storage.segment.EncodedChunk;
import org.mesohub.storage.segment.Merge;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;

/**
 * The only run of a put that arrives in key order: encoded chunks of narrow rows, each prefixed
 * with its length.
 *
 * @param full the leading chunks that are split exactly as stored chunks would be
 * @param afterFull the first key after the full chunks; null if there is none
 */
public record SpillRun(Path file, List<ChunkSummary> full, @Nullable RowKey afterFull)
    implements Spill {
  static SpillRun write(Path folder, VersionBatch sorted) throws IOException {
    return new SpillRun(Files.createTempFile(folder, "run-", ".spill"), List.of(), null)
        .append(sorted);
  }

  /** Whether some rows can be appended: this run ends with a full chunk, before their keys. */
  boolean isContinuedBy(VersionBatch sorted) {
    return afterFull == null
        && !full.isEmpty()
        && full.getLast().last().compareTo(RowKey.of(sorted.rows(), 0)) <= 0;
  }

  /** Appends rows to the file and returns the extended run. A failure deletes the file. */
  SpillRun append(VersionBatch sorted) throws IOException {
    boolean succeeded = false;
    var appender = new Appender(this);
    try {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
        channel.position(Math.max(0, channel.size() - Integer.BYTES)); // overwrite the end marker
        var out =
            new DataOutputStream(
                new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16));
        var encoder = new ChunkEncoder(chunk -> appender.add(out, chunk));
        add(sorted, encoder);
        encoder.finish();
        out.writeInt(0);
        out.flush();
      }
      succeeded = true;
      return new SpillRun(file, List.copyOf(appender.full), appender.afterFull);
    } finally {
      if (!succeeded) {
        delete();
      }
    }
  }

  private static final class Appender {
    private final List<ChunkSummary> full;
    private @Nullable RowKey afterFull;

    Appender(SpillRun run) {
      this.full = new ArrayList<>(run.full);
      this.afterFull = run.afterFull;
    }

    void add(DataOutputStream out, EncodedChunk chunk) {
      writeChunk(out, chunk.bytes());
      ChunkSummary summary = chunk.summary();
      if (afterFull == null && summary.rows() == ChunkLimits.ROWS_MAX) {
        full.add(summary);
      } else if (afterFull == null) {
        afterFull = summary.first();
      }
    }
  }

  /**
   * Emits the leading full chunks undecoded, as long as they are reusable and each of their keys
   * occurs once in the run.
   *
   * @return the remaining rows
   */
  VersionCursor openAfter(Predicate<ChunkSummary> reusable, Consumer<EncodedChunk> sink) {
    Reader reader = reader();
    try {
      for (int i = 0; i < full.size() && hasUniqueKeys(i) && reusable.test(full.get(i)); i++) {
        byte[] bytes = reader.readBytes();
        if (bytes == null || !ChunkId.of(bytes).equals(full.get(i).id())) {
          throw new UncheckedIOException(
              "the temporary run " + file + " is corrupt", new IOException("hash mismatch"));
        }
        sink.accept(new EncodedChunk(full.get(i), bytes));
      }
      return new Merge(List.of(reader));
    } catch (RuntimeException | Error e) {
      reader.close();
      throw e;
    }
  }

  private boolean hasUniqueKeys(int chunk) {
    RowKey next = chunk + 1 < full.size() ? full.get(chunk + 1).first() : afterFull;
    return full.get(chunk).singleVersions() && !full.get(chunk).last().equals(next);
  }

  private static void add(VersionBatch batch, ChunkEncoder encoder) {
    var budget = new ChunkBudget();
    int rows = batch.rows().rows();
    int from = 0;
    while (from < rows) {
      int to = budget.charge(batch.rows(), from, rows);
      encoder.add(Batches.slice(batch, from, to));
      from = to;
      if (budget.isSpent()) {
        encoder.finish();
        budget.reset();
      }
    }
  }

  private static void writeChunk(DataOutputStream out, byte[] chunk) {
    try {
      out.writeInt(chunk.length);
      out.write(chunk);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary run", e);
    }
  }

  @Override
  public void delete() {
    file.toFile().delete();
  }

  @Override
  public VersionCursor open(Origin origin) {
    return new Merge(List.of(reader()));
  }

  /** Reads the run a block at a time; a key may span several blocks. */
  Reader reader() {
    try {
      return new Reader(
          new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the temporary run " + file, e);
    }
  }

  static final class Reader implements VersionCursor {
    private final DataInputStream in;
    private @Nullable Chunk chunk;
    private int block;

    Reader(DataInputStream in) {
      this.in = in;
    }

    @Override
    public @Nullable VersionBatch next() {
      Chunk current = chunk;
      if (current == null || block == current.blocks()) {
        current = read();
        chunk = current;
        block = 0;
        if (current == null) {
          return null;
        }
      }
      return blockOf(current, block++);
    }

    private @Nullable Chunk read() {
      byte[] bytes = readBytes();
      return bytes == null ? null : Chunk.open(bytes);
    }

    private byte @Nullable [] readBytes() {
      try {
        int length = in.readInt();
        return length == 0 ? null : in.readNBytes(length);
      } catch (EOFException e) {
        throw new UncheckedIOException("a temporary run ends too early", e);
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read a temporary run", e);
      }
    }

    private static VersionBatch blockOf(Chunk chunk, int index) {
      Block block = chunk.block(index);
      var columns = new ArrayList<ColumnVector>();
      for (int c = 0; c < chunk.columns().size(); c++) {
        if (!block.isAbsent(c)) {
          columns.add(block.column(c));
        }
      }
      var rows =
          new ObservationBatch(
              block.rows(),
              chunk.stations(),
              block.station(),
              block.timeMicros(),
              List.copyOf(columns));
      return new VersionBatch(rows, chunk.origins(), block.origin());
    }

    @Override
    public void close() {
      try {
        in.close();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot close a temporary run", e);
      }
    }
  }
}
