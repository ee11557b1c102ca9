package org.mesohub.format.records;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.RowSink;
import org.mesohub.format.json.JsonParts;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.notice.PutCode;

/**
 * Makes fields of the values in a message's arrays that name themselves, or whose path a mapping
 * names. The others are not read: they may be of other times or places.
 */
final class ArrayFields {
  private static final List<String> VALUES = List.of("measurementValue", "value", "v");
  private static final List<String> NAMES = List.of("name", "n", "variable", "value_type", "type");

  /** Any other member, such as a time or a place, may change what a value means. */
  private static final Pattern MEMBERS =
      Pattern.compile(
          "[0-9]+|unit|u|measurementId|"
              + String.join("|", VALUES)
              + "|"
              + String.join("|", NAMES));

  private static final Pattern NOT_OBSERVED =
      Pattern.compile(
          "(?i)forecast|alarm|alert|threshold|limit|setting|setpoint|config|calib|offset");

  private ArrayFields() {}

  static void expand(JsonRecord row, Predicate<String> isMapped, RowSink sink) {
    new LinkedHashMap<>(row.values)
        .forEach((name, value) -> {
          if (!value.isString() && value.text().startsWith("[") && !isMapped.test(name)) {
            var leaves = new JsonRecord(row.line);
            byte[] b = value.text().getBytes(StandardCharsets.UTF_8);
            JsonParts.sequence((any, json) -> leaves.addLeaves(name, 1, json)).feed(b, 0, b.length);
            expand(name, leaves, row, isMapped, sink);
          }
        });
  }

  private static void expand(
      String array, JsonRecord leaves, JsonRecord row, Predicate<String> isMapped, RowSink sink) {
    Set<String> qualified =
        leaves.values.keySet().stream()
            .filter(
                path -> !MEMBERS.matcher(key(path)).matches() || NOT_OBSERVED.matcher(path).find())
            .map(ArrayFields::object)
            .collect(Collectors.toSet());
    Map<String, Integer> counts = new HashMap<>();
    leaves.values.keySet().forEach(path -> counts.merge(ownName(leaves, path), 1, Integer::sum));
    String unread = "";
    int fieldsBefore = row.values.size();
    for (Map.Entry<String, JsonRecord.Value> leaf : leaves.values.entrySet()) {
      String path = leaf.getKey();
      String own = ownName(leaves, path);
      String name =
          Stream.of(path, path.replaceAll("\\.([0-9]+)(?=\\.|$)", "[$1]"))
              .filter(isMapped)
              .findFirst()
              .orElse(
                  counts.getOrDefault(own, 0) > 1
                          || isKey(own)
                          || qualified.stream().anyMatch(path::startsWith)
                      ? ""
                      : own);
      if (!name.isEmpty() && !row.values.containsKey(name)) {
        row.put(name, leaf.getValue());

      } else if (unread.isEmpty()
          && !path.endsWith("Id")
          && CellKinds.isNumber(leaf.getValue().text())) {
        unread = path;
      }
    }
    if (!unread.isEmpty()) {
      sink.warn(PutCode.ARRAY_NOT_READ.of(FieldText.quote(unread)));
    } else if (row.values.size() > fieldsBefore) {
      row.values.remove(array);
    }
  }

  /** Whether a field would change the time or station of its message. */
  private static boolean isKey(String name) {
    Heading heading = Heading.of(name);
    return KeyHeadings.isTime(heading)
        || Stream.of(KeyHeadings.STATION, KeyHeadings.STATION_FALLBACK, KeyHeadings.NETWORK)
            .anyMatch(keys -> keys.contains(heading.key()));
  }

  private static String object(String path) {
    return path.substring(0, path.lastIndexOf('.') + 1);
  }

  private static String key(String path) {
    return path.substring(path.lastIndexOf('.') + 1);
  }

  /** The heading that the members beside a value give it; empty for none. */
  private static String ownName(JsonRecord leaves, String path) {
    if (!VALUES.contains(key(path))) {
      return "";
    }
    String object = object(path);
    String unit = leaves.cell(object + "unit") + leaves.cell(object + "u");
    return SenderNames.column(
            "sensecap", leaves.cell(object + "measurementId").replaceFirst("\\.0$", ""))
        .map(ColumnNames::describe)
        .or(() ->
            NAMES.stream()
                .map(key -> leaves.cell(object + key).strip())
                .filter(name -> !name.isEmpty())
                .findFirst()
                .map(name -> unit.isEmpty() ? name : name + " (" + unit + ")"))
        .orElse("");
  }
}
