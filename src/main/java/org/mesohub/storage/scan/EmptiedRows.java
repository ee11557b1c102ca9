package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.rules.Target;
import org.mesohub.storage.scan.result.ResultBatches;

/**
 * The rule for a latest row in which {@link Quality#REMOVE} has left none of the returned
 * measurements: the station's latest matching row that has one takes its place, if there is any. It
 * also holds for a row without them that was put only for an estimate.
 */
public final class EmptiedRows {
  private static final Target MEASURED = new Target(Target.ALL, null, Target.ANY, Target.ANY);

  private EmptiedRows() {}

  /** Whether a column has numbers other than a position. */
  public static boolean isMeasured(Column column) {
    return MEASURED.covers(column);
  }

  /** The times of the emptied ones among some latest rows, by station. */
  public static Map<StationKey, Long> of(AnswerBatch latest) {
    ObservationBatch rows = latest.rows();
    var emptied = new HashMap<StationKey, Long>();
    latest.removed().rows(EmptiedRows::isMeasured).stream()
        .filter(row -> !hasMeasurement(rows, row))
        .forEach(row -> emptied.put(rows.stationAt(row), rows.timeMicros()[row]));
    RowSources sources = latest.sources();
    for (int row = 0; sources != null && row < rows.rows(); row++) {
      // A row that was put only for an estimate is no report.
      List<AnswerSources.Source> own = sources.of(row);
      if (own.size() == 1 && !own.get(0).isCredited() && !hasMeasurement(rows, row)) {
        emptied.put(rows.stationAt(row), rows.timeMicros()[row]);
      }
    }
    return emptied;
  }

  public static boolean hasMeasurement(ObservationBatch rows, int row) {
    return rows.columns().stream()
        .anyMatch(cells -> cells.isPresent(row) && isMeasured(cells.column()));
  }

  /** Each station's last row that has a measurement, of some rows in key order. */
  public static AnswerBatch lastMeasured(AnswerBatch batch) {
    return last(batch, row -> hasMeasurement(batch.rows(), row));
  }

  /** Each station's last row that passes a test, of some rows in key order. */
  public static AnswerBatch last(AnswerBatch batch, IntPredicate test) {
    ObservationBatch rows = batch.rows();
    var stations = new BitSet();
    var picks = new BitSet();
    for (int row = rows.rows() - 1; row >= 0; row--) {
      if (!stations.get(rows.station()[row]) && test.test(row)) {
        stations.set(rows.station()[row]);
        picks.set(row);
      }
    }
    return batch.gather(picks.stream().toArray());
  }

  /**
   * Latest rows in which others take the place of those of the same stations.
   *
   * @param earlier at most one row of each station
   */
  public static AnswerBatch replaced(AnswerBatch latest, List<AnswerBatch> earlier) {
    var parts = new ArrayList<>(List.of(latest));
    parts.addAll(earlier);
    AnswerBatch all = ResultBatches.concat(AnswerMerge.stampedAlike(parts));
    var last = new HashMap<StationKey, Integer>();
    for (int row = 0; row < all.rows().rows(); row++) {
      last.put(all.rows().stationAt(row), row);
    }
    return all.gather(
        IntStream.range(0, latest.rows().rows())
            .map(row -> last.getOrDefault(latest.rows().stationAt(row), row))
            .toArray());
  }
}
