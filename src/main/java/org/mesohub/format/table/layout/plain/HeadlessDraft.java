package org.mesohub.format.table.layout.plain;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.mapping.ColumnTable;

/** The questions and the mapping that are offered for a table without a heading. */
final class HeadlessDraft {
  private static final int COLUMNS_MAX = 60;
  private static final String QUESTION = "the table has no heading";

  private HeadlessDraft() {}

  static FormatException refusal(MappingDraft draft) {
    Table table = draft.found.table;
    draft.refuse(QUESTION);
    // Corrections are remembered for later files, and a complete mapping is not.
    draft.setting(ColumnTable.DETECTED);
    var keys = new TableKeys(draft);
    keys.station();
    if (isMixedArray(table)) {
      String filter = "where $1 : " + table.values(0).get(0);
      draft.uses.setting(filter);
      keys.confirm(0, "the rows look like a Campbell mixed array, with its id in $1", filter);
    }
    RowPeriod period = keys.period(keys.time(), -1);
    if (period != RowPeriod.INSTANT) {
      draft.setting("interval : " + period.name().toLowerCase(Locale.ROOT));
    }
    for (int i = 0; i < Math.min(table.width(), COLUMNS_MAX); i++) {
      if (!keys.used.contains(i)) {
        String column = draft.reference(i);
        String example =
            table.values(i).stream().findFirst().orElse("").replaceAll("\\p{Cntrl}", " ");
        draft.ask(
            Question.ofColumn(
                column,
                "%s, with values such as %.30s, has no heading".formatted(column, example),
                "",
                List.of(new Question.Choice("ignore : " + column, "leave it out"))));
        draft.undecided(
            "The variable and unit of %.30s, as in air_temperature[Cel]; or remove the line."
                .formatted(example),
            "?[?] = " + column);
      }
    }
    return draft.refusal();
  }

  /** Whether rows begin with the id of an array, the year, the day of the year and the time. */
  static boolean isMixedArray(Table table) {
    List<String> patterns =
        List.of("[0-9]{1,3}", "(19|20)[0-9]{2}", "[0-3]?[0-9]{1,2}", "[0-9]{1,4}");
    return !table.hasHeading()
        && table.width() > patterns.size()
        && !table.rows().isEmpty()
        && IntStream.range(0, patterns.size())
            .allMatch(i -> table.rows().get(0).cell(i).matches(patterns.get(i)))
        && !(table.isMostly(2, cell -> cell.matches("0?[1-9]|1[0-2]"))
            && table.isMostly(3, cell -> cell.matches("0?[1-9]|[12][0-9]|3[01]")));
  }
}
