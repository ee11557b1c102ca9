package org.mesohub.format.table.heading;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.mesohub.Internal;
import org.mesohub.Resources;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;

/**
 * A variable that the parts of a heading may name: meanings.tsv.
 *
 * @param columns the target and then its alternatives, possibly with an unknown unit
 * @param reason why the target is likely; empty if the parts name it
 * @param unexplained the words that the reading does not account for
 * @param isNamed whether a word names the quantity, rather than a letter or the unit
 * @param isWeak whether the heading could as well name something else
 * @param confirmedBy the variables beside which a likely reading is certain
 */
public record HeadingReading(
    List<Column> columns,
    BigDecimal factor,
    Use use,
    String reason,
    List<String> unexplained,
    boolean isNamed,
    boolean isOutdoor,
    boolean isWeak,
    List<String> confirmedBy) {
  /** How far a reading is trusted, the best first. */
  public enum Use {
    SURE,
    /** Never proposed. */
    OPTIONAL,
    LIKELY,
    /** Proposed only if no other column has the quantity. */
    SPARE
  }

  private record Rule(
      List<String> needs,
      List<String> allows,
      String use,
      List<String> targets,
      String reason,
      List<String> confirmedBy) {}

  private record Key(Heading heading, int rowSeconds) {}

  private static final List<String> QUANTITIES =
      list("temp dew hum wind speed dir gust press rain");

  /** Tags that raise a doubt, but do not name something else. */
  private static final List<String> NEUTRAL =
      list("vague chip extra channel mean height sonic station side");

  private static final Pattern WORD = Pattern.compile("\\p{L}{3,}|\\p{IsIdeographic}+");

  private static final List<String> DOUBTFUL_UNITS = list("Cel [degF] K m/s mm m");

  private static final List<Rule> RULES =
      Resources.lines(HeadingReading.class, "meanings.tsv")
          .map(line -> line.split("\t", -1))
          .map(row ->
              new Rule(
                  list(row[0]),
                  list(row[0] + " " + row[1] + " air outdoor probe"),
                  row[2],
                  list(row[3]),
                  row[4],
                  row.length > 5 ? list(row[5]) : List.of()))
          .toList();

  private static final HeadingMemo<Key, List<HeadingReading>> READINGS =
      new HeadingMemo<>(HeadingReading::find);

  private static List<String> list(String words) {
    return List.of(words.split(" ", -1));
  }

  /**
   * The readings of a heading, the best first.
   *
   * @param rowSeconds what a row summarizes; 0 for readings
   */
  public static List<HeadingReading> of(Heading heading, int rowSeconds) {
    return heading.words().isEmpty()
        ? List.of()
        : READINGS.get(new Key(heading, rowSeconds), heading.text(), heading.unit());
  }

  /** The unit that a heading states, if it is one of the same quantity as {@code like}. */
  @Internal
  public static Optional<String> statedUnit(Heading heading, String like) {
    return UnitNames.code(heading.unit(), like)
        .or(() -> UnitNames.code(new HeadingParts(heading).unit, like));
  }

  private static List<HeadingReading> find(Key key) {
    var parts = new HeadingParts(key.heading);
    Set<String> tags = new HashSet<>();
    if (key.rowSeconds > 0) {
      boolean isMonthly = key.rowSeconds == ColumnNames.MONTH_SECONDS;
      tags.addAll(list(isMonthly ? "summary monthly" : "summary"));
      parts.tags.remove(isMonthly ? "month" : "day");
      if (parts.seconds > 0 && parts.seconds != key.rowSeconds) {
        parts.tags.put("partial", parts.tags.getOrDefault("period", ""));
      }
    }
    tags.addAll(parts.tags.keySet());
    parts.abbreviations.values().forEach(tags::addAll);
    if (!parts.unit.isEmpty() && !parts.unit.equals("deg")) {
      tags.add("unit");
    }
    List<HeadingReading> readings = readings(parts, tags);
    // The unit may be a slip, or a letter that means something else, as in FLUXNET's WS_F.
    if (DOUBTFUL_UNITS.contains(parts.unit)) {
      parts.tags.put("extra", parts.unit);
      parts.unit = "";
      tags.remove("unit");
      readings.addAll(readings(parts, tags));
    }
    readings.sort(Comparator.comparing(reading -> !reading.isNamed));
    return List.copyOf(readings);
  }

  private static List<HeadingReading> readings(HeadingParts parts, Set<String> tags) {
    List<HeadingReading> readings = new ArrayList<>();
    for (Rule rule : RULES) {
      if (tags.containsAll(rule.needs)) {
        if (rule.use.equals("-")) {
          break;
        }
        read(rule, parts).ifPresent(readings::add);
      }
    }
    return readings;
  }

  private static Optional<HeadingReading> read(Rule rule, HeadingParts parts) {
    boolean isNamed =
        rule.needs.stream().anyMatch(tag -> parts.has(tag) && QUANTITIES.contains(tag));
    List<Column> columns =
        rule.targets.stream().flatMap(target -> column(target, parts).stream()).toList();
    Set<String> unexplained = new LinkedHashSet<>(parts.unknown);
    boolean isWeak =
        rule.use.equals("weak")
            || rule.use.equals("letter")
            // A console's further thermometers are as often in a room or in the soil.
            || (parts.has("channel") && parts.has("temp", "hum") && !parts.has("air", "outdoor"))
            || (!parts.isCorroborated()
                && parts.unknown.stream().anyMatch(WORD.asMatchPredicate()));
    for (String tag : parts.tags.keySet()) {
      String word = parts.tags.get(tag);
      // HR is the hour only if it is not the humidity.
      if (!rule.allows.contains(tag) && !(word.equals("hr") && !isNamed)) {
        unexplained.add(word);
        isWeak |= !NEUTRAL.contains(tag);
      }
    }
    for (Map.Entry<String, Set<String>> abbreviation : parts.abbreviations.entrySet()) {
      String word = abbreviation.getKey();
      if (Collections.disjoint(abbreviation.getValue(), rule.allows)) {
        // TX is the highest temperature, and so hardly a maximum of the wind.
        boolean isNeeded = rule.needs.stream().map(parts.tags::get).anyMatch(word::equals);
        isWeak |= isNeeded;
        if (isNeeded || !parts.tags.containsValue(word)) {
          unexplained.add(word);
        }
      }
    }
    isWeak |= rule.needs.contains("unit") && !unexplained.isEmpty();
    boolean isSpare =
        parts.has("extra") || (!isNamed && parts.unit.isEmpty() && !unexplained.isEmpty());
    boolean isBare = rule.use.equals("bare") || rule.use.equals("letter");
    Use use =
        isBare || rule.use.equals("weak")
            ? Use.SPARE
            : Use.valueOf(rule.use.toUpperCase(Locale.ROOT));
    return columns.isEmpty() || (isBare && !(unexplained.isEmpty() && parts.unit.isEmpty()))
        ? Optional.empty()
        : Optional.of(
            new HeadingReading(
                columns,
                parts.factor,
                isSpare && use != Use.OPTIONAL ? Use.SPARE : use,
                reason(rule, parts),
                List.copyOf(unexplained),
                isNamed,
                parts.has("outdoor", "air"),
                isWeak,
                unexplained.isEmpty() ? rule.confirmedBy : List.of()));
  }

  private static String reason(Rule rule, HeadingParts parts) {
    if (parts.isUnitLetter && rule.needs.contains("unit")) {
      return "its letter may stand for a unit";
    }
    return rule.reason.equals("-") ? "" : rule.reason;
  }

  /** Empty if the heading's unit is one of another quantity. */
  private static Optional<Column> column(String target, HeadingParts parts) {
    String[] id = target.split("/", -1);
    String like = VariableDictionary.variable(id[0]).orElseThrow().unit();
    String usual = VariableDictionary.usualLevel(id[0]);
    String level =
        (usual.isEmpty() && !parts.has("depth")) || usual.equals(parts.height) ? "" : parts.height;
    int seconds = id.length > 1 ? Integer.parseInt(id[1]) : parts.seconds;
    // Consoles give a rain rate the unit of an amount.
    boolean lacksHour =
        like.equals("mm/h") && parts.tags.containsKey("rate") && !parts.unit.contains("/");
    Optional<String> unit =
        parts.unit.isEmpty() || (parts.unit.equals("deg") && like.equals("Cel"))
            ? Optional.of(HeadingVocabulary.UNKNOWN_UNIT)
            : UnitNames.code(parts.unit + (lacksHour ? "/h" : ""), like)
                .filter(code -> UnitScale.isUsual(code, like));
    return unit.map(code -> Column.decimal(id[0], seconds, code).withLevel(level));
  }
}
