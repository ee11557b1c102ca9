package org.mesohub.format.table.layout.plain;

import java.util.List;
import java.util.stream.IntStream;
import org.mesohub.format.FormatException;
import org.mesohub.format.Question;
import org.mesohub.format.ReadOption;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.layout.columns.TimeColumns;

/** The mapping that is offered for a table without a heading. */
final class HeadlessDraft {
  private static final int COLUMNS_MAX = 60;
  private static final String QUESTION = "the table has no heading";

  private HeadlessDraft() {}

  static FormatException refusal(Table table) {
    var draft = new MappingDraft(table);
    draft.question(QUESTION);
    draft.setting("header : none");
    String station = table.context().settings().station();
    if (station.isEmpty()) {
      draft.ask(Question.of(ReadOption.STATION, "no column is known to name the station"));
      draft.open(QUESTION, "The id of the station, or: station = $1", "station : ?");
    } else {
      draft.known("station : " + station);
    }
    List<Integer> time = TimeColumns.find(table).indexes();
    int first = 0;
    if (time.isEmpty() && isMixedArray(table)) {
      draft.known("# A Campbell mixed array: id of the array, year, day of the year, time.");
      draft.setting("where $1 : " + table.values(0).get(0));
      time = List.of(1, 2, 3);
      first = 1;
    }
    if (time.isEmpty()) {
      draft.open(QUESTION, "The column of the time, or several: $1 + $2", "time = ?");
    } else {
      draft.role("time", time.stream().mapToInt(Integer::intValue).toArray());
    }
    if (first > 0) {
      draft.setting("timeFormat : yyyy D HHmm");
    }
    if (table.context().settings().zone() == null) {
      draft.ask(Question.of(ReadOption.ZONE, "the time zone is not known"));
      draft.open(QUESTION, "The time zone: UTC, -07:00, America/Denver.", "zone : ?");
    } else {
      draft.known("zone : " + table.context().settings().zone());
    }
    for (int i = first; i < Math.min(table.width(), COLUMNS_MAX); i++) {
      if (!time.contains(i)) {
        String example =
            table.values(i).stream().findFirst().orElse("").replaceAll("\\p{Cntrl}", " ");
        draft.open(
            QUESTION,
            "The variable and unit of %.30s, as in air_temperature[Cel]; or remove the line."
                .formatted(example),
            "?[?] = " + draft.reference(i));
      }
    }
    return draft.refusal();
  }

  private static boolean isMixedArray(Table table) {
    List<String> patterns =
        List.of("[0-9]{1,3}", "(19|20)[0-9]{2}", "[0-3]?[0-9]{1,2}", "[0-9]{1,4}");
    return table.width() > patterns.size()
        && !table.rows().isEmpty()
        && IntStream.range(0, patterns.size())
            .allMatch(i -> table.rows().get(0).cell(i).matches(patterns.get(i)));
  }
}
