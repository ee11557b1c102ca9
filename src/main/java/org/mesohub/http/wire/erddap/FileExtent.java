package org.mesohub.http.wire.erddap;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.stream.IntStream;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;

/**
 * The times and positions of the rows in a file. An axis that is not among its columns has none.
 */
final class FileExtent {
  private final List<TableColumn> columns;
  private final LongSummaryStatistics micros = new LongSummaryStatistics();
  private final DoubleSummaryStatistics latitudes = new DoubleSummaryStatistics();
  private final DoubleSummaryStatistics longitudes = new DoubleSummaryStatistics();

  FileExtent(List<TableColumn> columns) {
    this.columns = columns;
  }

  FileExtent add(Rows rows) {
    for (int i = 0; i < columns.size(); i++) {
      Cells cells = rows.cells().get(i);
      if (isCoordinate(columns.get(i))) {
        IntStream present = IntStream.range(0, rows.count()).filter(cells::has);
        switch (columns.get(i).name()) {
          case "time" ->
              present.mapToLong(row -> ((Cells.Times) cells).micros()[row]).forEach(micros);
          case "latitude" -> present.mapToDouble(cells::number).forEach(latitudes);
          case "longitude" -> present.mapToDouble(cells::number).forEach(longitudes);
          default -> {}
        }
      }
    }
    return this;
  }

  /** Whether a column is time, latitude, longitude or altitude, and not a count of them. */
  static boolean isCoordinate(TableColumn column) {
    return (column.name().equals("time") || Places.has(column)) && !column.units().equals("count");
  }

  /** The names of the coordinates among some columns. */
  static List<String> coordinates(List<TableColumn> columns) {
    return columns.stream().filter(FileExtent::isCoordinate).map(TableColumn::name).toList();
  }

  /** A dataset with this coverage in place of its own. */
  Dataset of(Dataset dataset) {
    boolean timed = micros.getCount() > 0;
    boolean placed = latitudes.getCount() > 0 && longitudes.getCount() > 0;
    return new Dataset(
        dataset.id(),
        dataset.network(),
        dataset.title(),
        0,
        timed ? micros.getMin() : 0,
        timed ? micros.getMax() : 0,
        placed
            ? List.of(
                longitudes.getMin(), latitudes.getMin(), longitudes.getMax(), latitudes.getMax())
            : List.of(),
        Set.of(),
        dataset.warning(),
        dataset.about(),
        timed);
  }
}
