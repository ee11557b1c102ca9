package org.mesohub.format.table.heading;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the words of a heading state: tags, unit, factor, height and period. */
final class HeadingParts {
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,4}(?:[.,p][0-9]{1,3})?");
  private static final Pattern NUMBERED_LETTER = Pattern.compile("\\p{L}[ _-]?[0-9]+");
  private static final Pattern FRACTION = Pattern.compile("(?i)\\btenths?\\b|\\b1/10(0*)");
  private static final Pattern TOWARDS =
      Pattern.compile("(?i)[ _]to(?:wards?)?(?:$|[ _](?:dir|deg))");
  private static final Pattern SERIAL_NUMBER = Pattern.compile(Heading.SERIAL_NUMBER + "|LBL:");
  private static final Map<String, Integer> SECONDS =
      Map.of("minute", 60, "hour", 3_600, "day", 86_400);
  private static final Map<String, Double> METRES =
      Map.of("=m", 1.0, "=cm", 0.01, "=[ft_i]", 0.3048);

  /** Each tag with the word that has it. */
  final Map<String, String> tags = new LinkedHashMap<>();

  /** The words that may abbreviate a quantity, with its tags. */
  final Map<String, Set<String>> abbreviations = new LinkedHashMap<>();

  final List<String> unknown = new ArrayList<>();
  String unit = "";
  BigDecimal factor = BigDecimal.ONE;
  String height = "";
  int seconds;

  /** Whether the only sign of the unit is a letter before a number, as in {@code c0}. */
  final boolean isUnitLetter;

  HeadingParts(Heading heading) {
    isUnitLetter = heading.unit().isEmpty() && NUMBERED_LETTER.matcher(heading.name()).matches();
    read(heading.name());
    if (!height.isEmpty()
        && (mayHave("temp") || mayHave("hum"))
        && AmbiguousHeadings.hasDepth(heading)) {
      height = "-" + height;
      tags.remove("extra");
      tags.put("depth", height);
    }
    if ((mayHave("wind") || mayHave("dir")) && TOWARDS.matcher(heading.name()).find()) {
      tags.put("partial", "to");
    }
    String site = tags.remove("site");
    if (site != null && has("air", "wind", "gust")) {
      tags.values().removeIf(site::equals);
    }
    // A first sensor needs no number; beside rain, a number may count hours.
    if (unknown.equals(List.of("1")) && !mayHave("rain") && has("air", "outdoor", "wind")) {
      unknown.clear();
    }
    if (abbreviations.containsKey("pa")
        && (!heading.unit().isEmpty() || heading.words().get(0).equals("pa"))) {
      // Here PA is the pressure, not its unit.
      unknown.remove("Pa");
      unit = unit.equals("Pa") ? "" : unit;
    }
    // "in" is the inch, introduces a unit, or means indoors.
    if (tags.remove("in") != null) {
      if (mayHave("rain") || mayHave("press")) {
        unit = unit.isEmpty() && heading.unit().isEmpty() ? "[in_i]" : unit;
      } else if (unit.isEmpty() || (!heading.name().contains(" in ") && !mayHave("wind"))) {
        tags.put("indoor", "in");
      }
    }
    // UnitNames drops other scripts, and would read °С with a Cyrillic letter as an angle.
    UnitNames.code(heading.unit())
        .filter(code -> !code.equals("deg"))
        .ifPresentOrElse(this::state, () -> read(heading.unit()));
    if (tags.remove("in") != null && unit.isEmpty()) {
      unit = "[in_i]";
    }
  }

  /**
   * Whether two parts agree on the weather, so that an unknown word is rather a sensor's name. Two
   * letters such as WD are one part, and abbreviate much else.
   */
  boolean isCorroborated() {
    return has("air", "outdoor", "rel", "dew", "press")
        || (!tags.getOrDefault("wind", "").matches("[a-z]{0,2}") && has("speed", "dir", "gust"))
        || (has("wind", "gust", "rain") && !unit.isEmpty());
  }

  boolean has(String... anyOf) {
    return Stream.of(anyOf).anyMatch(tags::containsKey);
  }

  private boolean mayHave(String tag) {
    return tags.containsKey(tag)
        || abbreviations.values().stream().anyMatch(all -> all.contains(tag));
  }

  private void read(String text) {
    List<String> words =
        HeadingWords.of(
            FRACTION.matcher(SERIAL_NUMBER.matcher(text).replaceAll("")).replaceAll("0.$1\\1 "));
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (!HeadingWords.tags(word).isEmpty()) {
        HeadingWords.tags(word).forEach(tag -> add(tag, word));
      } else if (i + 1 < words.size()
          && NUMBER.matcher(word).matches()
          && measure(word, words.get(i + 1))) {
        i++;
      } else {
        unknown.add(word);
      }
    }
  }

  private void add(String tag, String word) {
    if (tag.startsWith("=")) {
      state(tag.substring(1));
    } else if (tag.startsWith("?")) {
      abbreviations.computeIfAbsent(word, any -> new HashSet<>()).add(tag.substring(1));
    } else if (!tag.equals("-") && !(tag.equals("minute") && word.equals("min"))) {
      tags.put(tag, word);
    }
  }

  /** Of two units the later counts, with a doubt; "degrees" only introduces a scale. */
  private void state(String code) {
    if (!unit.isEmpty() && !unit.equals(code) && !unit.equals("deg") && !code.equals("deg")) {
      unknown.add(unit);
    }
    unit = code.equals("deg") && !unit.isEmpty() ? unit : code;
  }

  /** Reads a number and the next word as a height, period or scaled unit, if they are one. */
  private boolean measure(String digits, String word) {
    var number = new BigDecimal(digits.replace(',', '.').replace('p', '.'));
    for (String tag : HeadingWords.tags(word)) {
      if (METRES.containsKey(tag)) {
        double metres = number.doubleValue() * METRES.get(tag);
        height =
            BigDecimal.valueOf(Math.round(metres * 100), 2).stripTrailingZeros().toPlainString();
        // Below a metre it may be a depth, and the wind's avg2m is a mean of two minutes.
        boolean mayBeMinutes = mayHave("wind") && tags.containsKey("mean") && metres == 2;
        tags.put(metres < 1 ? "extra" : mayBeMinutes ? "vague" : "height", digits + word);
        return true;
      }
      // Temp_2_min is the minimum of a second sensor.
      boolean mayBeMinimum = word.equals("min") && (mayHave("temp") || mayHave("hum"));
      if (SECONDS.containsKey(tag) && !(mayBeMinimum && number.intValue() < 5)) {
        seconds = (int) (number.doubleValue() * SECONDS.get(tag));
        tags.put("period", digits + word);
        // Other hours are rather times of day.
        if (mayBeMinimum
            || seconds == 0
            || (seconds > 3_600 && !(mayHave("rain") && 86_400 % seconds == 0))) {
          tags.put("partial", digits + word);
        }
        return true;
      }
      if ((tag.startsWith("=") || tag.equals("in"))
          && number.scale() > 0
          && number.unscaledValue().intValue() == 1) {
        factor = number;
        add(tag, word);
        return true;
      }
    }
    return false;
  }
}
