package org.mesohub.format.table.heading;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.Units;

/**
 * The heading of a column, with what stands in brackets or in a row of units set apart.
 *
 * @param text as written
 * @param name without the last brackets
 * @param unit what these brackets or the row of units hold; empty for nothing
 * @param words of the name, in lower case and without accents
 * @param key the name for comparisons: {@code Station ID} and {@code station_id} are {@code
 *     stationid}
 */
public record Heading(String text, String name, String unit, List<String> words, String key) {
  /** Longer headings are names as they stand: patterns are not tried on them. */
  private static final int CHARS_MAX = 256;

  private static final Pattern BRACKETS =
      Pattern.compile("(?s)(.*?)(?:\\(([^()]*)\\)|\\[((?:[^\\[\\]]|\\[[^\\[\\]]*])*)])\\s*");
  private static final Pattern APPENDED_UNIT = Pattern.compile("(.+)(?: - |, )([^,]{1,12})");

  static final Pattern SERIAL_NUMBER = Pattern.compile("(?:LGR|SEN) S/N: ?[0-9-]+");

  /** HOBO loggers end each heading with their serial numbers. */
  private static final Pattern SERIAL_NUMBERS = Pattern.compile(" ?\\(LGR S/N[^()]*\\)$");

  /** In brackets, these belong to the name. */
  private static final Pattern HEIGHT_OR_PERIOD =
      Pattern.compile(
          "(?i)(?!0[.,]1 ?c?m)[0-9][0-9.,]* ?(?:c?m|h)|(?:last|past|letzte|vergangene)r? .*");

  private static final Pattern CAMEL = Pattern.compile("(?<=[a-z])(?=[A-Z])|(?=%)");
  private static final Pattern GAPS = Pattern.compile("[^\\p{L}\\p{N}%]+");
  private static final Pattern BLANKS = Pattern.compile("[\\s\\h]+");

  private record Cells(String text, String unitRow) {}

  private static final HeadingMemo<Cells, Heading> PARSED =
      new HeadingMemo<>(cells -> parse(cells.text, cells.unitRow));

  private static final HeadingMemo<String, String> LASTING =
      new HeadingMemo<>(Heading::withoutSerialNumbersAndUnit);

  private Heading(String text, String name, String unit, List<String> words) {
    this(text, name, unit, words, String.join("", words));
  }

  public static Heading of(String text) {
    return of(text, "");
  }

  /**
   * @param unitRow the column's cell in a row of units; empty for none
   */
  public static Heading of(String text, String unitRow) {
    return PARSED.get(new Cells(text, unitRow), text, unitRow);
  }

  /** What remains of a heading when its logger is replaced, or switched to other units. */
  public static String lastingPart(String text) {
    return LASTING.get(text, text, "");
  }

  private static String withoutSerialNumbersAndUnit(String text) {
    String rest = SERIAL_NUMBER.matcher(text).replaceAll("");
    String unit = of(text).unit;
    int at = rest.lastIndexOf(unit);
    boolean isUnit = UnitNames.code(unit).or(() -> UnitNames.code(unit, "Cel")).isPresent();
    return isUnit && at > 0 ? rest.substring(0, at) + rest.substring(at + unit.length()) : rest;
  }

  private static Heading parse(String text, String unitRow) {
    String tidy = BLANKS.matcher(text).replaceAll(" ").strip();
    if (tidy.length() > CHARS_MAX) {
      return new Heading(tidy, tidy, "", List.of());
    }
    String ofRow = unitOfRow(unitRow);
    String label = SERIAL_NUMBERS.matcher(tidy).replaceFirst("");
    Matcher appended = APPENDED_UNIT.matcher(label);
    if (ofRow.isEmpty()
        && appended.matches()
        && !appended.group(2).matches("[A-Za-z]|.*[)\\]]")
        && UnitNames.code(appended.group(2)).isPresent()) {
      return new Heading(tidy, appended.group(1), appended.group(2), words(appended.group(1)));
    }
    Matcher brackets = BRACKETS.matcher(label);
    if (brackets.matches() && !brackets.group(1).isBlank()) {
      String unit = enclosed(brackets);
      if ((ofRow.isEmpty() && !HEIGHT_OR_PERIOD.matcher(unit).matches())
          || UnitNames.code(unit).isPresent()) {
        String name = brackets.group(1).strip();
        return new Heading(tidy, name, unit, words(name));
      }
    }
    return new Heading(tidy, tidy, ofRow, words(tidy));
  }

  private static String enclosed(Matcher brackets) {
    return (brackets.group(2) == null ? brackets.group(3) : brackets.group(2)).strip();
  }

  /** Without brackets around it; a dash means no unit. */
  private static String unitOfRow(String cell) {
    String text = cell.length() > CHARS_MAX ? "" : cell.strip();
    Matcher brackets = BRACKETS.matcher(text);
    boolean isEnclosed = brackets.matches() && brackets.group(1).isEmpty();
    String unit = isEnclosed && Units.code(text).isEmpty() ? enclosed(brackets) : text;
    return unit.equals("-") ? "" : unit;
  }

  static List<String> words(String name) {
    String spaced =
        CAMEL.matcher(CustomNames.withoutAccents(name)).replaceAll(" ").toLowerCase(Locale.ROOT);
    return Arrays.stream(GAPS.split(spaced)).filter(word -> !word.isEmpty()).toList();
  }
}
