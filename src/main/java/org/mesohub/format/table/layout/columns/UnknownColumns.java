package org.mesohub.format.table.layout.columns;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.format.Question;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.PutCode;

/** Asks what the numbers of a table are if none of its headings names a measurement. */
public final class UnknownColumns {
  private static final int QUESTIONS_MAX = 20;
  private static final Set<String> OF_STATION =
      Set.of("latitude", "longitude", "surface_altitude", "battery_voltage");

  private UnknownColumns() {}

  /**
   * @param stored the table's value columns by position
   */
  public static void ask(
      Table table, Map<Integer, Column> stored, ColumnUses uses, Proposals proposals) {
    if (proposals.questions().stream().anyMatch(one -> one.proposal().contains("["))) {
      return; // a variable is proposed
    }
    List<String> asked = proposals.questions().stream().map(Question::column).toList();

    stored.entrySet().stream()
        .filter(
            one -> one.getValue().unit().isEmpty() && !asked.contains(uses.reference(one.getKey())))
        .filter(one -> CellKinds.content(table.values(one.getKey())) == CellKinds.Content.NUMBERS)
        .limit(QUESTIONS_MAX)
        .forEach(one -> proposals.add(question(uses.reference(one.getKey()), one.getValue())));
  }

  /** Warns of such a table if no question does. */
  public static void warn(Table table, Proposals proposals) {
    if (proposals.questions().isEmpty()) {
      table.warn(PutCode.VARIABLES_UNKNOWN.of());
    }
  }

  /** Warns of unknown numbers in a table without a temperature, which is probably among them. */
  public static void warnOfNumbers(Table table, Map<Integer, Column> own) {
    List<String> names =
        own.entrySet().stream()
            .filter(one -> one.getValue().unit().isEmpty())
            .filter(
                one -> CellKinds.content(table.values(one.getKey())) == CellKinds.Content.NUMBERS)
            .limit(QUESTIONS_MAX)
            .map(one -> "'" + table.name(one.getKey()) + "'")
            .toList();
    if (!names.isEmpty()) {
      table.warn(PutCode.NUMBERS_UNKNOWN.of(String.join(", ", names)));
    }
  }

  public static boolean isMeasurement(Column column) {
    return !OF_STATION.contains(column.variable())
        && VariableDictionary.variable(column.variable()).isPresent();
  }

  private static Question question(String reference, Column own) {
    return Question.ofColumn(
        reference,
        PutCode.MEASUREMENT_UNKNOWN.of(reference),
        "",
        List.of(new Question.Choice(Target.line(own, reference), "keep it as it is")));
  }
}
