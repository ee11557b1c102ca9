package org.mesohub.format.table;

import org.mesohub.observation.Day;
import org.mesohub.observation.Timestamps;

/** Writes the date of a daily or monthly summary, by which statistics keep it in any zone. */
public record SummaryDate(TimeField time) implements FieldReader {
  @Override
  public void read(TableRow row, CellWriter out) {
    // A long table's rows are written after the next time has been read.
    if (time.read(row) != Timestamps.INVALID) {
      int values = out.values;
      Day date = Day.of(time.parsed.shownMicros);
      out.text(out.slot(Day.TABLE_DATE), Day.TABLE_DATE.variable(), date.toString());
      out.values = values;
    }
  }
}
