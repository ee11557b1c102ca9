package org.mesohub.manual;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The parts of a generated page. */
final class Markdown {
  private Markdown() {}

  /**
   * @param headings separated by commas
   */
  static String table(String headings, Stream<List<String>> rows) {
    List<String> head = List.of(headings.split(", "));
    String rule = "|---".repeat(head.size()) + "|\n";
    return row(head) + rule + rows.map(Markdown::row).collect(joining());
  }

  private static String row(List<String> cells) {
    return cells.stream()
        .map(cell -> cell.replace("|", "\\|"))
        .collect(joining(" | ", "| ", " |\n"));
  }

  static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }

  static String codes(Collection<String> texts) {
    return texts.stream().map(Markdown::code).collect(joining(", "));
  }

  /** Turns each path of a page of the manual into a link. */
  static String linked(String text) {
    return text.replaceAll("docs/(\\w+/[\\w-]+\\.md)", "[$1](../$1)");
  }
}
