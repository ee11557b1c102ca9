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
import org.mesohub.Internal;
import org.mesohub.observation.TimeRange;
import org.mesohub.station.Change.Describe;
import org.mesohub.station.Description.Field;

/**
 * What the records of a station say about each time. Immutable.
 *
 * @param periods in time order; they cover {@link TimeRange#ALL}, and neighbours differ
 * @param notes edits, in the order of their periods
 */
@Internal(shared = true)
public record History(List<Period> periods, List<Edit> notes, List<String> formerIds) {
  public static final History NONE = of(Description.NONE);

  /** Of a station that has always had one description. */
  public static History of(Description description) {
    return new History(List.of(Period.always(description)), List.of(), List.of());
  }

  /** Whether it has more to say than {@link #of} a description. */
  public boolean isDetailed() {
    return !equals(of(periods.get(0).description()));
  }

  /** The period that contains a time. Where it has no position, none is known for that time. */
  public Period at(long timeMicros) {
    int low = 0;
    int high = periods.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (periods.get(middle).range().toMicros() <= timeMicros) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return periods.get(low);
  }

  /**
   * The description under which the station is listed at a time. A field that is unknown then has
   * its last earlier value, else its first later one: a closed station keeps its name and position.
   */
  public Description listedAt(long timeMicros) {
    Period now = at(timeMicros);
    if (periods.size() == 1) {
      return now.description();
    }
    int position = periods.indexOf(now);
    Description known = now.description();
    for (int i = 1; i < periods.size(); i++) {
      Period other = periods.get(i <= position ? position - i : i);
      Description filled = known.orElse(other.description());
      boolean located = !known.get(Field.LATITUDE).isEmpty();
      // An elevation belongs to its position, and a status to its period.
      Description before = known;
      known =
          Description.from(
              field ->
                  field == Field.STATUS || (located && field.isCoordinate())
                      ? before.get(field)
                      : filled.get(field));
    }
    return known;
  }

  /** Whether a field has several values over time, counting an unknown one. */
  public boolean varies(Field field) {
    return varies(period -> period.description().get(field));
  }

  /** Whether a coordinate {@link #varies}. */
  public boolean hasMoved() {
    return varies(Field.LATITUDE) || varies(Field.LONGITUDE) || varies(Field.ELEVATION);
  }

  private boolean varies(Function<Period, Object> fact) {
    return periods.size() > 1
        && periods.stream()
            .anyMatch(other -> !Objects.equals(fact.apply(other), fact.apply(periods.get(0))));
  }

  public History withFormerIds(List<String> ids) {
    return ids.equals(formerIds) ? this : new History(periods, notes, ids);
  }

  /** Applies a later edit; only a {@link Change.Entry} changes anything. */
  public History with(Edit edit) {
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
      return new History(
          periods,
          Stream.concat(notes.stream(), Stream.of(edit))
              .sorted(Comparator.comparingLong(note -> note.period().fromMicros()))
              .toList(),
          formerIds);
    }
    return change instanceof Change.Remove ? NONE.withFormerIds(formerIds) : this;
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

  private History updated(TimeRange range, UnaryOperator<Period> update) {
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
    return new History(List.copyOf(next), notes, formerIds);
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
