package org.mesohub.ingest.buffer;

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
import org.mesohub.segment.Batches;
import org.mesohub.segment.ChunkEncoder;
import org.mesohub.segment.ChunkLimits;
import org.mesohub.segment.EncodedChunk;
import org.mesohub.segment.VersionBatch;

/**
 * Encodes sorted rows in parallel: splits them where a chunk is full, and the rest into equal
 * pieces, each encoded independently. Chunks are emitted in order, on the thread that adds. Split
 * points depend only on the rows (their number, and {@code ChunkBudget}), not on the machine. Not
 * thread-safe.
 */
public final class ParallelChunkEncoder {
  /**
   * Rows of the rest that are worth a task of their own: an hour of a large network of networks
   * keeps two cores busy. Compaction makes full chunks of them later.
   */
  private static final int PIECE_ROWS = 32_768;

  /** Pieces under way at once, one encoded here, one by another thread: more would take memory. */
  private static final int TASKS_MAX = 2;

  private final Executor workers;
  private final Consumer<EncodedChunk> sink;
  private final Deque<FutureTask<Encoder>> tasks = new ArrayDeque<>();
  private final Deque<Encoder> idle = new ArrayDeque<>();
  private List<VersionBatch> gathered = new ArrayList<>();
  private int gatheredRows;

  /**
   * By task, modulo their limit: whether it made two chunks. Read a whole round later, when that is
   * certain.
   */
  private final boolean[] halved = new boolean[TASKS_MAX];

  private int taken;
  private final ChunkBudget budget = new ChunkBudget();

  /** Encodes one piece at a time. Its buffers, large enough to burden the collector, are reused. */
  private static final class Encoder {
    final Set<Column> columns;
    final List<EncodedChunk> chunks = new ArrayList<>();
    final ChunkEncoder encoder;

    Encoder(Set<Column> columns, int rows) {
      this.columns = columns;
      this.encoder = new ChunkEncoder(chunks::add, rows);
    }

    Encoder encode(List<VersionBatch> rows) {
      chunks.clear();
      rows.forEach(encoder::add);
      encoder.finish();
      return this;
    }
  }

  public ParallelChunkEncoder(Executor workers, Consumer<EncodedChunk> sink) {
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
              sorted.rows(), from, Math.min(rows, from + ChunkLimits.ROWS_MAX - gatheredRows));
      gather(Batches.slice(sorted, from, to));
      from = to;
      if (gatheredRows == ChunkLimits.ROWS_MAX || budget.isSpent()) {
        endChunk();
      }
    }
  }

  /** Starts to encode the rows gathered so far as one piece. */
  public void endChunk() {
    if (gatheredRows > 0) {
      start(gathered);
      gathered = new ArrayList<>();
      gatheredRows = 0;
      budget.reset();
    }
  }

  private void gather(VersionBatch rows) {
    gathered.add(rows);
    gatheredRows += rows.rows().rows();
  }

  /** Hands over everything that is left. */
  public void finish() {
    if (tasks.isEmpty() && gatheredRows > 0 && gatheredRows <= PIECE_ROWS) {
      // Nothing to do beside it: no other thread is woken for it.
      List<VersionBatch> only = gathered;
      gathered = new ArrayList<>();
      gatheredRows = 0;
      encoderOf(only).encode(only).chunks.forEach(sink);
      idle.clear();
      return;
    }
    int pieces = (gatheredRows + PIECE_ROWS - 1) / PIECE_ROWS;
    int begin = 0;
    for (int piece = 1; piece <= pieces; piece++) {
      int end = (int) ((long) gatheredRows * piece / pieces);
      start(between(begin, end));
      begin = end;
    }
    gathered = new ArrayList<>();
    gatheredRows = 0;
    while (!tasks.isEmpty()) {
      takeFirst();
    }
    idle.clear();
  }

  /** Some of the rows gathered, by position among all of them. */
  private List<VersionBatch> between(int begin, int end) {
    var parts = new ArrayList<VersionBatch>();
    int start = 0;
    for (VersionBatch batch : gathered) {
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
    takeFinished();
    Encoder encoder = encoderOf(rows);
    encoder.encoder.expectHalves(halved[(taken + tasks.size()) % TASKS_MAX]);
    var task = new FutureTask<>(() -> encoder.encode(rows));
    tasks.add(task);
    try {
      workers.execute(task);
    } catch (RejectedExecutionException e) {
      task.run();
    }
    if (tasks.size() == TASKS_MAX) {
      takeFirst();
      takeFinished();
    }
  }

  /** Without this, each piece would count as the second and be encoded on this thread. */
  private void takeFinished() {
    while (!tasks.isEmpty() && tasks.getFirst().isDone()) {
      takeFirst();
    }
  }

  /** An idle encoder only if it had the same columns, or it would keep the buffers of others. */
  private Encoder encoderOf(List<VersionBatch> rows) {
    Set<Column> columns = new HashSet<>();
    int count = 0;
    for (VersionBatch batch : rows) {
      batch.rows().columns().forEach(cells -> columns.add(cells.column()));
      count += batch.rows().rows();
    }
    Encoder used = idle.poll();
    return used != null && used.columns.equals(columns) ? used : new Encoder(columns, count);
  }

  private void takeFirst() {
    // Does nothing for those that a worker has started; so two threads encode, and nobody waits for
    // a busy pool.
    tasks.descendingIterator().forEachRemaining(FutureTask::run);
    FutureTask<Encoder> first = tasks.remove();
    try {
      Encoder done = first.get();
      halved[taken++ % TASKS_MAX] = done.chunks.size() == 2;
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
