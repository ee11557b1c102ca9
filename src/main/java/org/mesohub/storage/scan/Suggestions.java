package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.mesohub.observation.Column;
import org.mesohub.observation.Variable;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.storage.scan.filter.CommonNames;
import org.mesohub.storage.scan.filter.ConditionNames;

/** The one matcher of misspelled names: commands, options, keys, stations and variables. */
public final class Suggestions {
  /** Names suggested for an unknown one. */
  private static final int SUGGESTIONS = 3;

  /** Characters of a text that are compared, so that a long one costs nothing. */
  private static final int COMPARED_CHARS = 64;

  private static final Comparator<Candidate> NEAREST_FIRST =
      Comparator.comparingInt(Candidate::rank)
          .thenComparing(candidate -> !candidate.isAbbreviated())
          .thenComparingInt(Candidate::edits)
          .thenComparing(candidate -> !candidate.hasSameLetters());

  /** A name with its measures, which cost too much to compute in each comparison of a sort. */
  private record Candidate(
      String name, int rank, boolean isAbbreviated, int edits, boolean hasSameLetters) {}

  private Suggestions() {}

  /** The notice for an unknown name, with the nearest of the dictionary and of some columns. */
  public static Notice unknownVariable(String name, List<Column> stored) {
    var known = new LinkedHashSet<String>();
    VariableDictionary.mesowest().forEach(c -> known.add(VariableDictionary.label(c)));
    VariableDictionary.variables().stream().map(Variable::id).forEach(known::add);
    stored.stream().map(Column::variable).forEach(known::add);
    return ReadCode.UNKNOWN_VARIABLE.of(name, nearest(name, List.copyOf(known)));
  }

  /**
   * At most three known texts: those that name the variable which a text means, then those that it
   * abbreviates, then those with the fewest edits from it, case aside. Among equals, swapped
   * letters come first.
   */
  public static List<String> nearest(String text, List<String> known) {
    String folded = fold(text);
    var meant = new ArrayList<>(CommonNames.variables(text));
    VariableDictionary.named(text).ifPresent(named -> meant.add(named.variable().id()));
    var best = new ArrayList<Candidate>();
    for (String name : known) {
      int rank = rank(name, meant);
      String lower = name.toLowerCase(Locale.ROOT);
      boolean isAbbreviated = folded.length() >= 4 && lower.startsWith(folded);
      // The lengths bound the edits, so most of many names need no comparison.
      var bound =
          new Candidate(
              name, rank, isAbbreviated, Math.abs(lower.length() - folded.length()), true);
      if (best.size() < SUGGESTIONS || NEAREST_FIRST.compare(bound, best.getLast()) < 0) {
        int edits = editDistance(folded, lower);
        best.add(
            new Candidate(name, rank, isAbbreviated, edits, hasSameLetters(folded, fold(name))));
        best.sort(NEAREST_FIRST);
        best.subList(Math.min(SUGGESTIONS, best.size()), best.size()).clear();
      }
    }
    return best.stream().map(Candidate::name).toList();
  }

  /**
   * As {@link #nearest}, among the names of which a text is a {@link #isMisspelling misspelling}.
   */
  public static List<String> similar(String text, Collection<String> known) {
    return nearest(text, known.stream().filter(name -> isMisspelling(text, name)).toList());
  }

  /**
   * The name with the fewest edits from a text, if those are at most 2, or a third of its length.
   */
  public static Optional<String> closest(String text, Collection<String> known) {
    return closest(text, known, Math.max(2, text.length() / 3));
  }

  /** The first of the names with the fewest edits from a text, if those are within a limit. */
  public static Optional<String> closest(String text, Collection<String> known, int editsMax) {
    String lower = text.toLowerCase(Locale.ROOT);
    ToIntFunction<String> edits = name -> editDistance(lower, name.toLowerCase(Locale.ROOT));
    return known.stream()
        .min(Comparator.comparingInt(edits))
        .filter(name -> edits.applyAsInt(name) <= editsMax);
  }

  private static boolean hasSameLetters(String a, String b) {
    if (a.length() != b.length()) {
      return false;
    }
    char[] first = a.toCharArray();
    char[] second = b.toCharArray();
    Arrays.sort(first);
    Arrays.sort(second);
    return Arrays.equals(first, second);
  }

  private static int rank(String name, List<String> meant) {
    int index =
        meant.isEmpty()
            ? -1
            : ConditionNames.resolve(name)
                .map(named -> meant.indexOf(named.variable().id()))
                .orElse(-1);
    return index < 0 ? meant.size() : index;
  }

  /** Whether a text extends or abbreviates a name, or is one or two edits from it, case aside. */
  public static boolean isMisspelling(String text, String name) {
    String given = fold(text);
    String right = fold(name);
    return given.startsWith(right)
        || (given.length() >= 4 && right.startsWith(given))
        || editDistance(given, right) <= (right.length() < 5 ? 1 : 2);
  }

  private static String fold(String text) {
    return text.substring(0, Math.min(text.length(), COMPARED_CHARS)).toLowerCase(Locale.ROOT);
  }

  /**
   * The optimal string alignment distance: insertions, deletions, substitutions and transpositions
   * of neighbours. Keeps three rows of the matrix.
   */
  static int editDistance(String first, String second) {
    // A common prefix, such as the network in two station names, needs no edits.
    int same = 0;
    while (same < Math.min(first.length(), second.length())
        && first.charAt(same) == second.charAt(same)) {
      same++;
    }
    String a = first.substring(same);
    String b = second.substring(same);
    int[] older = new int[b.length() + 1];
    int[] previous = new int[b.length() + 1];
    int[] row = new int[b.length() + 1];
    Arrays.setAll(row, j -> j);
    for (int i = 1; i <= a.length(); i++) {
      int[] free = older;
      older = previous;
      previous = row;
      row = free;
      row[0] = i;
      for (int j = 1; j <= b.length(); j++) {
        int replace = previous[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(replace, 1 + Math.min(previous[j], row[j - 1]));
        if (i > 1
            && j > 1
            && a.charAt(i - 1) == b.charAt(j - 2)
            && a.charAt(i - 2) == b.charAt(j - 1)) {
          row[j] = Math.min(row[j], older[j - 2] + 1);
        }
      }
    }
    return row[b.length()];
  }
}
