package org.mesohub.format.table.heading;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.Resources;
import org.mesohub.format.table.time.ClockTime;
import org.mesohub.format.table.time.ZoneNames;

/** Recognizes the headings of the columns that identify a row: station, network and time. */
public final class KeyHeadings {
  private static final Pattern NUMBERED = Pattern.compile(".*[0-9].*");
  private static final Map<String, List<String>> LISTS =
      Resources.lines(KeyHeadings.class, "keys.tsv")
          .map(line -> line.split("[\t ]"))
          .collect(
              Collectors.groupingBy(
                  words -> words[0],
                  Collectors.flatMapping(
                      words ->
                          Stream.of(words)
                              .skip(1)
                              .map(word -> String.join("", Heading.words(word))),
                      Collectors.toUnmodifiableList())));

  /** Headings of station ids, the most certain first. */
  public static final List<String> STATION = list("station");

  /** Headings that name the station only for lack of a better one. */
  public static final List<String> STATION_FALLBACK = list("station-fallback");

  /** Keys of further station ids, which show whether a name or an option would merge stations. */
  public static final Pattern OTHER_ID =
      Pattern.compile(
          "(?:climate|wmo|coop|.*station|stn|site)(?:id|identifier|no|nr|num|number|code|abbr)"
              + "|wban|usaf|numposte|indicativo|stationsnummer|fmisid");

  public static final List<String> NETWORK = list("network");

  private static final Set<String> TIME_WORDS =
      Stream.concat(list("time").stream(), list("time-other").stream())
          .collect(Collectors.toUnmodifiableSet());

  private static final Pattern ZONE_NAME = Pattern.compile("[A-Z][a-z]+/[A-Za-z_/]+");

  private static final HeadingMemo<Heading, List<StationHint>> HINTS =
      new HeadingMemo<>(heading ->
          Stream.of(StationHint.values()).filter(hint -> hint.isSpelledBy(heading)).toList());

  private KeyHeadings() {}

  /** A list of keys.tsv, as {@link Heading#key}s. */
  @Internal
  public static List<String> list(String name) {
    return Objects.requireNonNull(LISTS.get(name), name);
  }

  /** Whether one of a heading's words is in a list. */
  @Internal
  public static boolean hasWord(Heading heading, String list) {
    return !Collections.disjoint(list(list), heading.words());
  }

  /** Whether a heading names a part of a time, perhaps in two languages or with its zone. */
  @Internal
  public static boolean isPart(Heading heading, String part) {
    return hasWord(heading, part)
        && heading.words().stream()
            .allMatch(word -> list(part).contains(word) || list("time-filler").contains(word));
  }

  /** How clearly a heading names the station, in any language; the clearest first. */
  @Internal
  public enum StationHint {
    ID("station-word", "id-word"),
    STATION("station-word", ""),
    NAME("station-word", "name-word"),
    PLACE_ID("place-word", "id-word"),
    PLACE("place-word", ""),
    PLACE_NAME("place-word", "name-word"),
    CODE("id-word", ""),
    ANY_NAME("name-word", "");

    private final Set<String> nouns;
    private final Set<String> attributes;

    StationHint(String nouns, String attributes) {
      this.nouns = Set.copyOf(list(nouns));
      this.attributes = attributes.isEmpty() ? Set.of("") : Set.copyOf(list(attributes));
    }

    public boolean matches(Heading heading) {
      return HINTS.get(heading, heading.text(), heading.unit()).contains(this);
    }

    private boolean isSpelledBy(Heading heading) {
      String key =
          heading.words().stream()
              .filter(word -> !list("station-filler").contains(word))
              .collect(Collectors.joining());
      return nouns.stream()
          .anyMatch(noun ->
              (key.startsWith(noun) && attributes.contains(key.substring(noun.length())))
                  || (key.endsWith(noun)
                      && attributes.contains(key.substring(0, key.length() - noun.length()))));
    }
  }

  /**
   * Whether a word states only a quantity, statistic, unit or the like, and so is no station's id.
   */
  @Internal
  public static boolean describesValues(String word) {
    return new HeadingParts(Heading.of(word)).unknown.isEmpty();
  }

  /** Whether a heading speaks of a date or a time. */
  public static boolean isTime(Heading heading) {
    return TIME_WORDS.contains(heading.key())
        || heading.words().stream().anyMatch(TIME_WORDS::contains);
  }

  /** Whether a heading says "time" and nothing else but its zone. */
  public static boolean isOnlyTime(Heading heading) {
    return TIME_WORDS.contains(heading.key())
        || (!heading.words().isEmpty() && TIME_WORDS.containsAll(heading.words()));
  }

  /** The zone that a heading states: {@code time_utc}, {@code Date Time, GMT-07:00}; or null. */
  public static @Nullable ZoneId zone(Heading heading) {
    String unit = heading.unit();
    if (ZONE_NAME.matcher(unit).matches() && ZoneId.getAvailableZoneIds().contains(unit)) {
      return ZoneId.of(unit);
    }
    String name = heading.name();
    int prefix = Math.max(name.lastIndexOf("GMT"), name.lastIndexOf("UTC"));
    int offset =
        ZoneNames.offsetSeconds(
            unit.isEmpty() && prefix >= 0 ? name.substring(prefix) : unit, false);
    // "CET" often means the zone with its summer time, so only UTC and offsets count.
    boolean exact = NUMBERED.matcher(unit.isEmpty() ? name : unit).matches() || offset == 0;
    if (exact && offset != ClockTime.NO_OFFSET && offset != ZoneNames.AMBIGUOUS) {
      return ZoneOffset.ofTotalSeconds(offset);
    }
    boolean utc = heading.key().endsWith("utc") || heading.key().startsWith("utc");
    return utc && !NUMBERED.matcher(heading.key()).matches() ? ZoneOffset.UTC : null;
  }
}
