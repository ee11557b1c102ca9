package org.mesohub.station;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.mesohub.observation.TimeRange;
import org.mesohub.station.Change.Describe;
import org.mesohub.station.Description.Field;

/** The oracle of {@link HistoryBuilder}: every edit rewrites every period. */
record PlainHistory(List<Period> periods, List<Edit> notes) {
  static final PlainHistory NONE = new PlainHistory(RecordHistory.NONE.periods(), List.of());

  /** Whether a field has several values over time, counting an unknown one. */
  boolean varies(Field field) {
    return varies(period -> period.description().get(field));
  }

  /** Whether a coordinate {@link #varies}. */
  boolean hasMoved() {
    return varies(Field.LATITUDE) || varies(Field.LONGITUDE) || varies(Field.ELEVATION);
  }

  private boolean varies(Function<Period, Object> fact) {
    return periods.size() > 1
        && periods.stream()
            .anyMatch(other -> !Objects.equals(fact.apply(other), fact.apply(periods.get(0))));
  }

  /** Applies a later edit; only a {@link Change.Entry} changes anything. */
  PlainHistory with(Edit edit) {
    Change change = edit.change();
    if (change instanceof Describe describe) {
      return updated(
          edit.period(),
          period -> period.with(describe.keepsHistory() ? filling(describe, period) : describe));
    }
    if (change instanceof Change.Sensor sensor) {
      return updated(edit.period(), period -> period.with(sensor));
    }
    if (change instanceof Change.Note
        && notes.stream()
            .noneMatch(
                note -> note.change().equals(change) && note.period().equals(edit.period()))) {
      return new PlainHistory(
          periods,
          Stream.concat(notes.stream(), Stream.of(edit))
              .sorted(Comparator.comparingLong(note -> note.period().fromMicros()))
              .toList());
    }
    return change instanceof Change.Remove ? NONE : this;
  }

  /** A change without the fields that vary over time and are known in a period. */
  private Describe filling(Describe change, Period period) {
    if (periods.size() == 1) {
      return change;
    }
    boolean moved = hasMoved();
    Description values = change.values();
    // The elevation of one site must not be given to another.
    boolean elsewhere =
        moved
            && period.hasPosition()
            && Stream.of(Field.LATITUDE, Field.LONGITUDE)
                .anyMatch(field -> period.description().isChangedBy(values, field));
    return new Describe(
        Description.from(
            field -> {
              boolean kept =
                  (field.isCoordinate() ? moved : varies(field))
                      && !period.description().get(field).isEmpty();
              return kept || (field.isCoordinate() && elsewhere) ? "" : values.get(field);
            }),
        change.cleared(),
        filling(change.identifiers(), period, Period::identifiers),
        filling(change.attributes(), period, Period::attributes),
        true);
  }

  private Map<String, String> filling(
      Map<String, String> update, Period period, Function<Period, Map<String, String>> facts) {
    var rest = new HashMap<>(update);
    rest.keySet()
        .removeIf(
            key ->
                facts.apply(period).containsKey(key)
                    && varies(other -> facts.apply(other).getOrDefault(key, "")));
    return rest;
  }

  private PlainHistory updated(TimeRange range, UnaryOperator<Period> update) {
    var next = new ArrayList<Period>();
    for (Period period : periods) {
      TimeRange own = period.range();
      TimeRange inside = own.intersect(range);
      if (inside.isEmpty()) {
        append(next, period);
      } else {
        append(next, period.during(new TimeRange(own.fromMicros(), inside.fromMicros())));
        append(next, update.apply(period.during(inside)));
        append(next, period.during(new TimeRange(inside.toMicros(), own.toMicros())));
      }
    }
    return new PlainHistory(List.copyOf(next), notes);
  }

  private static void append(List<Period> periods, Period period) {
    if (period.range().isEmpty()) {
      return;
    }
    int last = periods.size() - 1;
    if (last >= 0 && periods.get(last).hasFactsOf(period)) {
      long from = periods.get(last).range().fromMicros();
      periods.set(last, period.during(new TimeRange(from, period.range().toMicros())));
    } else {
      periods.add(period);
    }
  }
}
