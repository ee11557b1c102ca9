package org.mesohub.statistics;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import java.util.stream.LongStream;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.query.DayBlock;
import org.mesohub.query.DaySummaries;
import org.mesohub.query.Quality;
import org.mesohub.query.aggregate.RunBounds;
import org.mesohub.statistics.series.SharedWorkspace;

/** Runs the first pass of a recipe's request, and returns its series as blocks. */
@Internal(shared = true)
public final class DayRecorder implements DaySummaries.Recorder {
  private final Partition partition;
  private final Set<StationKey> adjusted = new HashSet<>();

  /** The time of each removed value, by station and label. */
  private final Map<StationKey, Map<String, LongStream.Builder>> removed = new HashMap<>();

  private long removedCount;

  public DayRecorder(StatisticsRequest request, List<Column> header, List<StationFacts> stations) {
    var facts = new HashMap<StationKey, StationFacts>();
    stations.forEach(one -> facts.put(one.key(), one));
    partition = new Partition(request, header, facts, new SharedWorkspace(new HeapWorkspace(), 1));
    partition.stored.startRecording();
  }

  @Override
  public void add(ObservationBatch rows) {
    for (int from = 0, to; from < rows.rows(); from = to) {
      to = RunBounds.end(rows.station(), from, rows.rows());
      partition.assign(rows, from, to);
    }
    partition.addAssigned();
    forEachMark(rows, Quality.ADJUSTED, (cell, row) -> adjusted.add(rows.stationAt(row)));
    var labels = new HashMap<String, List<String>>();
    forEachMark(
        rows,
        Quality.FAILED_CHECKS,
        (cell, row) -> {
          var own = removed.computeIfAbsent(rows.stationAt(row), absent -> new HashMap<>());
          for (String label : labels.computeIfAbsent(cell, partition.removed::labels)) {
            own.computeIfAbsent(label, absent -> LongStream.builder()).add(rows.timeMicros()[row]);
            removedCount++;
          }
        });
  }

  private static void forEachMark(ObservationBatch rows, Column column, ObjIntConsumer<String> to) {
    int position = rows.indexOf(column).orElse(-1);
    var cells = position < 0 ? null : (ColumnVector.Texts) rows.columns().get(position);
    for (int row = 0; cells != null && cells.dictionary().length > 0 && row < rows.rows(); row++) {
      if (cells.isPresent(row)) {
        to.accept(cells.dictionary()[cells.codes()[row]], row);
      }
    }
  }

  @Override
  public long bytes() {
    return partition.bytes() + 2L * Long.BYTES * removedCount;
  }

  @Override
  public Map<String, DayBlock> blocks(StationKey station) {
    return adjusted.contains(station)
            || partition.notices.has(AmountNotices.Kind.UNKNOWN_PERIOD, station)
        ? Map.of()
        : partition.blocks(station, removed.getOrDefault(station, Map.of()));
  }
}
