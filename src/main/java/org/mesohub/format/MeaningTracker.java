package org.mesohub.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.mesohub.observation.Column;
import org.mesohub.observation.FieldMeaning;
import org.mesohub.observation.Meanings;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;

/**
 * Follows how the rows of a put are read. The first field of a column counts for all rows, except
 * at the stations and times of a later one, as from another file of an archive. Not thread-safe.
 */
public final class MeaningTracker {
  /**
   * @param spans by station, the times of its rows; empty for the first field of a column
   */
  private record Tracked(ReadField field, Map<String, TimeRange> spans) {}

  private final Map<List<Object>, Tracked> known = new HashMap<>();
  private final Map<Column, List<Tracked>> byColumn = new LinkedHashMap<>();

  /** The later fields that fill the next rows. */
  private final Map<Column, Tracked> current = new HashMap<>();

  private boolean varies;

  public void add(ReadField field) {
    Column column = field.planned().column();
    List<Tracked> ofColumn = byColumn.computeIfAbsent(column, added -> new ArrayList<>());
    List<Object> key = List.of(field.planned(), field.changed());
    Tracked tracked = known.get(key);
    if (tracked == null) {
      tracked = new Tracked(field, new HashMap<>());
      known.put(key, tracked);
      ofColumn.add(tracked);
      varies |= ofColumn.size() > 1 || !isConstant(field);
    }
    if (tracked.field.equals(ofColumn.get(0).field)) {
      current.remove(column);
    } else if (field.station().isEmpty()) {
      current.put(column, tracked);
    } else {
      tracked.spans.put(field.station(), TimeRange.ALL);
    }
  }

  private static boolean isConstant(ReadField field) {
    return field.changed().stream()
        .allMatch(one -> one.station().isEmpty() && one.period().equals(TimeRange.ALL));
  }

  /** Takes note of rows, under the ids that they are stored with. */
  public void add(ObservationBatch rows) {
    if (current.isEmpty()) {
      return;
    }
    Map<String, TimeRange> spans = new HashMap<>();
    for (int row = 0; row < rows.rows(); row++) {
      long time = rows.timeMicros()[row];
      spans.merge(rows.stationAt(row).station(), new TimeRange(time, time + 1), TimeRange::span);
    }
    current.values().forEach(one -> spans.forEach((id, span) -> add(one, id, span)));
  }

  private static void add(Tracked field, String station, TimeRange span) {
    field.spans.merge(station, span, TimeRange::span);
  }

  /** The meanings of all rows so far; none if they differ. */
  public Meanings common() {
    return varies ? Meanings.NONE : at("", 0);
  }

  /**
   * Ends the tracking.
   *
   * @param version of the sensor records before the first row was read
   */
  public ReadMeanings finish(SensorRecords.Version version, Set<String> networks) {
    List<FieldMeaning> fields = known.values().stream().map(one -> one.field.planned()).toList();
    return new ReadMeanings(
        fields, version.of(networks, fields), common(), varies ? CachedLookup::new : null);
  }

  private Meanings at(String station, long micros) {
    List<FieldMeaning> meanings = new ArrayList<>();
    for (List<Tracked> ofColumn : byColumn.values()) {
      ReadField field = ofColumn.get(0).field;
      for (Tracked later : ofColumn) {
        TimeRange span = later.spans.get(station);
        field = span != null && span.contains(micros) ? later.field : field;
      }
      meanings.addAll(field.meanings().at(station, micros));
    }
    return Meanings.of(meanings);
  }

  /** Meanings change only where the period of a change or the span of a field begins or ends. */
  private final class CachedLookup implements ReadMeanings.Lookup {
    private final Set<Long> ofChanges = new HashSet<>(List.of(Long.MIN_VALUE));
    private final Map<String, TreeSet<Long>> bounds = new HashMap<>();
    private final Map<List<Object>, Meanings> found = new HashMap<>();
    private final Map<Meanings, Meanings> distinct = new HashMap<>();

    CachedLookup() {
      known.values().stream()
          .flatMap(one -> one.field.changed().stream())
          .forEach(change -> addBounds(change.period(), ofChanges));
    }

    @Override
    public Meanings at(String station, long micros) {
      long from = Objects.requireNonNull(bounds.computeIfAbsent(station, this::of).floor(micros));
      return found.computeIfAbsent(
          List.of(station, from),
          added -> distinct.computeIfAbsent(MeaningTracker.this.at(station, micros), one -> one));
    }

    private TreeSet<Long> of(String station) {
      var all = new TreeSet<>(ofChanges);
      known.values().forEach(one -> addBounds(one.spans.getOrDefault(station, TimeRange.ALL), all));
      return all;
    }

    private void addBounds(TimeRange range, Set<Long> to) {
      to.add(range.fromMicros());
      to.add(range.toMicros());
    }
  }
}
