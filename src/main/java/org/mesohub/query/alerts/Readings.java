package org.mesohub.query.alerts;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Units;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.ConditionProbe;
import org.mesohub.storage.scan.ConditionProbe.Value;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.weather.overview.Health;
import org.mesohub.weather.overview.State;
import org.mesohub.weather.statistics.WindowTotals;

/** Reduces recent values to each station's latest, and the first that changes its alert. Pure. */
final class Readings {
  /**
   * A station's value.
   *
   * @param step the time that is expected between its values; 0 if unknown
   * @param follows whether it follows another value without a silence between them
   * @param holds whether it meets the condition
   * @param marginal whether it would, were the threshold moved by the margin
   * @param sinceMicros the first of the consecutive values, without a silence between them, that
   *     agree with it in {@code holds}
   * @param heldMicros the time of the last value that met the condition; Long.MIN_VALUE for none
   * @param turn of the open values up to this one, the first that resolves the alert, or the peak
   *     of the first run that fires it
   */
  record Reading(
      long timeMicros,
      long step,
      boolean follows,
      boolean holds,
      boolean marginal,
      long sinceMicros,
      long heldMicros,
      Value value,
      @Nullable Reading turn) {
    Reading with(Value shown, @Nullable Reading next) {
      return new Reading(
          timeMicros, step, follows, holds, marginal, sinceMicros, heldMicros, shown, next);
    }
  }

  /**
   * Where a rule stands at the start of a round.
   *
   * @param replay if not null, it takes every value, and changes {@code firing} at once
   */
  record Position(
      Rule rule, Progress progress, Set<StationKey> firing, long now, @Nullable Episodes replay) {
    Position(Rule rule, Progress progress, Set<StationKey> firing, long now) {
      this(rule, progress, firing, now, null);
    }
  }

  private static final Value UNSET = new Value("", "");

  /** Removes the errors of binary arithmetic, so that a value can equal its threshold. */
  private static final double STEPS = 1e4;

  private final Position position;
  private final Condition condition;
  private final @Nullable Condition widened;
  private final Map<StationKey, Health> stations;
  private final Map<StationKey, Reading> latest;

  /**
   * @param stations those whose rows count
   * @param latest receives the readings
   */
  Readings(
      Position position,
      Condition condition,
      Map<StationKey, Health> stations,
      Map<StationKey, Reading> latest) {
    BigDecimal margin = position.rule().margin();
    this.position = position;
    this.condition = condition;
    this.widened = margin == null ? null : widen(condition, margin);
    this.stations = stations;
    this.latest = latest;
  }

  private static Condition widen(Condition condition, BigDecimal margin) {
    BigDecimal moved =
        new BigDecimal(condition.values().get(0))
            .add(sign(condition) < 0 ? margin : margin.negate());
    return new Condition(
        condition.variable(), condition.op(), List.of(moved.toPlainString()), condition.unit());
  }

  /** The side of the threshold on which a condition holds; 0 if it has none. */
  static int sign(Condition condition) {
    return switch (condition.op()) {
      case LT, LE -> -1;
      case GT, GE -> 1;
      default -> 0;
    };
  }

  static double convert(double number, String from, String to) {
    return Math.rint(Units.convert(number, from, to) * STEPS) / STEPS;
  }

  private Value value(double number) {
    return new Value(BigDecimal.valueOf(number).toPlainString(), ConditionProbe.unit(condition));
  }

  /** Takes rows. Those of one station must arrive in time order. */
  Consumer<ObservationBatch> rows(List<Column> columns) {
    boolean assumed = position.rule().assumesUnit();
    var exact = ConditionProbe.of(condition, columns, assumed);
    ConditionProbe wide = widened == null ? null : ConditionProbe.of(widened, columns, assumed);
    var extremes = new ShortExtremes(position.rule(), condition, columns);
    return batch -> add(batch, exact, extremes, wide == null ? null : wide.matches(batch));
  }

  private void add(
      ObservationBatch batch,
      ConditionProbe exact,
      ShortExtremes extremes,
      boolean @Nullable [] marginal) {
    boolean[] holds = exact.matches(batch);
    for (int from = 0, to; from < batch.rows(); from = to) {
      to = RunBounds.end(batch.station(), from, batch.rows());
      Health station = stations.get(batch.stationAt(from));
      if (station != null) {
        var run = new Run(station);
        for (int row = from; row < to; row++) {
          int at = row;
          double extreme = extremes.at(batch, row, run.extremesFrom());
          boolean sampled = exact.hasValue(batch, row);
          boolean meets = Double.isFinite(extreme) && ConditionProbe.holds(condition, extreme);
          if (sampled
              ? meets && sign(condition) * extreme > run.excess(exact.value(batch, row))
              : Double.isFinite(extreme)) {
            boolean near = widened == null || ConditionProbe.holds(widened, extreme);
            run.add(
                batch.timeMicros()[row],
                station.intervalMicros(),
                meets,
                near,
                () -> value(extreme));
          } else if (sampled) {
            run.add(
                batch.timeMicros()[row],
                station.intervalMicros(),
                holds[row],
                marginal == null || marginal[row],
                () -> exact.value(batch, at));
          }
        }
        run.end();
      }
    }
  }

  /**
   * Takes the totals whose bounds decide the condition. Only a complete one is below a threshold.
   */
  void add(WindowTotals totals) {
    String unit = ConditionProbe.unit(condition);
    boolean above = sign(condition) > 0;
    for (Health station : stations.values()) {
      var run = new Run(station);
      long from = Judge.totalsFrom(position.rule(), station, run.firing);
      for (WindowTotals.Total total : totals.finish(station.station(), from)) {
        double least = convert(total.least(), totals.unit(), unit);
        double most = convert(total.most(), totals.unit(), unit);
        boolean holds = ConditionProbe.holds(condition, least);
        if (holds == ConditionProbe.holds(condition, most)
            && (above || !holds || total.complete())) {
          run.add(
              total.end(),
              Math.max(total.step(), station.intervalMicros()),
              holds,
              widened == null || ConditionProbe.holds(widened, above ? most : least),
              () -> value(least));
        }
      }
      run.end();
    }
  }

  /** Consecutive values of one station. Only those that a message may show are converted. */
  private final class Run {
    private final Health station;
    private boolean firing;
    private @Nullable Reading last;
    private @Nullable Supplier<Value> lastValue;

    Run(Health station) {
      this.station = station;
      this.firing = position.firing().contains(station.station());
      this.last = latest.get(station.station());
    }

    /** An extreme must not fire for maintenance, or for an episode that samples have ended. */
    long extremesFrom() {
      long from = firing ? Long.MIN_VALUE : station.maintenanceEndMicros();
      return last == null || last.holds() ? from : Math.max(from, last.heldMicros());
    }

    void add(long time, long step, boolean holds, boolean marginal, Supplier<Value> value) {
      boolean follows =
          last != null && State.of(time - last.timeMicros(), step, false) != State.SILENT;
      long since = last != null && follows && last.holds() == holds ? last.sinceMicros() : time;
      long held = holds ? time : last == null ? Long.MIN_VALUE : last.heldMicros();
      Reading turn = last == null ? null : last.turn();
      last = new Reading(time, step, follows, holds, marginal, since, held, UNSET, turn);
      lastValue = value;
      if (position.replay() != null) {
        firing = position.replay().value(station, last, value);
      } else if (turn == null
          ? Judge.turns(position.rule(), last, firing)
              && position.progress().isOpen(station, time, position.now())
          : holds && since == turn.sinceMicros() && excess(value.get()) >= excess(turn.value())) {
        last = last.with(UNSET, last.with(value.get(), null));
      }
    }

    private double excess(Value value) {
      return sign(condition) == 0 || value.text().isEmpty()
          ? 0
          : sign(condition) * Double.parseDouble(value.text());
    }

    void end() {
      if (last != null && lastValue != null) {
        latest.put(station.station(), last.with(lastValue.get(), last.turn()));
      }
    }
  }
}
