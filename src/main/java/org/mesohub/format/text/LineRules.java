package org.mesohub.format.text;

import java.util.List;

/**
 * Which lines of a text are skipped, and how those without separators are cut.
 *
 * @param skippedFirst the number of leading lines to skip
 * @param skippedPrefixes the beginnings of other lines to skip
 * @param onlyPrefixes the beginnings of the only lines to read, which may be comments; empty for
 *     all
 * @param widths characters of each field; empty if the lines have separators
 * @param repeats how often a group of fields follows those
 * @param groupWidths characters of each field of that group
 */
public record LineRules(
    int skippedFirst,
    List<String> skippedPrefixes,
    List<String> onlyPrefixes,
    List<Integer> widths,
    int repeats,
    List<Integer> groupWidths) {
  public boolean isEmpty() {
    return skippedFirst == 0
        && skippedPrefixes.isEmpty()
        && onlyPrefixes.isEmpty()
        && widths.isEmpty();
  }
}
