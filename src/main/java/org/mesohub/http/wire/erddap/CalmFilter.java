package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.RowReader;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.Calms;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;

/**
 * Removes the directions of calms before they are averaged.
 *
 * @param direction position among the columns of a request
 * @param quantity of the direction
 */
record CalmFilter(int direction, Column quantity) {
  static List<CalmFilter> of(TableRequest request) {
    if (request.calls().stream().noneMatch(call -> call.name().equals("orderByMean"))) {
      return List.of();
    }
    var filters = new ArrayList<CalmFilter>();
    for (int i = 0; i < request.columns().size(); i++) {
      Column quantity = request.columns().get(i).quantity();
      if (quantity != null
          && quantity.kind() != ValueKind.TEXT
          && !Calms.speedOf(quantity.variable()).isEmpty()) {
        filters.add(new CalmFilter(i, quantity));
      }
    }
    return filters;
  }

  /** A column that makes the query read the speeds, whether or not the request names them. */
  TableColumn speed() {
    return speed(quantity.intervalSeconds());
  }

  private TableColumn speed(int intervalSeconds) {
    return TableColumns.of(
        new Column(
            Calms.speedOf(quantity.variable()),
            quantity.level(),
            quantity.sensor(),
            intervalSeconds,
            "m/s",
            ValueKind.DECIMAL),
        false);
  }

  /** Reads the speeds of an answer, in the order of {@link Calms#speedsOf}. */
  RowReader speeds(List<Column> answer) {
    return new RowReader(
        Calms.speedsOf(quantity, answer).stream()
            .map(one -> speed(one.intervalSeconds()))
            .distinct()
            .toList(),
        answer);
  }

  /**
   * @param speeds as {@link #speeds} reads them from the batch
   * @param picks the row in the batch of each row
   */
  Rows apply(Rows rows, Rows speeds, IntUnaryOperator picks) {
    var directions = (Cells.Numbers) rows.cells().get(direction);
    byte[] states = directions.states().clone();
    Cells.Numbers[] all = speeds.cells().toArray(Cells.Numbers[]::new);
    for (int row = 0; row < rows.count(); row++) {
      int at = picks.applyAsInt(row);
      for (Cells.Numbers speed : all) {
        if (speed.has(at)) {
          states[row] = speed.unscaled()[at] == 0 ? CellState.MISSING : states[row];
          break;
        }
      }
    }
    var cells = new ArrayList<>(rows.cells());
    cells.set(direction, new Cells.Numbers(states, directions.unscaled()));
    return new Rows(rows.count(), cells, rows.credits());
  }
}
