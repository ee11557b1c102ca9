package org.mesohub.alerts;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.overview.Health;
import org.mesohub.overview.State;
import org.mesohub.query.Condition;
import org.mesohub.query.ConditionProbe;
import org.mesohub.query.aggregate.RunBounds;

/** Reduces recent rows to each station's latest value of a condition's variable. Pure. */
final class Readings {
  /**
   * A station's latest value.
   *
   * @param holds whether it meets the condition
   * @param marginal whether it would, were the threshold moved by the margin
   * @param sinceMicros the first of the consecutive values, without a silence between them, that
   *     agree with it in {@code holds}
   * @param heldMicros the time of the last value that met the condition; Long.MIN_VALUE for none
   */
  record Reading(
      long timeMicros,
      boolean holds,
      boolean marginal,
      long sinceMicros,
      long heldMicros,
      ConditionProbe.Value value) {}

  private static final ConditionProbe.Value UNSET = new ConditionProbe.Value("", "");

  private final ConditionProbe exact;
  private final @Nullable ConditionProbe widened;
  private final Map<StationKey, Health> stations;
  private final Map<StationKey, Reading> latest;

  /**
   * @param stations those whose rows count
   * @param latest receives the readings
   */
  Readings(
      Condition condition,
      @Nullable BigDecimal margin,
      List<Column> columns,
      Map<StationKey, Health> stations,
      Map<StationKey, Reading> latest) {
    this.exact = new ConditionProbe(condition, columns);
    this.widened = margin == null ? null : new ConditionProbe(widen(condition, margin), columns);
    this.stations = stations;
    this.latest = latest;
  }

  private static Condition widen(Condition condition, BigDecimal margin) {
    boolean below = condition.op() == Condition.Op.LT || condition.op() == Condition.Op.LE;
    BigDecimal moved =
        new BigDecimal(condition.values().get(0)).add(below ? margin : margin.negate());
    return new Condition(
        condition.variable(), condition.op(), List.of(moved.toPlainString()), condition.unit());
  }

  /** Adds rows. Those of one station must arrive in time order. */
  void add(ObservationBatch batch) {
    boolean[] holds = exact.matches(batch);
    boolean[] marginal = widened == null ? null : widened.matches(batch);
    for (int row = 0, end; row < batch.rows(); row = end) {
      end = RunBounds.end(batch.station(), row, batch.rows());
      Health station = stations.get(batch.stationAt(row));
      if (station != null) {
        add(station, batch, row, end, holds, marginal);
      }
    }
  }

  private void add(
      Health station,
      ObservationBatch batch,
      int from,
      int to,
      boolean[] holds,
      boolean @Nullable [] marginal) {
    Reading last = latest.get(station.station());
    int lastRow = -1;
    for (int row = from; row < to; row++) {
      if (exact.hasValue(batch, row)) {
        long time = batch.timeMicros()[row];
        long since =
            last != null
                    && last.holds() == holds[row]
                    && State.of(time - last.timeMicros(), station.intervalMicros(), false)
                        != State.SILENT
                ? last.sinceMicros()
                : time;
        long held = holds[row] ? time : last == null ? Long.MIN_VALUE : last.heldMicros();
        last = new Reading(time, holds[row], marginal == null || marginal[row], since, held, UNSET);
        lastRow = row;
      }
    }
    if (last != null && lastRow >= 0) {
      latest.put(
          station.station(),
          new Reading(
              last.timeMicros(),
              last.holds(),
              last.marginal(),
              last.sinceMicros(),
              last.heldMicros(),
              exact.value(batch, lastRow)));
    }
  }
}
