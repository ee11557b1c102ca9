package org.mesohub.storage.scan.derived;

import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * Passes on the reports of {@link HeldValues} to a consumer that needs only each station's in time
 * order. It keeps back the last second of a station whose values hold, in which a report may be
 * incomplete, and no other row. One thread at a time.
 */
public final class HeldStream {
  private final HeldValues values;
  private final List<Column> columns;
  private final long endMicros;
  private final Consumer<AnswerBatch> out;
  private final Map<StationKey, AnswerBatch> tails = new HashMap<>();

  /** With the arguments of {@link HeldValues#reports}. */
  public HeldStream(
      HeldValues values, List<Column> columns, long endMicros, Consumer<AnswerBatch> out) {
    this.values = values;
    this.columns = columns;
    this.endMicros = endMicros;
    this.out = out;
  }

  public void add(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    if (rows.stations().stream().noneMatch(values::has)) {
      pass(batch, null);
      return;
    }
    var lastTimes = new HashMap<StationKey, Long>();
    var late = new HashMap<StationKey, IntStream.Builder>();
    var isLate = new BitSet();
    for (int row = 0; row < rows.rows(); row++) {
      if (values.has(rows.stationAt(row))) {
        lastTimes.put(rows.stationAt(row), rows.timeMicros()[row]);
      }
    }
    for (int row = 0; row < rows.rows(); row++) {
      Long last = lastTimes.get(rows.stationAt(row));
      if (last != null && rows.timeMicros()[row] + HeldValues.REPORT_MICROS > last) {
        late.computeIfAbsent(rows.stationAt(row), absent -> IntStream.builder()).add(row);
        isLate.set(row);
      }
    }
    late.forEach(
        (station, picks) -> pass(tails.put(station, batch.gather(picks.build().toArray())), rows));
    pass(
        batch.gather(IntStream.range(0, rows.rows()).filter(row -> !isLate.get(row)).toArray()),
        batch.gather(isLate.stream().toArray()).rows());
  }

  /** Passes on the rest of a station's rows before a time, unless they are in its last second. */
  public void complete(StationKey station, long micros) {
    AnswerBatch tail = tails.get(station);
    if (tail != null
        && tail.rows().timeMicros()[tail.rows().rows() - 1] + HeldValues.REPORT_MICROS <= micros) {
      pass(tails.remove(station), null);
    }
  }

  /** Forgets the rest of a station's rows. */
  public void drop(StationKey station) {
    tails.remove(station);
  }

  /** After the last batch. */
  public void end() {
    tails.values().forEach(tail -> pass(tail, null));
    tails.clear();
  }

  private void pass(@Nullable AnswerBatch batch, @Nullable ObservationBatch following) {
    if (batch != null && batch.rows().rows() > 0) {
      AnswerBatch reports = values.reports(batch, following, columns, endMicros);
      if (reports.rows().rows() > 0) {
        out.accept(reports);
      }
    }
  }
}
