package org.mesohub.format;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.SenderNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.observation.Column;

/** Where the values of a sender's field are stored if nobody has said what it means. */
public final class FieldNames {
  private FieldNames() {}

  /** The columns that the names of consoles, weewx, rtl_433 and any table give it. */
  public static List<Column> columns(String name) {
    return Stream.of(
            Stream.of("console", "metric-console", SenderNames.WEEWX, SenderNames.RTL_433)
                .flatMap(sender -> SenderNames.column(sender, name).stream()),
            Stream.of(
                ColumnGuess.ofName(name).column(), ColumnGuess.own(name), ConsoleReport.own(name)))
        .flatMap(columns -> columns)
        .distinct()
        .sorted(
            Comparator.comparing(column -> column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT)))
        .toList();
  }

  /** The command that gives a field of a network's senders a meaning. */
  public static String command(String network, String field, String meaning) {
    return "mesohub sensors set --network %s %s"
        .formatted(shellWord(network), shellWord(field + "=" + meaning));
  }

  public static String command(String network, String field, Column column) {
    return command(network, field, meaning(field, column));
  }

  /**
   * Words a question about a field with the commands that answer it.
   *
   * @param proposal lines of a mapping, like each of the choices; empty for none
   */
  public static String asked(
      String network, String field, String reason, String proposal, List<String> choices) {
    List<String> meanings =
        (proposal.isEmpty() ? choices : List.of(proposal))
            .stream().map(lines -> meaning(field, lines)).toList();
    return "%s; it is stored as it is until you run: %s%s"
        .formatted(
            reason,
            command(network, field, meanings.isEmpty() ? "VARIABLE[UNIT]" : meanings.getFirst()),
            meanings.stream()
                .skip(1)
                .map(other -> " or " + shellWord(field + "=" + other))
                .collect(Collectors.joining()));
  }

  private static String meaning(String field, String lines) {
    ColumnMapping answer = ColumnTable.parse(lines);
    return answer.values().values().stream()
            .findFirst()
            .map(column -> meaning(field, column))
            .orElse("ignore")
        + answer.scales().values().stream()
            .map(factor -> " * " + factor.toPlainString())
            .collect(Collectors.joining());
  }

  private static String meaning(String field, Column column) {
    boolean isOwn =
        ColumnText.choice(column.variable()).isEmpty()
            && column.equals(ColumnText.own(field).untimed());
    return isOwn ? "own" : ColumnText.label(column);
  }

  private static String shellWord(String word) {
    return word.matches("[\\w.-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
