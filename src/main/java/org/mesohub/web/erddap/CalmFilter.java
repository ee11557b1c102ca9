package org.mesohub.web.erddap;

import java.util.ArrayList;
import java.util.List;
import org.mesohub.observation.Calms;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.web.table.Cells;
import org.mesohub.web.table.Rows;
import org.mesohub.web.table.TableColumn;
import org.mesohub.web.table.TableColumns;

/**
 * Removes the directions of calms before they are averaged.
 *
 * @param direction position among the columns of a request
 * @param speed read beside it, whether or not the request names it
 */
record CalmFilter(int direction, TableColumn speed) {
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
        var speed =
            new Column(
                Calms.speedOf(quantity.variable()),
                quantity.level(),
                quantity.sensor(),
                quantity.intervalSeconds(),
                "m/s",
                ValueKind.DECIMAL);
        filters.add(new CalmFilter(i, TableColumns.of(speed, false)));
      }
    }
    return filters;
  }

  Rows apply(Rows rows, int speedPosition) {
    var directions = (Cells.Numbers) rows.cells().get(direction);
    Cells speeds = rows.cells().get(speedPosition);
    byte[] states = directions.states().clone();
    for (int row = 0; row < rows.count(); row++) {
      if (speeds.number(row) == 0) {
        states[row] = CellState.MISSING;
      }
    }
    var cells = new ArrayList<>(rows.cells());
    cells.set(direction, new Cells.Numbers(states, directions.unscaled()));
    return new Rows(rows.count(), cells, rows.credits());
  }
}
