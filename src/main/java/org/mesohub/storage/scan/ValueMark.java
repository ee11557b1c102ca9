package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * One entry of a cell of {@link Quality#FAILED_CHECKS}, such as {@code TMPF:range,bad}.
 *
 * @param label of the value's column
 */
public record ValueMark(String label, List<String> words) {
  public static final String RANGE = "range";
  public static final String SOURCE = "source";
  public static final String BAD = "bad";
  public static final String SUSPECT = "suspect";

  /**
   * The value is missing, because an adjustment cannot be applied to it. Also in {@link
   * Quality#ADJUSTED}.
   */
  public static final String UNADJUSTABLE = "unadjustable";

  /**
   * The value is an estimate, by a rule or by the flag of its source. {@link Quality#ADJUSTED} has
   * those of rules too.
   */
  public static final String ESTIMATED = "estimated";

  /** Follows {@link #ESTIMATED} for a rule, where the marks have the values that it replaces. */
  public static final String REPLACED = "replaced";

  /** Starts the word with the removed value, which only the reads of statistics have. */
  public static final String VALUE = "=";

  private static final Set<String> NOT_FAILED = Set.of(SUSPECT, ESTIMATED, REPLACED);

  /**
   * Whether the marks of a result have the removed values that a value over a longer interval may
   * include. No such result shows its marks to a user.
   */
  public static boolean hasValues(Query query) {
    return query.rules().removesBad() && query.quality() != Quality.MARK;
  }

  public static List<ValueMark> parse(String cell) {
    var marks = new ArrayList<ValueMark>();
    for (String mark : cell.split(" ", -1)) {
      int colon = mark.lastIndexOf(':');
      if (colon > 0) {
        List<String> words = List.of(mark.substring(colon + 1).split(",", -1));
        marks.add(new ValueMark(mark.substring(0, colon), words));
      }
    }
    return marks;
  }

  public boolean has(String word) {
    return words.contains(word);
  }

  /** The value that was removed, in the unit of its column; NaN if the mark does not have it. */
  public double value() {
    String last = words.getLast();
    return last.startsWith(VALUE) ? Double.parseDouble(last.substring(VALUE.length())) : Double.NaN;
  }

  /** A value that is only suspect or estimated is marked, but has not failed. */
  public boolean isFailed() {
    return !words.stream().allMatch(word -> NOT_FAILED.contains(word) || word.startsWith(VALUE));
  }

  /** The label in an entry of {@link Quality#ADJUSTED}, which may have no words. */
  public static String labelOf(String entry) {
    return entry.replaceFirst(":(" + UNADJUSTABLE + "|" + ESTIMATED + ")$", "");
  }
}
