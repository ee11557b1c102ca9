package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change.Describe;
import org.mesohub.observation.station.Change.Sensor;
import org.mesohub.observation.station.Description.Field;

/**
 * Folds edits into a {@link RecordHistory}. Each fact has its own {@link Steps}, so an edit merges
 * the steps that it overwrites, and takes amortized logarithmic time whatever the order of the
 * periods. Not thread-safe.
 */
public final class HistoryBuilder {
  private final Map<Field, Steps<String>> fields = new EnumMap<>(Field.class);
  private final Map<String, Steps<String>> identifiers = new HashMap<>();
  private final Map<String, Steps<String>> attributes = new HashMap<>();
  private final Map<String, Steps<List<Sensor>>> sensors = new TreeMap<>();
  private final Map<Map.Entry<TimeRange, Change>, Edit> notes = new LinkedHashMap<>();
  private final List<String> formerIds;

  /** Replaces the steps while all edits are undated, as those of most stations are. */
  private @Nullable Period undated;

  private boolean changed;
  private long visits;

  public HistoryBuilder(RecordHistory base) {
    formerIds = base.formerIds();
    base.notes().forEach(this::add);
    if (base.periods().size() == 1) {
      undated = base.periods().get(0);
    } else {
      base.periods().forEach(this::load);
    }
  }

  /** Applies a later edit, and returns whether it changed the history. */
  public boolean add(Edit edit) {
    Change change = edit.change();
    TimeRange range = edit.period().intersect(TimeRange.ALL);
    changed = false;
    if (change instanceof Change.Note) {
      changed = notes.putIfAbsent(Map.entry(edit.period(), change), edit) == null;
    } else if (change instanceof Change.Remove) {
      changed = !build().equals(RecordHistory.NONE.withFormerIds(formerIds));
      Stream.of(fields, identifiers, attributes, sensors, notes).forEach(Map::clear);
      undated = Period.always(Description.NONE);
    } else if (change instanceof Change.Entry && !range.isEmpty()) {
      apply(change, range);
    }
    return changed;
  }

  private void apply(Change change, TimeRange range) {
    Period before = undated;
    if (before != null && range.equals(TimeRange.ALL)) {
      undated =
          change instanceof Sensor sensor ? before.with(sensor) : before.with((Describe) change);
      changed = !undated.equals(before);
      visits += before.sensors().size();
      return;
    }
    if (before != null) {
      load(before);
      undated = null;
      changed = false;
    }
    if (change instanceof Sensor sensor) {
      install(sensor, range);
    } else {
      describe((Describe) change, range);
    }
  }

  private void load(Period period) {
    describe(
        new Describe(
            period.description(), Set.of(), period.identifiers(), period.attributes(), false),
        period.range());
    period.sensors().forEach(sensor -> install(sensor, period.range()));
  }

  private void install(Sensor sensor, TimeRange range) {
    var steps = sensors.computeIfAbsent(sensor.variable(), absent -> new Steps<>(List.of()));
    update(
        steps,
        steps.within(range),
        installed -> {
          visits += installed.size();
          return Period.installed(installed, sensor);
        });
  }

  private void describe(Describe change, TimeRange range) {
    boolean moved =
        Stream.of(Field.LATITUDE, Field.LONGITUDE, Field.ELEVATION)
            .anyMatch(field -> steps(field).varies());
    Field[] all = Field.values();
    // Backwards, because the elevation depends on the position before this change.
    for (int i = all.length - 1; i >= 0; i--) {
      Field field = all[i];
      Steps<String> steps = steps(field);
      String text = change.values().get(field);
      if (change.cleared().contains(field)) {
        update(steps, steps.within(range), old -> "");
      } else if (!text.isEmpty()) {
        boolean fills = change.keepsHistory() && (field.isCoordinate() ? moved : steps.varies());
        List<TimeRange> parts = fills ? steps.gaps(range) : steps.within(range);
        update(
            steps,
            fills && field == Field.ELEVATION ? atSite(parts, change.values()) : parts,
            old -> Description.changes(field, old, text) ? text : old);
      }
    }
    describe(identifiers, change.identifiers(), change.keepsHistory(), range);
    describe(attributes, change.attributes(), change.keepsHistory(), range);
  }

  private void describe(
      Map<String, Steps<String>> facts,
      Map<String, String> texts,
      boolean keepsHistory,
      TimeRange range) {
    texts.forEach((key, text) -> {
      Steps<String> steps = facts.computeIfAbsent(key, absent -> new Steps<>(""));
      update(
          steps,
          keepsHistory && steps.varies() ? steps.gaps(range) : steps.within(range),
          old -> text);
    });
  }

  /** Omits the times at which the station was at another site, which has another elevation. */
  private List<TimeRange> atSite(List<TimeRange> ranges, Description site) {
    List<Field> position = List.of(Field.LATITUDE, Field.LONGITUDE);
    List<TimeRange> parts = ranges;
    for (Field field : position) {
      parts = parts.stream().flatMap(part -> steps(field).within(part).stream()).toList();
    }
    visits += parts.size();
    return parts.stream()
        .filter(part -> {
          Description known = descriptionAt(part.fromMicros());
          return !Period.always(known).hasPosition()
              || position.stream().noneMatch(field -> known.isChangedBy(site, field));
        })
        .toList();
  }

  private <V> void update(Steps<V> steps, List<TimeRange> parts, UnaryOperator<V> next) {
    visits += Math.max(0, parts.size() - 1);
    for (TimeRange part : parts) {
      changed |= steps.set(part, next.apply(steps.at(part.fromMicros())));
    }
  }

  private Steps<String> steps(Field field) {
    return fields.computeIfAbsent(field, absent -> new Steps<>(""));
  }

  private Description descriptionAt(long timeMicros) {
    return Description.from(field -> steps(field).at(timeMicros));
  }

  /** The variables whose sensors differ over time. */
  public Set<String> swappedVariables() {
    var swapped = new HashSet<>(sensors.keySet());
    swapped.removeIf(variable -> !Objects.requireNonNull(sensors.get(variable)).varies());
    return swapped;
  }

  /**
   * The steps and sensors that edits have visited besides their own. It grows quadratically only if
   * many edits span many that they do not replace, such as sensors at thousands of heights.
   */
  public long visits() {
    return visits;
  }

  /** An upper bound of the identifiers, attributes and sensors in all periods of the history. */
  public long details() {
    long each = identifiers.size() + attributes.size();
    for (Steps<List<Sensor>> steps : sensors.values()) {
      each += steps.starts().stream().mapToInt(start -> steps.at(start).size()).max().orElse(0);
    }
    return each == 0 ? 0 : each * bounds().size();
  }

  private TreeSet<Long> bounds() {
    var bounds = new TreeSet<>(Set.of(TimeRange.ALL.fromMicros(), TimeRange.ALL.toMicros()));
    Stream.of(fields, identifiers, attributes, sensors)
        .forEach(facts -> facts.values().forEach(steps -> bounds.addAll(steps.starts())));
    return bounds;
  }

  /** The history so far. */
  public RecordHistory build() {
    var sorted = new ArrayList<>(notes.values());
    sorted.sort(Comparator.comparingLong(note -> note.period().fromMicros()));
    return new RecordHistory(
        undated != null ? List.of(undated) : periods(), List.copyOf(sorted), formerIds);
  }

  private List<Period> periods() {
    List<Long> bounds = List.copyOf(bounds());
    var periods = new ArrayList<Period>();
    Period last = Period.always(Description.NONE);
    for (int i = 1; i < bounds.size(); i++) {
      long from = bounds.get(i - 1);
      last =
          new Period(
              new TimeRange(from, bounds.get(i)),
              shared(last.description(), descriptionAt(from)),
              shared(last.identifiers(), textsAt(identifiers, from)),
              shared(last.attributes(), textsAt(attributes, from)),
              shared(
                  last.sensors(),
                  sensors.values().stream().flatMap(steps -> steps.at(from).stream()).toList()));
      periods.add(last);
    }
    return List.copyOf(periods);
  }

  private static Map<String, String> textsAt(Map<String, Steps<String>> facts, long timeMicros) {
    var texts = new HashMap<String, String>();
    facts.forEach((key, steps) -> texts.put(key, steps.at(timeMicros)));
    texts.values().removeIf(String::isEmpty);
    return Map.copyOf(texts);
  }

  private static <T> T shared(T earlier, T value) {
    return earlier.equals(value) ? earlier : value;
  }
}
