package org.mesohub.format.table.heading;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.mesohub.Resources;
import org.mesohub.observation.Units;

/** The spellings of units in headings, beyond those that {@link Units} accepts: units.tsv. */
public final class UnitNames {
  private static final Pattern PUNCTUATION = Pattern.compile("[^a-z0-9%]+");
  private static final Pattern DEGREES = Pattern.compile("(?:degrees?|deg|grad|o)(.+)");

  /** By spelling in lower case without punctuation. */
  private static final Map<String, String> CODES = new HashMap<>();

  static {
    for (String line : Resources.lines(UnitNames.class, "units.tsv").toList()) {
      List<String> words = List.of(line.split("[\t ]"));
      words.stream().skip(1).forEach(spelling -> CODES.put(spelling, words.getFirst()));
    }
  }

  /** Units that the dictionary's variables may have, as suggestions. */
  private static final List<List<String>> FAMILIES =
      List.of(
          List.of("Cel", "degF", "K"),
          List.of("mm/h", "in/h"),
          List.of("m/s", "km/h", "mph", "kt"),
          List.of("Pa", "hPa", "kPa", "inHg", "mmHg"),
          List.of("mm", "in", "cm"),
          List.of("s", "min", "h"),
          List.of("J/m2", "kJ/m2", "MJ/m2", "Wh/m2", "J/cm2", "Ly"),
          List.of("m", "ft", "km", "mi"));

  private UnitNames() {}

  /**
   * The UCUM code of a unit, without knowing the quantity. Short spellings that have other meanings
   * ({@code ms} for milliseconds) and durations ({@code min} for minimum) are left to {@link
   * #code(String, String)}.
   */
  public static Optional<String> code(String text) {
    String unit = text.strip();
    boolean isDistinct = unit.length() > 2 || unit.equals("℃") || unit.equals("℉");
    return Units.code(text)
        .or(() -> isDistinct ? loose(text) : Optional.empty())
        .filter(code -> !Units.convertible(code, "s"));
  }

  /** The UCUM code of a unit, if it is one of the same quantity as {@code like}. */
  public static Optional<String> code(String text, String like) {
    if (!like.isEmpty() && text.equals(like)) {
      return Optional.of(like);
    }
    Optional<String> code =
        Units.code(text).filter(exact -> Units.convertible(exact, like)).or(() -> loose(text));
    if (code.equals(Optional.of("[in_i]")) && Units.convertible(like, "Pa")) {
      return Optional.of("[in_i'Hg]");
    }
    return code.filter(found -> Units.convertible(found, like));
  }

  /** Whether a text is a spelling of the unit with this code. */
  public static boolean spells(String text, String code) {
    return code(text, code).equals(Optional.of(code));
  }

  private static Optional<String> loose(String text) {
    String folded =
        Normalizer.normalize(text.replace("º", "°"), Normalizer.Form.NFKC).toLowerCase(Locale.ROOT);
    String plain = PUNCTUATION.matcher(folded).replaceAll("");
    if (plain.isEmpty()) {
      return folded.contains("°") ? Optional.of("deg") : Optional.empty();
    }
    var degrees = DEGREES.matcher(plain);
    return Optional.ofNullable(CODES.get(plain))
        .or(() ->
            degrees.matches()
                ? Optional.ofNullable(CODES.get(degrees.group(1)))
                    .filter(code -> Units.convertible(code, "K"))
                : Optional.empty());
  }

  /** Usual units of the quantity that a dictionary unit measures. */
  public static List<String> usual(String unit) {
    return FAMILIES.stream()
        .filter(family -> family.contains(unit))
        .findFirst()
        .orElse(List.of(unit));
  }
}
