package org.mesohub.web.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.mesohub.web.table.Grouping.Group;

/** Of each group the row that scores highest, the later of equal ones; rows without score drop. */
final class Best implements Spillable {
  private final Held held;
  private final Grouping grouping;
  private final Score score;
  private final List<Grouping.Key> order;
  private final Map<Group, Integer> places = new HashMap<>();
  private double[] scores = new double[64];

  /** How good a row is; NaN for not at all. */
  interface Score {
    double of(Rows rows, int row);
  }

  /**
   * @param last column that sorts rows of equal groups
   */
  Best(String name, List<TableColumn> columns, List<Grouping.Key> keys, Score score, int last) {
    this.held = new Held(columns, name);
    this.grouping = new Grouping(keys);
    this.score = score;
    this.order = new ArrayList<>(keys);
    order.add(new Grouping.Key(last, null));
  }

  @Override
  public void add(Rows rows) {
    for (int row = 0; row < rows.count(); row++) {
      double own = score.of(rows, row);
      if (Double.isNaN(own)) {
        continue;
      }
      Group group = grouping.of(rows, row);
      Integer place = places.get(group);
      if (place == null) {
        int at = held.add(rows, row);
        places.put(group, at);
        if (at == scores.length) {
          scores = Arrays.copyOf(scores, 2 * at);
        }
        scores[at] = own;
      } else if (own >= scores[place]) {
        held.set(place, rows, row);
        scores[place] = own;
      }
    }
  }

  @Override
  public long cells() {
    return held.cells();
  }

  @Override
  public Rows finish() {
    return RowOrder.sort(held.rowsHeld(), order, false);
  }

  @Override
  public List<Grouping.Key> keys() {
    return order.subList(0, order.size() - 1);
  }
}
