package org.mesohub.cli.station;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Shift;

/**
 * A value of a station's records, with the whole period in which it holds.
 *
 * @param kind field, identifier, attribute or sensor
 * @param name of a sensor, its variable
 */
public record Fact(String kind, String name, String value, TimeRange period) {
  private static final String FIELD = "field";
  static final String SENSOR = "sensor";

  private static final String IDENTIFIER = "identifier";
  private static final String ATTRIBUTE = "attribute";
  private static final List<String> KINDS = List.of(FIELD, IDENTIFIER, SENSOR, ATTRIBUTE);
  private static final List<String> FIELDS = Stream.of(Field.values()).map(EditText::name).toList();

  /** By kind, name and time. */
  public static List<Fact> of(RecordHistory history) {
    var facts = new ArrayList<Fact>();
    Map<Fact, Integer> open = Map.of();
    for (Period period : history.periods()) {
      Map<Fact, Integer> continued = new HashMap<>();
      for (Fact timeless : of(period)) {
        Integer index = open.get(timeless);
        if (index == null) {
          index = facts.size();
          facts.add(timeless.during(period.range()));
        } else {
          long from = facts.get(index).period.fromMicros();
          facts.set(index, timeless.during(new TimeRange(from, period.range().toMicros())));
        }
        continued.put(timeless, index);
      }
      open = continued;
    }
    facts.sort(
        Comparator.<Fact>comparingInt(fact -> KINDS.indexOf(fact.kind))
            .thenComparingInt(fact -> fact.kind.equals(FIELD) ? FIELDS.indexOf(fact.name) : 0)
            .thenComparing(Fact::name));
    return facts;
  }

  private static List<Fact> of(Period period) {
    var facts = new ArrayList<Fact>();
    for (Field field : Field.values()) {
      facts.add(
          new Fact(FIELD, EditText.name(field), period.description().get(field), TimeRange.ALL));
    }
    facts.removeIf(fact -> fact.value.isEmpty());
    new TreeMap<>(period.identifiers())
        .forEach((scheme, id) -> facts.add(new Fact(IDENTIFIER, scheme, id, TimeRange.ALL)));
    new TreeMap<>(period.attributes())
        .forEach((name, value) -> facts.add(new Fact(ATTRIBUTE, name, value, TimeRange.ALL)));
    period
        .sensors()
        .forEach(one ->
            facts.add(new Fact(SENSOR, one.variable(), EditText.device(one), TimeRange.ALL)));
    return facts;
  }

  /** A note, or the approval or shift that it stands for. */
  public static Fact ofNote(Edit note) {
    return Approval.of(note)
        .map(approval -> new Fact("approval", "", Approval.FINAL, note.period()))
        .or(() ->
            Shift.of(note)
                .map(shift -> new Fact("shift", "", "by " + shift.amount(), note.period())))
        .orElseGet(() -> new Fact("note", "", ((Change.Note) note.change()).text(), note.period()));
  }

  /** The facts of one history that another lacks at some time of their periods. */
  static List<Fact> lost(RecordHistory before, RecordHistory after) {
    List<Fact> remaining = of(after);
    return of(before).stream()
        .filter(fact -> remaining.stream().noneMatch(other -> other.includes(fact)))
        .toList();
  }

  private boolean includes(Fact other) {
    return other.equals(during(period.intersect(other.period)));
  }

  private Fact during(TimeRange other) {
    return new Fact(kind, name, value, other);
  }

  /** What the value is of. */
  String subject() {
    return kind.equals(SENSOR) ? "sensor of " + name : name;
  }
}
