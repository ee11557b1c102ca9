package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.mesohub.api.ResultDrain;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/**
 * Two stations that both have rain amounts, and are to be joined. Totals tell amounts apart by
 * their stated intervals, and add up all that state none.
 *
 * @param earlier the station whose rows end first
 * @param overlap the period in which both have rows
 */
record GaugePair(StationKey earlier, StationKey later, TimeRange overlap) {
  /** Limits the memory; gauges side by side show themselves in their first rain. */
  private static final int REPORTS_MAX = 10_000;

  /** Whether one reports rain in the middle of a period for which the other reports rain. */
  Future<Boolean> repeatsRain(ReadContext context) {
    return read(context, earlier)
        .compose(one ->
            read(context, later).map(other -> one.interrupts(other) || other.interrupts(one)));
  }

  private Future<WetReports> read(ReadContext context, StationKey key) {
    var station = new StationSelector(key.network(), key.station());
    Selection rows = Selection.ALL.withStations(List.of(station)).withRange(overlap);
    var reports = new WetReports();
    return context
        .query(Query.builder(rows).quality(Quality.REMOVE).build())
        .compose(result -> ResultDrain.into(result, batch -> reports.add(batch.rows())))
        .map(reports);
  }

  /** A station's amounts above zero that state no interval. */
  private static final class WetReports {
    /**
     * By time, the start of the amount's period; after a gap, which leaves that unknown, the time
     * itself.
     */
    private final NavigableMap<Long, Long> starts = new TreeMap<>();

    private long last = TimeRange.TIME_MIN_MICROS;

    /** Between the last two reports; 0 before there are two. */
    private long step;

    void add(ObservationBatch batch) {
      List<ColumnVector> amounts = batch.columns().stream().filter(WetReports::isAmount).toList();
      for (int row = 0; row < batch.rows() && starts.size() < REPORTS_MAX; row++) {
        int at = row;
        long time = batch.timeMicros()[row];
        amounts.stream()
            .filter(cells -> cells.isPresent(at))
            .findFirst()
            .ifPresent(cells -> add(time, cells.doubleAt(at)));
      }
    }

    private void add(long time, double amount) {
      long since = last == TimeRange.TIME_MIN_MICROS ? 0 : time - last;
      if (amount > 0) {
        starts.put(time, 2 * since <= 3 * step ? time - since : time);
      }
      step = since;
      last = time;
    }

    private static boolean isAmount(ColumnVector cells) {
      Column column = cells.column();
      return column.variable().equals(PlainNames.PRECIPITATION)
          && column.intervalSeconds() == 0
          && column.kind() != ValueKind.TEXT;
    }

    boolean interrupts(WetReports other) {
      return starts.keySet().stream()
          .anyMatch(time -> {
            Map.Entry<Long, Long> next = other.starts.higherEntry(time);
            return next != null && next.getValue() < time;
          });
    }
  }
}
