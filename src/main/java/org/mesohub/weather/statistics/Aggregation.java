package org.mesohub.weather.statistics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Unadjustable;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.series.SharedWorkspace;

/**
 * Computes statistics in two passes. The first takes rows, each station's in time order, and holds
 * one open period per series; finished periods spill. The second reads them back by network,
 * station, variable and time. Used by one thread at a time.
 *
 * <p>With {@link Workers}, both passes run on one {@link Partition} of the stations per thread.
 * Every series still gets its rows in order, so the result does not depend on the threads.
 */
public final class Aggregation {
  /** The most input that is collected for the workers before they run. */
  private static final long ROUND_BYTES_MAX = 4 << 20;

  private static final int BATCH_BYTES = 1_024;
  private static final int KEY_BYTES = Long.BYTES + Integer.BYTES;
  private static final int CELL_BYTES = Long.BYTES + 1;
  private static final int TEXT_BYTES = 48;

  private final StatisticsRequest request;
  private final List<Column> columns;
  private final SharedWorkspace workspace;
  private final Workers workers;
  private final long roundBytesMax;
  private final Map<StationKey, StationFacts> facts = new HashMap<>();

  /** Each is made for its first station. */
  private final @Nullable Partition[] partitions;

  private final List<Input> round = new ArrayList<>();
  private long roundBytes;

  /** Completes the round that the workers aggregate while the next is collected. */
  private Runnable running = () -> {};

  private long runningBytes;
  private boolean ended;
  private volatile long removed;
  private volatile List<Notice> notices = List.of();

  private static final class Input {
    final Supplier<ObservationBatch> source;
    @Nullable ObservationBatch rows;

    Input(Supplier<ObservationBatch> source, @Nullable ObservationBatch rows) {
      this.source = source;
      this.rows = rows;
    }
  }

  /**
   * @param columns those of the result of {@link StatisticsRequest#query}
   * @param listed the selected stations, if the request needs them
   */
  public Aggregation(
      StatisticsRequest request,
      List<Column> columns,
      List<StationFacts> listed,
      Workspace workspace) {
    this(request, columns, listed, workspace, Workers.NONE);
  }

  /** An aggregation that may hold batches until a later call, and fail for them then. */
  public Aggregation(
      StatisticsRequest request,
      List<Column> columns,
      List<StationFacts> listed,
      Workspace workspace,
      Workers workers) {
    this.request = request;
    this.columns = columns;
    this.workspace = new SharedWorkspace(workspace, workers.threads());
    this.workers = workers;
    this.roundBytesMax =
        workers.threads() == 1 ? 0 : Math.min(ROUND_BYTES_MAX, workspace.bufferBytes() / 4);
    this.partitions = new Partition[workers.threads()];
    listed.forEach(station -> facts.put(station.key(), station));
  }

  public void add(ObservationBatch batch) {
    add(new Input(() -> batch, batch), bytes(batch));
  }

  /**
   * Adds rows that any of the workers may compute, as those with derived variables.
   *
   * @param stored what they are computed from, which is held until then
   */
  public void add(ObservationBatch stored, Supplier<ObservationBatch> computed) {
    add(new Input(computed, null), 2 * bytes(stored));
  }

  private void add(Input input, long bytes) {
    round.add(input);
    if (roundBytes + bytes > roundBytesMax) {
      runRound();
    } else {
      roundBytes += bytes;
      workspace.hold(bytes);
    }
  }

  private static long bytes(ObservationBatch batch) {
    long bytes = BATCH_BYTES + (long) KEY_BYTES * batch.rows();
    for (ColumnVector cells : batch.columns()) {
      bytes += (long) CELL_BYTES * batch.rows();
      if (cells instanceof ColumnVector.Texts texts) {
        for (String text : texts.dictionary()) {
          bytes += TEXT_BYTES + text.length();
        }
      }
    }
    return bytes;
  }

  private void runRound() {
    workers.forEach(
        round.stream().filter(input -> input.rows == null).toList(),
        input -> input.rows = input.source.get());
    finishRound();
    for (Input input : round) {
      ObservationBatch batch = Objects.requireNonNull(input.rows);
      for (int from = 0, to; from < batch.rows(); from = to) {
        to = RunBounds.end(batch.station(), from, batch.rows());
        partition(batch.stationAt(from)).assign(batch, from, to);
      }
    }
    round.clear();
    running = workers.start(partitions(), Partition::addAssigned);
    runningBytes = roundBytes;
    roundBytes = 0;
  }

  /** Partitions may be used only between this and the next round. */
  private void finishRound() {
    running.run();
    running = () -> {};
    workspace.hold(-runningBytes);
    runningBytes = 0;
  }

  /** Takes stored summaries between the calls of {@link #add}. */
  public DaySummaries.Reader summaries() {
    return new DaySummaries.Reader() {
      private @Nullable TimeRange queued;

      @Override
      public List<DaySummaries.Recipe> recipes(Query query) {
        return partition(0).stored.isPossible()
            ? DayRecipes.replacing(request, partition(0).stored.subjects(), query)
            : List.of();
      }

      @Override
      public TimeRange replaceable() {
        return request.timing().uncutDays();
      }

      @Override
      public TimeRange rowsFor(TimeRange days) {
        return DayRecipes.rowsFor(request, days);
      }

      @Override
      public boolean skip(StationKey station, TimeRange days, List<Map<String, DayBlock>> blocks) {
        // A series must have had all that precedes these days.
        if (!days.equals(queued) || !round.isEmpty() || roundBytes > roundBytesMax) {
          runRound();
          queued = days;
        }
        finishRound();
        long bytes =
            blocks.stream()
                .flatMap(one -> one.values().stream())
                .mapToLong(block -> BATCH_BYTES + block.packed().length)
                .sum();
        roundBytes += bytes;
        workspace.hold(bytes);
        return partition(station).skip(station, days, blocks);
      }
    };
  }

  /** Consecutive ids, which a scan delivers together, go to different partitions. */
  private Partition partition(StationKey station) {
    return partition(Math.floorMod(station.station().hashCode(), partitions.length));
  }

  private Partition partition(int number) {
    Partition partition = partitions[number];
    if (partition == null) {
      partition = new Partition(request, columns, facts, workspace);
      partitions[number] = partition;
    }
    return partition;
  }

  private List<Partition> partitions() {
    return Arrays.stream(partitions).filter(Objects::nonNull).toList();
  }

  /** The next result rows, once all input was added; fewer than {@code count} only at the end. */
  public List<StatisticsRow> next(int count) {
    if (!ended) {
      end();
    }
    List<Partition> all = partitions();
    var parts = new ArrayList<SeriesResults>();
    for (int left = count; left > 0; left -= parts.getLast().size()) {
      Partition first = null;
      for (Partition partition : all) {
        if (partition.needsRows()) {
          workers.forEach(all, one -> one.computeRows(1 + (count - 1) / all.size()));
        }
        first = partition.precedes(first) ? partition : first;
      }
      if (first == null) {
        break;
      }
      parts.add(first.take(left));
    }
    return SeriesResults.asRows(parts);
  }

  private void end() {
    ended = true;
    runRound();
    finishRound();
    if (request.listsEmpty()) {
      facts.keySet().forEach(station -> partition(station).list(station));
    }
    workers.forEach(partitions(), Partition::end);
    removed = partitions().stream().mapToLong(Partition::removedValues).sum();
    var unadjustable = new Unadjustable();
    partitions().forEach(one -> unadjustable.addAll(one.unadjustable));
    var amounts = new AmountNotices();
    partitions().forEach(one -> amounts.addAll(one.notices));
    notices = Stream.concat(unadjustable.notices().stream(), amounts.notices().stream()).toList();
  }

  /**
   * Sentences that name the stations whose values were left out or are in doubt; valid after {@link
   * #next}.
   */
  public List<Notice> notices() {
    return notices;
  }

  /** The values in the range that failed a check and were left out; valid after {@link #next}. */
  public long removedValues() {
    return removed;
  }
}
