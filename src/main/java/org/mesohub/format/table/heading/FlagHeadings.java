package org.mesohub.format.table.heading;

import java.util.List;
import java.util.Set;

/** Recognizes the heading of quality flags by that of their values: {@code temp_c_qc}. */
public final class FlagHeadings {
  private static final Set<String> WORDS = Set.of("qc", "flag", "flags", "qcflag", "qf", "quality");

  private FlagHeadings() {}

  /** The words of the heading of the values; empty unless the heading is one of flags. */
  public static List<String> flagged(Heading heading) {
    List<String> words = heading.words();
    int from = 0;
    int to = words.size();
    while (to > 0 && WORDS.contains(words.get(to - 1))) {
      to--;
    }
    while (from < to && WORDS.contains(words.get(from))) {
      from++;
    }
    return to - from == words.size() ? List.of() : words.subList(from, to);
  }
}
