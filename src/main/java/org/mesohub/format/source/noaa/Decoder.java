package org.mesohub.format.source.noaa;

import java.util.List;
import java.util.function.BiConsumer;
import org.mesohub.format.table.TableRow;
import org.mesohub.observation.Column;

/**
 * Turns the cells of one column of an archive into values.
 *
 * @param columns what the cells hold, the main value first
 * @param hasPeriods whether each cell states its own period, which replaces the column's interval
 */
public record Decoder(
    List<Column> columns, boolean hasPeriods, BiConsumer<TableRow, ReportWriter> reader) {

  static Decoder of(Column column, BiConsumer<TableRow, ReportWriter> reader) {
    return new Decoder(List.of(column), false, reader);
  }
}
