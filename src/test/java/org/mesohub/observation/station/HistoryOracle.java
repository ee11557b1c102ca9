package org.mesohub.observation.station;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The history of a station's record, in which every edit rewrites every period. */
record HistoryOracle(List<Stretch> periods, List<Note> notes) {
  private static final List<String> COORDINATES = List.of("LATITUDE", "LONGITUDE", "ELEVATION");

  record Stretch(long from, long to, Facts facts) {}

  record Note(long from, long to, String text) {}

  record Instrument(String variable, String height, String model, String serial) {}

  /** The maps have no empty texts. */
  record Facts(
      Map<String, String> fields,
      Map<String, String> identifiers,
      Map<String, String> attributes,
      List<Instrument> sensors) {
    String field(String name) {
      return fields.getOrDefault(name, "");
    }
  }

  /**
   * An empty text keeps a field, but removes an identifier or an attribute.
   *
   * @param keepsHistory whether to leave out what varies over time and is known in a period
   */
  record Update(
      Map<String, String> fields,
      Set<String> cleared,
      Map<String, String> identifiers,
      Map<String, String> attributes,
      boolean keepsHistory) {}

  static HistoryOracle blank(long from, long to) {
    var none = new Facts(Map.of(), Map.of(), Map.of(), List.of());
    return new HistoryOracle(List.of(new Stretch(from, to, none)), List.of());
  }

  HistoryOracle removed() {
    return blank(periods.get(0).from, periods.get(periods.size() - 1).to);
  }

  HistoryOracle noted(Note note) {
    Stream<Note> all = Stream.concat(notes.stream(), Stream.of(note)).distinct();
    return new HistoryOracle(periods, all.sorted(Comparator.comparingLong(Note::from)).toList());
  }

  HistoryOracle installed(long from, long to, Instrument sensor) {
    return rewritten(
        from,
        to,
        old -> new Facts(old.fields, old.identifiers, old.attributes, with(old.sensors, sensor)));
  }

  HistoryOracle described(long from, long to, Update update) {
    return rewritten(
        from,
        to,
        old ->
            new Facts(
                fields(old, update),
                texts(old, Facts::identifiers, update.identifiers, update.keepsHistory),
                texts(old, Facts::attributes, update.attributes, update.keepsHistory),
                old.sensors));
  }

  private Map<String, String> fields(Facts old, Update update) {
    var fields = new HashMap<>(old.fields);
    update.fields.forEach((name, text) -> {
      if (changes(old, name, text) && !(update.keepsHistory && isKept(old, name, update))) {
        fields.put(name, text);
      }
    });
    fields.keySet().removeAll(update.cleared);
    return fields;
  }

  /** An equal coordinate keeps its digits. */
  private static boolean changes(Facts old, String name, String text) {
    String known = old.field(name);
    boolean isEqualNumber = COORDINATES.contains(name) && areEqualNumbers(known, text);
    return !text.isEmpty() && !text.equals(known) && !isEqualNumber;
  }

  private boolean isKept(Facts old, String name, Update update) {
    if (!COORDINATES.contains(name)) {
      return old.fields.containsKey(name) && varies(facts -> facts.field(name));
    }
    boolean hasMoved = COORDINATES.stream().anyMatch(one -> varies(facts -> facts.field(one)));
    List<String> position = COORDINATES.subList(0, 2);
    // The elevation of one site must not be given to another.
    boolean isElsewhere =
        old.fields.keySet().containsAll(position)
            && position.stream().anyMatch(one -> changes(old, one, update.fields.get(one)));
    return hasMoved && (old.fields.containsKey(name) || isElsewhere);
  }

  private Map<String, String> texts(
      Facts old,
      Function<Facts, Map<String, String>> part,
      Map<String, String> update,
      boolean keepsHistory) {
    Map<String, String> known = part.apply(old);
    var texts = new HashMap<>(known);
    update.forEach((key, text) -> {
      if (!(keepsHistory
          && known.containsKey(key)
          && varies(facts -> part.apply(facts).getOrDefault(key, "")))) {
        texts.put(key, text);
      }
    });
    texts.values().removeIf(String::isEmpty);
    return texts;
  }

  /** Whether a fact has several values over time, counting an unknown one. */
  private boolean varies(Function<Facts, String> fact) {
    return periods.stream().map(Stretch::facts).map(fact).distinct().count() > 1;
  }

  /** A sensor replaces those at its height or with its serial; one without details only removes. */
  private static List<Instrument> with(List<Instrument> sensors, Instrument added) {
    if (sensors.contains(added)) {
      return sensors;
    }
    var next = new ArrayList<>(sensors);
    next.removeIf(old ->
        old.variable.equals(added.variable)
            && (old.height.isEmpty()
                || added.height.isEmpty()
                || areEqualNumbers(old.height, added.height)
                || (!added.serial.isEmpty() && added.serial.equals(old.serial))));
    if (!(added.height + added.model + added.serial).isEmpty()) {
      next.add(added);
    }
    next.sort(Comparator.comparing(Instrument::variable).thenComparing(Instrument::height));
    return next;
  }

  private static boolean areEqualNumbers(String a, String b) {
    return !a.isEmpty() && !b.isEmpty() && new BigDecimal(a).compareTo(new BigDecimal(b)) == 0;
  }

  private HistoryOracle rewritten(long from, long to, UnaryOperator<Facts> change) {
    var next = new ArrayList<Stretch>();
    for (Stretch period : periods) {
      long begin = Math.max(from, period.from);
      long end = Math.min(to, period.to);
      if (begin < end) {
        append(next, new Stretch(period.from, begin, period.facts));
        append(next, new Stretch(begin, end, change.apply(period.facts)));
        append(next, new Stretch(end, period.to, period.facts));
      } else {
        append(next, period);
      }
    }
    return new HistoryOracle(next, notes);
  }

  private static void append(List<Stretch> periods, Stretch period) {
    if (period.from == period.to) {
      return;
    }
    int last = periods.size() - 1;
    if (last >= 0 && periods.get(last).facts.equals(period.facts)) {
      periods.set(last, new Stretch(periods.get(last).from, period.to, period.facts));
    } else {
      periods.add(period);
    }
  }
}
