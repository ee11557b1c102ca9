package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Description.Field;

/**
 * What the records of a station say about each time. Immutable.
 *
 * @param periods in time order; they cover {@link TimeRange#ALL}, and neighbours differ
 * @param notes edits, in the order of their periods
 */
public record RecordHistory(List<Period> periods, List<Edit> notes, List<String> formerIds) {
  public static final RecordHistory NONE = of(Description.NONE);

  /** Of a station that has always had one description. */
  public static RecordHistory of(Description description) {
    return new RecordHistory(List.of(Period.always(description)), List.of(), List.of());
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
          Description.from(field ->
              field == Field.STATUS || (located && field.isCoordinate())
                  ? before.get(field)
                  : filled.get(field));
    }
    return known;
  }

  /**
   * {@link Period#intervalMicros} by the times at which it changes; empty if there never is one.
   */
  public NavigableMap<Long, Long> intervals() {
    var changes = new TreeMap<Long, Long>();
    for (Period period : periods) {
      if (period.intervalMicros() != (changes.isEmpty() ? 0 : changes.lastEntry().getValue())) {
        changes.put(period.range().fromMicros(), period.intervalMicros());
      }
    }
    return changes;
  }

  /** Whether a field has several values over time, counting an unknown one. */
  public boolean varies(Field field) {
    return varies(period -> period.description().get(field));
  }

  /** Whether a coordinate {@link #varies}. */
  public boolean hasMoved() {
    return varies(Field.LATITUDE) || varies(Field.LONGITUDE) || varies(Field.ELEVATION);
  }

  /** The period of a move. One that is entered late must not undo the moves after it. */
  public TimeRange untilNextMove(long fromMicros) {
    List<Double> site = site(at(fromMicros));
    return periods.stream()
        .filter(period -> period.range().fromMicros() > fromMicros)
        .filter(period -> period.hasPosition() && !site(period).equals(site))
        .findFirst()
        .map(next -> new TimeRange(fromMicros, next.range().fromMicros()))
        .orElse(new TimeRange(fromMicros, TimeRange.TIME_END_MICROS));
  }

  /** From the last move before a time to the next one. */
  public TimeRange stayAt(long timeMicros) {
    TimeRange stay = untilNextMove(TimeRange.TIME_MIN_MICROS);
    while (stay.toMicros() <= timeMicros) {
      stay = untilNextMove(stay.toMicros());
    }
    return stay;
  }

  private static List<Double> site(Period period) {
    return Stream.of(Field.LATITUDE, Field.LONGITUDE, Field.ELEVATION)
        .map(period.description()::get)
        .map(text -> text.isEmpty() ? Double.NaN : Double.parseDouble(text))
        .toList();
  }

  private boolean varies(Function<Period, Object> fact) {
    return periods.size() > 1
        && periods.stream()
            .anyMatch(other -> !Objects.equals(fact.apply(other), fact.apply(periods.get(0))));
  }

  /** The current key of the station, then those that it had before. */
  public Stream<StationKey> keys(StationKey current) {
    return Stream.concat(
        Stream.of(current), formerIds.stream().map(id -> new StationKey(current.network(), id)));
  }

  /** The selectors that find the station also at a cluster that does not know of its renames. */
  public List<StationSelector> selectors(StationKey current) {
    return keys(current).map(key -> new StationSelector(key.network(), key.station())).toList();
  }

  /** Whether it has neither facts nor notes, whatever ids the station has had. */
  public boolean isBlank() {
    return periods.equals(NONE.periods) && notes.isEmpty();
  }

  /** The same station with other periods, and without notes. */
  public RecordHistory withOnly(List<Period> others) {
    return new RecordHistory(others, List.of(), formerIds);
  }

  /** The history with other facts. Neighbouring periods whose facts become equal are merged. */
  RecordHistory mapPeriods(UnaryOperator<Period> change) {
    List<Period> changed = periods.stream().map(change).toList();
    if (changed.equals(periods)) {
      return this;
    }
    var merged = new ArrayList<Period>();
    for (Period period : changed) {
      int last = merged.size() - 1;
      if (last >= 0 && merged.get(last).hasFactsOf(period)) {
        long fromMicros = merged.get(last).range().fromMicros();
        merged.set(last, period.during(new TimeRange(fromMicros, period.range().toMicros())));
      } else {
        merged.add(period);
      }
    }
    return new RecordHistory(List.copyOf(merged), notes, formerIds);
  }

  public RecordHistory mapNotes(UnaryOperator<Edit> change) {
    return new RecordHistory(periods, notes.stream().map(change).toList(), formerIds);
  }

  RecordHistory withFormerIds(List<String> ids) {
    return ids.equals(formerIds) ? this : new RecordHistory(periods, notes, ids);
  }

  /** Applies a later edit. It copies the history, so do not call it in a loop. */
  public RecordHistory with(Edit edit) {
    return withAll(List.of(edit));
  }

  /** Applies later edits in order; only a {@link Change.Entry} changes anything. */
  public RecordHistory withAll(List<Edit> edits) {
    if (edits.isEmpty()) {
      return this;
    }
    var builder = new HistoryBuilder(this);
    edits.forEach(builder::add);
    return builder.build();
  }

  /** The former ids of the station, and its identifiers of other schemes at any time. */
  public Stream<String> otherIds() {
    return Stream.concat(
        formerIds().stream(),
        periods().stream().flatMap(period -> period.identifiers().values().stream()));
  }
}
