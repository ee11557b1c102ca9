package org.mesohub.format.records;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.format.RowSink;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.records.JsonRecord.Value;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;

/** Finds the series of a JSON document: records, objects keyed by time, and parallel arrays. */
final class NestedSeries {
  static final String TIME = "time";
  static final String VALUE = "value";
  private static final Pattern DIGIT_TIME = Pattern.compile("[12][0-9]{7,18}(\\.[0-9]+)?");
  private static final int MEMBER_BYTES = 150;

  /** Rows, with the members of enclosing objects that identify them. */
  record Series(String path, Map<String, Value> keys, List<JsonRecord> rows) {}

  final List<Series> found = new ArrayList<>();

  /** The paths of the numbers outside all arrays and series. */
  final Set<String> numbers = new HashSet<>();

  private final RowSink sink;
  private long weight;

  NestedSeries(JsonCursor document, RowSink sink) {
    this.sink = sink;
    this.weight = 3L * document.length();
    object("", document, Map.of(), new JsonRecord(0));
  }

  /** The member with a row's time; empty for none. */
  static String timeOf(JsonRecord row) {
    return row.values.keySet().stream()
        .filter(name -> namesTime(name) && isTime(row.cell(name)))
        .findFirst()
        .orElse("");
  }

  private static boolean namesTime(String name) {
    Heading heading = Heading.of(name);
    return KeyHeadings.isTime(heading) || KeyHeadings.hasWord(heading, "time-hint");
  }

  private static boolean isTime(String text) {
    return CellKinds.isNumber(text) ? DIGIT_TIME.matcher(text).matches() : CellKinds.isValue(text);
  }

  /** A mere id or name counts only among the elements of an array. */
  static boolean isKey(String name, boolean inArray) {
    String key = Heading.of(name).key();
    return key.matches("units?")
        || Stream.of("station", "network", "variable")
            .anyMatch(list -> KeyHeadings.list(list).contains(key))
        || (inArray && KeyHeadings.STATION_FALLBACK.contains(key));
  }

  private void object(String path, JsonCursor json, Map<String, Value> outer, JsonRecord units) {
    Map<String, JsonCursor> members = new LinkedHashMap<>();
    Map<String, Value> keys = new LinkedHashMap<>(outer);
    List<JsonRecord> rows = new ArrayList<>();
    String prefix = path.isEmpty() ? "" : path + ".";
    for (json.enter('{'); json.element(); json.skip()) {
      String name = json.text();
      JsonCursor member = json.at(json.start());
      reserve(MEMBER_BYTES * (1L + keys.size()) + path.length() + name.length());
      if (isTime(name) && member.peek() != '[') {
        rows.add(row(rows.size(), name, member));
      } else if (member.peek() == '{' || member.peek() == '[') {
        members.put(name, member);
      } else if (isKey(name, path.endsWith("[]"))) {
        keys.put(name, Value.of(member));
      } else if (!path.contains("[]") && !namesTime(name) && CellKinds.isNumber(member.text())) {
        numbers.add(prefix + name);
      }
    }
    add(path, keys, rows);
    add(path, keys, takeParallel(members, units));
    members.forEach((name, member) -> {
      if (member.peek() == '[') {
        array(prefix + name, copy(member), keys);
        return;
      }
      var inner = new JsonRecord(0);
      JsonCursor stated = members.getOrDefault(name + "_units", members.get("units"));
      if (stated != null) {
        inner.addMembers(copy(stated));
        reserve(inner.weight);
      }
      object(prefix + name, copy(member), keys, inner);
    });
  }

  private void array(String path, JsonCursor json, Map<String, Value> keys) {
    List<JsonRecord> rows = new ArrayList<>();
    int before = found.size();
    for (json.enter('['); json.element(); json.skip()) {
      if (json.peek() == '{') {
        object(path + "[]", copy(json), keys, new JsonRecord(0));
        if (found.size() == before) {
          rows.add(row(rows.size(), "", copy(json)));
        }
      }
    }
    if (rows.stream().anyMatch(row -> !timeOf(row).isEmpty())) {
      add(path, keys, rows);
    }
  }

  /** If one array of scalars has times, removes all of them and returns their rows. */
  private List<JsonRecord> takeParallel(Map<String, JsonCursor> members, JsonRecord units) {
    Map<String, JsonCursor> columns = new LinkedHashMap<>();
    members.forEach((name, member) -> {
      JsonCursor cells = copy(member);
      if (cells.enter('[') && cells.element() && cells.peek() != '{') {
        columns.put(name, cells);
      }
    });
    List<JsonRecord> rows = new ArrayList<>();
    if (columns.size() < 2
        || columns.entrySet().stream()
            .noneMatch(one -> namesTime(one.getKey()) && isTime(copy(one.getValue()).text()))) {
      return rows;
    }
    members.keySet().removeAll(columns.keySet());
    while (columns.values().stream().anyMatch(cells -> cells.peek() != ']')) {
      var row = new JsonRecord(rows.size() + 1L);
      columns.forEach((name, cells) -> {
        if (!cells.element()) {
          throw NestedJsonReader.unread("parallel arrays of different lengths", Stream.of(name));
        }
        row.put(heading(name, namesTime(name) ? "" : units.cell(name)), Value.of(cells));
      });
      reserve(row.weight);
      rows.add(row);
    }
    return rows;
  }

  static String heading(String name, String unit) {
    return unit.isEmpty() ? name : name + " (" + unit + ")";
  }

  private JsonRecord row(int index, String time, JsonCursor json) {
    var row = new JsonRecord(index + 1L);
    if (json.peek() == '{') {
      row.addMembers(json);
    } else {
      row.put(VALUE, Value.of(json));
    }
    if (!time.isEmpty()) {
      row.put(row.values.containsKey(TIME) ? "date" : TIME, new Value(time, true));
    }
    reserve(2L * row.weight); // joining copies it
    return row;
  }

  private void add(String path, Map<String, Value> keys, List<JsonRecord> rows) {
    if (!rows.isEmpty()) {
      reserve((long) MEMBER_BYTES * keys.size() * rows.size());
      found.add(new Series(path, keys, rows));
    }
  }

  private void reserve(long bytes) {
    long before = weight;
    weight += bytes;
    if (weight >> 20 > before >> 20) {
      sink.reserve(weight);
    }
  }

  private static JsonCursor copy(JsonCursor json) {
    return json.at(json.start());
  }
}
