package org.mesohub.storage.scan;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;

/**
 * Selects stations by their present attributes, as in {@code county=Story}. A station must have one
 * of the values of each attribute. Case and runs of blanks do not matter.
 *
 * @param texts as they were written
 * @param wanted the values of each attribute, {@link #fold folded}
 */
public record Groups(List<String> texts, Map<String, Set<String>> wanted) {
  /** Selects every station. */
  public static final Groups NONE = new Groups(List.of(), Map.of());

  /** The standard fields that count as attributes. */
  private static final Map<String, Field> FIELDS =
      Map.of("state", Field.STATE, "country", Field.COUNTRY);

  private static final int COUNT_MAX = 1_000;
  private static final int CHARS_MAX = 2_100;
  private static final Pattern BLANKS = Pattern.compile("(?U)\\s+");

  /** Throws {@link InvalidQueryException} unless each text is {@code NAME=VALUE}. */
  public static Groups parse(List<String> texts) {
    if (texts.size() > COUNT_MAX || texts.stream().anyMatch(one -> one.length() > CHARS_MAX)) {
      throw new InvalidQueryException(
          "group: give at most %d, of %d characters each".formatted(COUNT_MAX, CHARS_MAX));
    }
    var wanted = new TreeMap<String, Set<String>>();
    for (String text : texts) {
      List<String> parts = split(text);
      if (parts.size() < 2 || parts.contains("")) {
        throw new InvalidQueryException(
            "group: '" + text + "' is not an attribute with a value; write it as county=Story");
      }
      wanted.computeIfAbsent(parts.get(0), name -> new TreeSet<>()).add(parts.get(1));
    }
    return new Groups(List.copyOf(texts), wanted);
  }

  /** The folded name and value of a group. */
  public static List<String> split(String text) {
    return Stream.of(text.split("=", 2)).map(Groups::fold).toList();
  }

  /** The form in which names and values are compared. */
  public static String fold(String text) {
    String composed = Normalizer.normalize(text, Normalizer.Form.NFC);
    return BLANKS.matcher(composed).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
  }

  /** What groups know of a station at a time: its attributes, state and country, by folded name. */
  public static Map<String, String> attributes(RecordHistory history, long timeMicros) {
    var all = new TreeMap<String, String>();
    new TreeMap<>(history.at(timeMicros).attributes())
        .forEach((name, value) -> all.put(fold(name), value));
    Description listed = history.listedAt(timeMicros);
    FIELDS.forEach((name, field) -> {
      if (!listed.get(field).isEmpty()) {
        all.put(name, listed.get(field));
      }
    });
    return Map.copyOf(all);
  }

  /**
   * For groups that give access. Throws {@link InvalidQueryException} if one is of an attribute
   * that a station list sets without the right to curate.
   */
  public void requireCurated() {
    for (String name : wanted.keySet()) {
      if (FIELDS.containsKey(name) || Period.isOfReading(name)) {
        throw new InvalidQueryException(
            "group: whoever may put a station list can set '%s'; give access by another attribute"
                .formatted(name));
      }
    }
  }

  public boolean isEmpty() {
    return wanted.isEmpty();
  }

  /** Whether they select a station with some {@link #attributes}. */
  public boolean matches(Map<String, String> attributes) {
    return wanted.entrySet().stream()
        .allMatch(one -> one.getValue().contains(fold(attributes.getOrDefault(one.getKey(), ""))));
  }

  @Override
  public String toString() {
    return String.join(", ", texts);
  }
}
