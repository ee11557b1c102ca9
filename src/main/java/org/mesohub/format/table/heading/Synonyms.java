package org.mesohub.format.table.heading;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.format.table.heading.HeadingVocabulary.Entry;
import org.mesohub.format.table.heading.HeadingVocabulary.Name;
import org.mesohub.observation.Column;

/**
 * Recognizes headings beyond {@link HeadingVocabulary}: in other languages or another word order,
 * or with the unit first. Every word must be accounted for. The patterns are in synonyms.tsv.
 */
public final class Synonyms {
  /** Dropped only between other words, since elsewhere they may name a sensor. */
  private static final Set<String> ARTICLES =
      words("of the on at de du del della dell do da la l al au ao di der");

  private static final Set<String> FILLERS =
      words(
          "amount ave aver instant"
              + " ins inst instantaneous media medio moyenne mittel mittlere gemiddelde");

  /** Elsewhere than in a summary, "daily rain" and "rain total" are running counters. */
  private static final Set<String> SUMMARY_FILLERS =
      words("daily monthly total tot sum diaria diario mensual quotidienne");

  private static final Set<String> MAXIMUM =
      words("max maximum high highest maxima maximo maximale massima");
  private static final Set<String> MINIMUM = words("min minimum low lowest minima minimo minimale");

  private static final Pattern UNIT_FIRST =
      Pattern.compile("(mm|cm|[hk]Pa|mbar|mph|\\S*[°%/]\\S*) (.+)");
  private static final Pattern SPACED_MEASURE =
      Pattern.compile("(?i)(?<=[0-9]) (?=(?:c?m|min|h|hr)\\b)");
  private static final Pattern LAST_HOURS =
      Pattern.compile(
          "(?i)\\b(?:last|past|letzte|vergangene) (?:([0-9]{1,2}) )?(?:hours?|stunden?)\\b");

  private static final List<Entry> ENTRIES = new ArrayList<>(HeadingVocabulary.ENTRIES);

  static {
    ENTRIES.addAll(HeadingVocabulary.load("synonyms.tsv"));
  }

  private record Key(Heading heading, boolean isSummary) {}

  private static final HeadingMemo<Key, Optional<Column>> COLUMNS =
      new HeadingMemo<>(key ->
          find(key.heading, key.isSummary)
              .filter(column -> !AmbiguousHeadings.isMisread(key.heading, column)));

  private Synonyms() {}

  private static Set<String> words(String text) {
    return Set.of(text.split(" "));
  }

  /**
   * As {@link HeadingVocabulary#column}.
   *
   * @param isSummary whether each row summarizes a day or a month
   */
  public static Optional<Column> column(Heading heading, boolean isSummary) {
    return COLUMNS.get(new Key(heading, isSummary), heading.text(), heading.unit());
  }

  private static Optional<Column> find(Heading heading, boolean isSummary) {
    if (heading.words().isEmpty()) {
      return Optional.empty();
    }
    Matcher first = UNIT_FIRST.matcher(heading.name());
    if (heading.unit().isEmpty() && first.matches()) {
      return find(first.group(2), first.group(1), isSummary);
    }
    Optional<Column> column = find(heading.name(), heading.unit(), isSummary);
    // Brackets may hold a part of the name: "Longitude (x)", "Temp (max)".
    return column.isPresent()
            || heading.unit().isEmpty()
            || UnitNames.code(heading.unit()).isPresent()
        ? column
        : find(heading.name() + " " + heading.unit(), "", isSummary);
  }

  private static Optional<Column> find(String name, String unit, boolean isSummary) {
    String text = LAST_HOURS.matcher(name).replaceAll(last -> last.group(1) == null ? "1h" : "$1h");
    List<String> kept = new ArrayList<>();
    String statistic = "";
    List<String> words = Heading.words(SPACED_MEASURE.matcher(text).replaceAll(""));
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (i > 0 && i + 1 < words.size() && ARTICLES.contains(word)) {
        continue;
      }
      if (MAXIMUM.contains(word) || MINIMUM.contains(word)) {
        statistic += MAXIMUM.contains(word) ? "max" : "min";
      } else if (!FILLERS.contains(word) && !(isSummary && SUMMARY_FILLERS.contains(word))) {
        kept.add(word);
      }
    }
    return new Name(kept, name.contains(" in "), statistic, ENTRIES).column(unit);
  }

  /** Whether a heading has a word such as "max" or "low". */
  public static boolean namesExtreme(Heading heading) {
    return heading.words().stream()
        .anyMatch(word -> MAXIMUM.contains(word) || MINIMUM.contains(word));
  }
}
