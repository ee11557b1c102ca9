package org.mesohub.format.table.heading;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.Resources;
import org.mesohub.observation.Column;
import org.mesohub.observation.CustomNames;
import org.mesohub.observation.VariableDictionary;

/** Recognizes everyday headings such as {@code temp_c} and {@code Wind (mph)}: headings.tsv. */
public final class HeadingVocabulary {
  /** The unit of a column whose heading names a variable and no usable unit. */
  public static final String UNKNOWN_UNIT = "?";

  /** Has no level: the station's elevation says where it is measured. */
  private static final String PRESSURE = "surface_air_pressure";

  private static final Set<String> NEUTRAL =
      Set.of("avg", "average", "mean", "out", "outside", "outdoor", "ambient", "observed");
  private static final Pattern HEIGHT = Pattern.compile("([a-z]*)([0-9]{1,3})(m|cm)");
  private static final Pattern PERIOD = Pattern.compile("([0-9]{1,3})(min|h|hr)");

  /** The longest spelling of a unit at the end of a heading, and the shortest name it may join. */
  private static final int UNIT_CHARS_MAX = 20;

  private static final int JOINED_NAME_CHARS_MIN = 4;

  record Entry(String variable, String unit, String impliedUnit, Pattern pattern) {}

  static final List<Entry> ENTRIES = load("headings.tsv");

  private static final HeadingMemo<Heading, Optional<Column>> COLUMNS =
      new HeadingMemo<>(HeadingVocabulary::find);

  private HeadingVocabulary() {}

  static List<Entry> load(String resource) {
    return Resources.lines(HeadingVocabulary.class, resource)
        .map(line -> line.split("\t", -1))
        .map(fields ->
            new Entry(
                fields[0],
                VariableDictionary.variable(fields[0]).orElseThrow().unit(),
                fields[1].equals("-") ? UNKNOWN_UNIT : fields[1],
                Pattern.compile(CustomNames.withoutAccents(fields[2]))))
        .toList();
  }

  /**
   * The column that a heading names, possibly with {@link #UNKNOWN_UNIT}. Empty for an unknown
   * name, and for a known one with a unit of another quantity, such as a sensor's millivolts.
   */
  public static Optional<Column> column(Heading heading) {
    return COLUMNS.get(heading, heading.text(), heading.unit());
  }

  private static Optional<Column> find(Heading heading) {
    return new Name(heading.words(), heading.name().contains(" in "), "", ENTRIES)
        .column(heading.unit())
        .filter(column -> !AmbiguousHeadings.isMisread(heading, column));
  }

  /** The words of a heading without neutral ones, height and period. */
  static final class Name {
    private final String text;
    private final String statistic;
    private final List<Entry> entries;
    private final List<Integer> wordEnds = new ArrayList<>();
    private BigDecimal height = BigDecimal.ZERO;
    private int intervalSeconds;

    /**
     * @param statistic appended to the words, once a unit is split off
     */
    Name(List<String> words, boolean isPhrase, String statistic, List<Entry> entries) {
      this.statistic = statistic;
      this.entries = entries;
      var joined = new StringBuilder();
      for (int i = 0; i < words.size(); i++) {
        String word = words.get(i);
        Matcher level = HEIGHT.matcher(word);
        Matcher period = PERIOD.matcher(word);
        if (level.matches()) {
          joined.append(level.group(1));
          height = new BigDecimal(level.group(2)).movePointLeft(word.endsWith("cm") ? 2 : 0);
        } else if (period.matches()) {
          intervalSeconds = Integer.parseInt(period.group(1)) * (word.endsWith("min") ? 60 : 3600);
        } else if (!NEUTRAL.contains(word) && !(isPhrase && introducesUnit(words, i))) {
          joined.append(word);
        }
        wordEnds.add(joined.length());
      }
      text = joined.toString();
    }

    Optional<Column> column(String unit) {
      if (unit.isEmpty()) {
        return match(text, "").or(this::withSuffix);
      }
      // A bare degree sign leaves the scale open.
      boolean degrees = UnitNames.code(unit, "deg").isPresent();
      return match(text, unit)
          .or(() -> withSuffix().filter(found -> UnitNames.spells(unit, found.unit())))
          .or(() -> degrees ? match(text, "") : Optional.empty());
    }

    /** The word in "Temperature in °C", not that in "inTemp", "temp_in_f" or "in Hg". */
    private static boolean introducesUnit(List<String> words, int i) {
      return words.get(i).equals("in")
          && i > 0
          && i + 1 < words.size()
          && !words.get(i + 1).matches("hg|hr?|hour");
    }

    /** Takes the end of the name for a unit: {@code wind_ms}, {@code tempf}. */
    private Optional<Column> withSuffix() {
      for (int cut = Math.max(1, text.length() - UNIT_CHARS_MAX); cut < text.length(); cut++) {
        if (cut >= JOINED_NAME_CHARS_MIN || wordEnds.contains(cut)) {
          Optional<Column> column = match(text.substring(0, cut), text.substring(cut));
          if (column.isPresent()) {
            return column;
          }
        }
      }
      return Optional.empty();
    }

    private Optional<Column> match(String name, String unit) {
      for (Entry entry : entries) {
        if (entry.pattern.matcher(name + statistic).matches()
            && (height.signum() == 0 || hasHeight(entry.variable))) {
          Optional<String> code =
              unit.isEmpty() ? Optional.of(entry.impliedUnit) : UnitNames.code(unit, entry.unit);
          if (code.isPresent()) {
            return Optional.of(
                Column.decimal(entry.variable, intervalSeconds, code.get())
                    .withLevel(level(entry.variable)));
          }
        }
      }
      return Optional.empty();
    }

    /** For other variables, 5m is more likely five minutes. */
    private static boolean hasHeight(String variable) {
      return !VariableDictionary.usualLevel(variable).isEmpty()
          || variable.startsWith("soil")
          || variable.equals(PRESSURE);
    }

    private String level(String variable) {
      BigDecimal signed = variable.startsWith("soil") ? height.negate() : height;
      String level = signed.stripTrailingZeros().toPlainString();
      return height.signum() == 0
              || variable.equals(PRESSURE)
              || level.equals(VariableDictionary.usualLevel(variable))
          ? ""
          : level;
    }
  }
}
