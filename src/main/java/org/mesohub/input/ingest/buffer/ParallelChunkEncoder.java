package org.mesohub.input.ingest.buffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.ChunkEncoder;
import org.mesohub.storage.segment.ChunkLimits;
import org.mesohub.storage.segment.DecimalCoding;
import org.mesohub.storage.segment.EncodedChunk;
import org.mesohub.storage.segment.VersionBatch;

/**
 * Encodes sorted rows in parallel: splits them where a chunk is full, and the remainder into equal
 * pieces, each encoded independently. Chunks are emitted in order, on the thread that adds. Split
 * points depend only on the rows (their number, and {@code ChunkBudget}), not on the machine. Not
 * thread-safe.
 */
public final class ParallelChunkEncoder {
  /**
   * Most rows per piece of the remainder, so that an hour of a large network of networks keeps two
   * cores busy. Compaction makes full chunks of them later.
   */
  private static final int PIECE_ROWS = 32_768;

  /** Most pieces in flight, which bounds memory: one on the calling thread and one on a worker. */
  private static final int TASKS_MAX = 2;

  private final Executor workers;
  private final DecimalCoding coding;
  private final Consumer<EncodedChunk> sink;
  private final Deque<FutureTask<Encoder>> tasks = new ArrayDeque<>();
  private final Deque<Encoder> idle = new ArrayDeque<>();
  private List<VersionBatch> buffered = new ArrayList<>();
  private int bufferedRows;

  /**
   * Whether a task produced two chunks, by task number modulo {@link #TASKS_MAX}. Read that many
   * tasks later, when the task has certainly finished.
   */
  private final boolean[] halved = new boolean[TASKS_MAX];

  private int emittedTasks;
  private final ChunkBudget budget = new ChunkBudget();

  /**
   * Encodes one piece at a time. Its buffers, large enough to burden the JVM's garbage collector,
   * are reused.
   */
  private static final class Encoder {
    final Set<Column> columns;
    final List<EncodedChunk> chunks = new ArrayList<>();
    final ChunkEncoder encoder;

    Encoder(Set<Column> columns, int rows, DecimalCoding coding) {
      this.columns = columns;
      this.encoder = new ChunkEncoder(chunks::add, rows, coding);
    }

    Encoder encode(List<VersionBatch> rows) {
      chunks.clear();
      rows.forEach(encoder::add);
      encoder.finish();
      return this;
    }
  }

  public ParallelChunkEncoder(Executor workers, DecimalCoding coding, Consumer<EncodedChunk> sink) {
    this.coding = coding;
    this.workers = workers;
    this.sink = sink;
  }

  /** Adds rows that follow those added before. */
  public void add(VersionBatch sorted) {
    int rows = sorted.rows().rows();
    int from = 0;
    while (from < rows) {
      int to =
          budget.charge(
              sorted.rows(), from, Math.min(rows, from + ChunkLimits.ROWS_MAX - bufferedRows));
      buffered.add(Batches.slice(sorted, from, to));
      bufferedRows += to - from;
      from = to;
      if (bufferedRows == ChunkLimits.ROWS_MAX || budget.isSpent()) {
        endChunk();
      }
    }
  }

  /** Starts encoding the buffered rows as one piece. */
  public void endChunk() {
    if (bufferedRows > 0) {
      start(buffered);
      buffered = new ArrayList<>();
      bufferedRows = 0;
      budget.reset();
    }
  }

  /** Encodes the remaining rows and emits all chunks. */
  public void finish() {
    if (tasks.isEmpty() && bufferedRows > 0 && bufferedRows <= PIECE_ROWS) {
      // A single piece is encoded here, without waking a worker.
      List<VersionBatch> only = buffered;
      buffered = new ArrayList<>();
      bufferedRows = 0;
      encoderOf(only).encode(only).chunks.forEach(sink);
      idle.clear();
      return;
    }
    int pieces = (bufferedRows + PIECE_ROWS - 1) / PIECE_ROWS;
    int begin = 0;
    for (int piece = 1; piece <= pieces; piece++) {
      int end = (int) ((long) bufferedRows * piece / pieces);
      start(slice(begin, end));
      begin = end;
    }
    buffered = new ArrayList<>();
    bufferedRows = 0;
    while (!tasks.isEmpty()) {
      emitOldest();
    }
    idle.clear();
  }

  /** Returns the buffered rows at positions {@code [begin, end)}. */
  private List<VersionBatch> slice(int begin, int end) {
    var parts = new ArrayList<VersionBatch>();
    int start = 0;
    for (VersionBatch batch : buffered) {
      int rows = batch.rows().rows();
      int from = Math.max(0, begin - start);
      int to = Math.min(rows, end - start);
      if (from < to) {
        parts.add(Batches.slice(batch, from, to));
      }
      start += rows;
    }
    return parts;
  }

  private void start(List<VersionBatch> rows) {
    emitFinished();
    Encoder encoder = encoderOf(rows);
    encoder.encoder.expectHalves(halved[(emittedTasks + tasks.size()) % TASKS_MAX]);
    var task = new FutureTask<>(() -> encoder.encode(rows));
    tasks.add(task);
    try {
      workers.execute(task);
    } catch (RejectedExecutionException e) {
      task.run();
    }
    if (tasks.size() == TASKS_MAX) {
      emitOldest();
      emitFinished();
    }
  }

  /**
   * Emits the leading finished tasks. Otherwise they would count as in flight, and each new piece
   * would be encoded on this thread.
   */
  private void emitFinished() {
    while (!tasks.isEmpty() && tasks.getFirst().isDone()) {
      emitOldest();
    }
  }

  /**
   * Reuses an idle encoder only for the same columns, since it would retain the buffers of other
   * columns.
   */
  private Encoder encoderOf(List<VersionBatch> rows) {
    Set<Column> columns = new HashSet<>();
    int count = 0;
    for (VersionBatch batch : rows) {
      batch.rows().columns().forEach(cells -> columns.add(cells.column()));
      count += batch.rows().rows();
    }
    Encoder used = idle.poll();
    return used != null && used.columns.equals(columns)
        ? used
        : new Encoder(columns, count, coding);
  }

  private void emitOldest() {
    // Runs the tasks that no worker has started, so that a busy pool never blocks this thread.
    tasks.descendingIterator().forEachRemaining(FutureTask::run);
    FutureTask<Encoder> first = tasks.remove();
    try {
      Encoder done = first.get();
      halved[emittedTasks++ % TASKS_MAX] = done.chunks.size() == 2;
      done.chunks.forEach(sink);
      if (done.columns.size() <= CellLimits.NARROW_COLUMNS_MAX) {
        idle.add(done);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("interrupted while rows were encoded");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RuntimeException cause) {
        throw cause;
      }
      if (e.getCause() instanceof Error cause) {
        throw cause;
      }
      throw new IllegalStateException("rows could not be encoded", e.getCause());
    }
  }
}
