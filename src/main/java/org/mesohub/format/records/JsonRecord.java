package org.mesohub.format.records;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.format.FormatException;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.CellLimits;

/** The values of one row of JSON, by name. Members of nested objects are named {@code a.b}. */
final class JsonRecord {
  /** Objects that are nested deeper count as text. */
  private static final int DEPTH_MAX = 4;

  private static final int NAME_CHARS_MAX = 512;
  private static final int VALUES_MAX = 2 * CellLimits.PUT_COLUMNS_MAX;
  private static final int VALUE_OVERHEAD_BYTES = 150;

  /**
   * A scalar, or the source text of an array.
   *
   * @param text without quotes and escapes
   */
  record Value(String text, boolean isString) {
    static Value of(JsonCursor json) {
      boolean isString = json.peek() == '"';
      return new Value(json.text(), isString);
    }

    boolean isNull() {
      return !isString && text.equals("null");
    }

    boolean isBoolean() {
      return text.equals("true") || text.equals("false");
    }

    /** As the cell of a CSV file. */
    String cell() {
      return isNull() ? "" : text;
    }
  }

  final Map<String, Value> values = new LinkedHashMap<>();
  final long line;

  /** Approximate heap, bytes. */
  int weight = VALUE_OVERHEAD_BYTES;

  JsonRecord(long line) {
    this.line = line;
  }

  /** The elements of the array at a cursor; none if there is no array. */
  static List<Value> elements(JsonCursor json) {
    List<Value> elements = new ArrayList<>();
    if (json.enter('[')) {
      while (json.element()) {
        checkCount(elements.size());
        elements.add(Value.of(json));
      }
    }
    return elements;
  }

  /** Adds the members of the object at a cursor; skips anything else. */
  void addMembers(JsonCursor json) {
    addMembers("", 1, json);
  }

  private void addMembers(String prefix, int depth, JsonCursor json) {
    if (!json.enter('{')) {
      return;
    }
    while (json.element()) {
      String name = depth == 1 ? json.text() : prefix + json.text();
      if (name.length() > NAME_CHARS_MAX) {
        throw new FormatException(
            "the JSON key %s in line %d is longer than %d characters; shorten it"
                .formatted(FieldText.quote(name), line, NAME_CHARS_MAX));
      }
      if (json.peek() == '{' && depth < DEPTH_MAX) {
        addMembers(name + ".", depth + 1, json);
      } else {
        put(name, Value.of(json));
      }
    }
  }

  /** Adds the scalars at a cursor by their paths; elements of arrays are named {@code a.0}. */
  void addLeaves(String path, int depth, JsonCursor json) {
    char bracket = json.peek();
    if ((bracket != '[' && bracket != '{') || depth > 2 * DEPTH_MAX) {
      put(path, Value.of(json));
      return;
    }
    json.enter(bracket);
    for (int i = 0; json.element(); i++) {
      String inner = path + "." + (bracket == '[' ? String.valueOf(i) : json.text());
      if (inner.length() > NAME_CHARS_MAX || values.size() >= VALUES_MAX) {
        json.skip();
      } else {
        addLeaves(inner, depth + 1, json);
      }
    }
  }

  void put(String name, Value value) {
    checkCount(values.size());
    values.put(name, value);
    weight += VALUE_OVERHEAD_BYTES + name.length() + value.text.length();
  }

  private static void checkCount(int count) {
    if (count > VALUES_MAX) {
      BatchFiller.checkColumns(count);
    }
  }

  /** The values whose names begin with a prefix, without it. */
  JsonRecord below(String prefix) {
    var inner = new JsonRecord(line);
    values.forEach((name, value) -> {
      if (name.startsWith(prefix)) {
        inner.put(name.substring(prefix.length()), value);
      }
    });
    return inner;
  }

  /** The cell of a name; empty if there is none. */
  String cell(String name) {
    Value value = values.get(name);
    return value == null ? "" : value.cell();
  }
}
