package org.mesohub.format.table.mapping;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A line as it was written, so that it can become part of another mapping.
 *
 * @param key its left side, in lower case
 * @param value its right side
 * @param columns those that it names
 * @param assigns whether it gives columns their use: a role, a variable, or none
 */
public record MappingLine(
    String text, String key, String value, List<String> columns, boolean assigns) {
  /** Other settings describe one station or file, or are needed before the headings are known. */
  private static final Pattern REUSABLE =
      Pattern.compile(
          "(?i)(timeformat|decimal|missing|scale|failed|passed|midnight|stamp|trace|zero)[\\s:].*"
              + "|interval\\s*:\\s*(day|month)");

  /** The line of a setting for the whole table. */
  static MappingLine setting(String name, String value) {
    return new MappingLine(
        name + " : " + value, name.toLowerCase(Locale.ROOT), value, List.of(), false);
  }

  /** Whether it also holds for another station's table with the same headings. */
  public boolean isReusable() {
    return assigns || REUSABLE.matcher(text).matches();
  }

  /** The first word of its left side, such as {@code scale}. */
  public String kind() {
    return key.split("\\s", 2)[0];
  }
}
