package org.mesohub.query.filter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.Named;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.InvalidQueryException;

/** Resolves variable names in queries, and suggests the nearest known names by edit distance. */
public final class VariableResolver {
  /** Names suggested for an unknown one. */
  private static final int SUGGESTIONS = 3;

  /** Characters of a text that are compared, so that a long one costs nothing. */
  private static final int COMPARED_CHARS = 64;

  /** A variable with its interval, as tables name it: {@code air_temperature_1h}. */
  private static final Pattern WITH_INTERVAL = Pattern.compile("(.+)_([1-9][0-9]{0,5})(s|min|h|d)");

  private static final Map<String, Long> SECONDS =
      Map.of("s", 1L, "min", 60L, "h", 3_600L, "d", 86_400L);

  private VariableResolver() {}

  /** As {@link #inCondition}. Throws as {@link #resolve} for an unknown name. */
  public static Named resolveInCondition(String name) {
    return inCondition(name).orElseGet(() -> resolve(name));
  }

  /**
   * Resolves the name in a condition, which may also be a common name or end in an interval. Empty
   * if it can only be that of a user's own column.
   */
  public static Optional<Named> inCondition(String name) {
    List<String> common = CommonNames.variables(name);
    return VariableDictionary.named(common.isEmpty() ? name : common.get(0))
        .or(() -> withInterval(name));
  }

  /** Resolves a dictionary id that ends in an interval. */
  public static Optional<Named> withInterval(String name) {
    Matcher parts = WITH_INTERVAL.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    long seconds = Long.parseLong(parts.group(2)) * SECONDS.getOrDefault(parts.group(3), 1L);
    return VariableDictionary.named(VariableDictionary.SOURCE_DICTIONARY, parts.group(1))
        .filter(named -> seconds <= Integer.MAX_VALUE)
        .map(
            named -> {
              Variable variable = named.variable();
              return new Named(
                  variable,
                  new Column(variable.id(), "", 0, (int) seconds, variable.unit(), variable.kind()),
                  named.source());
            });
  }

  /** What a name stands for. Throws {@link InvalidQueryException} with the nearest known names. */
  public static Named resolve(String name) {
    return VariableDictionary.named(name)
        .orElseThrow(() -> new InvalidQueryException(unknown(name, List.of())));
  }

  /** The message for an unknown name, with the nearest of the dictionary and of some columns. */
  public static String unknown(String name, List<Column> stored) {
    var known = new LinkedHashSet<String>();
    VariableDictionary.mesowest().forEach(c -> known.add(VariableDictionary.label(c)));
    VariableDictionary.variables().stream().map(Variable::id).forEach(known::add);
    stored.stream().map(Column::variable).forEach(known::add);
    return "unknown variable '%s'; the nearest known names are %s"
        .formatted(name, String.join(", ", nearest(name, List.copyOf(known))));
  }

  /**
   * The known texts that name the variable which a text means, then those that it abbreviates, then
   * those with the fewest edits from it, case aside.
   */
  public static List<String> nearest(String text, List<String> known) {
    String folded = fold(text);
    var meant = new ArrayList<>(CommonNames.variables(text));
    VariableDictionary.named(text).ifPresent(named -> meant.add(named.variable().id()));
    return known.stream()
        .sorted(
            Comparator.<String>comparingInt(k -> rank(k, meant))
                .thenComparing(k -> folded.length() < 4 || !fold(k).startsWith(folded))
                .thenComparingInt(k -> edits(folded, k.toLowerCase(Locale.ROOT))))
        .limit(SUGGESTIONS)
        .toList();
  }

  private static int rank(String name, List<String> meant) {
    int index =
        meant.isEmpty()
            ? -1
            : inCondition(name).map(named -> meant.indexOf(named.variable().id())).orElse(-1);
    return index < 0 ? meant.size() : index;
  }

  /** Whether a text extends or abbreviates a name, or is one or two edits from it, case aside. */
  public static boolean isMisspelling(String text, String name) {
    String given = fold(text);
    String right = fold(name);
    return given.startsWith(right)
        || (given.length() >= 4 && right.startsWith(given))
        || edits(given, right) <= (right.length() < 5 ? 1 : 2);
  }

  private static String fold(String text) {
    return text.substring(0, Math.min(text.length(), COMPARED_CHARS)).toLowerCase(Locale.ROOT);
  }

  /** Levenshtein distance, one row of the matrix at a time. */
  public static int edits(String a, String b) {
    int[] row = IntStream.rangeClosed(0, b.length()).toArray();
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row[0];
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replace = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replace, 1 + Math.min(row[j], row[j - 1]));
      }
    }
    return row[b.length()];
  }
}
