package org.mesohub.weather.statistics;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Assignment;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Unadjustable;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.statistics.series.SharedWorkspace;

/** Runs the first pass of a recipe's request, and returns its series as blocks. */
public final class DayRecorder implements DaySummaries.Recorder {
  private final Partition partition;
  private final Map<StationKey, AdjustedRows> adjusted = new HashMap<>();

  /** Blocks keep neither unadjustable values, nor the dates of adjusted rows in daily tables. */
  private final Set<StationKey> needRows = new HashSet<>();

  /** The time of each removed value, by station and label. */
  private final Map<StationKey, Map<String, LongStream.Builder>> removed = new HashMap<>();

  private long removedCount;
  private long adjustedRuns;

  public DayRecorder(
      StatisticsRequest request,
      TimeRange period,
      List<Column> header,
      List<StationFacts> stations) {
    var facts = new HashMap<StationKey, StationFacts>();
    stations.forEach(one -> facts.put(one.key(), one));
    partition = new Partition(request, header, facts, new SharedWorkspace(new HeapWorkspace(), 1));
    partition.stored.startRecording(period);
  }

  @Override
  public void add(ObservationBatch rows) {
    for (int from = 0, to; from < rows.rows(); from = to) {
      to = RunBounds.end(rows.station(), from, rows.rows());
      partition.assign(rows, from, to);
    }
    partition.addAssigned();
    addAdjusted(rows);
    var labels = new HashMap<String, List<String>>();
    forEachMark(
        AdjustedPeriods.texts(rows, Quality.FAILED_CHECKS),
        rows.rows(),
        (cell, row) -> {
          var own = removed.computeIfAbsent(rows.stationAt(row), absent -> new HashMap<>());
          for (String label : labels.computeIfAbsent(cell, partition.removed::labels)) {
            own.computeIfAbsent(label, absent -> LongStream.builder()).add(rows.timeMicros()[row]);
            removedCount++;
          }
        });
  }

  private void addAdjusted(ObservationBatch rows) {
    Unadjustable.find(rows, 0, rows.rows(), (station, time, label) -> needRows.add(station));
    ColumnVector dates = Assignment.tableDates(rows);
    forEachMark(
        AdjustedPeriods.marks(rows),
        rows.rows(),
        (cell, row) -> {
          StationKey station = rows.stationAt(row);
          if (dates != null && dates.isPresent(row)) {
            needRows.add(station);
          }
          AdjustedRows own = adjusted.computeIfAbsent(station, absent -> new AdjustedRows());
          adjustedRuns += own.add(cell, rows.timeMicros()[row]) ? 1 : 0;
        });
  }

  private static void forEachMark(
      ColumnVector.@Nullable Texts cells, int rows, ObjIntConsumer<String> to) {
    for (int row = 0; cells != null && cells.dictionary().length > 0 && row < rows; row++) {
      if (cells.isPresent(row)) {
        to.accept(cells.dictionary()[cells.codes()[row]], row);
      }
    }
  }

  @Override
  public long bytes() {
    return partition.bytes()
        + 2L * Long.BYTES * removedCount
        + AdjustedRows.RUN_BYTES * adjustedRuns;
  }

  @Override
  public Map<String, DayBlock> blocks(StationKey station) {
    if (needRows.contains(station)
        || partition.notices.has(AmountNotices.Kind.UNKNOWN_PERIOD, station)) {
      return Map.of();
    }
    var blocks = new HashMap<>(partition.blocks(station, removed.getOrDefault(station, Map.of())));
    AdjustedRows own = adjusted.get(station);
    if (own != null && !blocks.isEmpty()) {
      blocks.put(AdjustedRows.NAME, own.block());
    }
    return blocks;
  }
}
