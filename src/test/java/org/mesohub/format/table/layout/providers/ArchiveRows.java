package org.mesohub.format.table.layout.providers;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.format.TextInput;

/** Makes the rows of archives short enough to be written out in tests. */
final class ArchiveRows {
  private ArchiveRows() {}

  static TextInput named(String name, String... lines) {
    return new TextInput(TextInput.of(lines).text(), TextInput.HINTS.withName(name));
  }

  /** With {@code rain} for precipitation, and without the empty units and kinds of labels. */
  static List<String> rows(TextInput input) {
    return input.rows().stream().map(ArchiveRows::shorten).toList();
  }

  static String shorten(String row) {
    return row.replace("lwe_thickness_of_precipitation_amount", "rain")
        .replace("!text", "")
        .replace("[]", "")
        .replaceFirst("^default/", "");
  }

  /** The cells of each row by label, with its station and time under {@code key}. */
  static List<Map<String, String>> cells(TextInput input) {
    return rows(input).stream().map(ArchiveRows::cells).toList();
  }

  private static Map<String, String> cells(String row) {
    String[] parts = row.split(" (?=[^ ]+=)", -1);
    Map<String, String> cells = new LinkedHashMap<>(Map.of("key", parts[0]));
    for (int i = 1; i < parts.length; i++) {
      int equals = parts[i].indexOf('=');
      cells.put(parts[i].substring(0, equals), parts[i].substring(equals + 1));
    }
    return cells;
  }

  /** One column of all rows, with - where it is absent. */
  static List<String> column(TextInput input, String label) {
    return cells(input).stream().map(row -> row.getOrDefault(label, "-")).toList();
  }
}
