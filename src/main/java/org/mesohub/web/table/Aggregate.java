package org.mesohub.web.table;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.web.table.Grouping.Group;

/**
 * One row for each group: of other columns the mean, the sum or the number of values. Means of
 * directions are those of vectors. Texts stay where they are the same in the whole group.
 */
public final class Aggregate implements Spillable {
  /** What is computed. */
  public enum Kind {
    MEAN,
    SUM,
    COUNT
  }

  /** Angles that are no directions, beside those that end in {@link #SPREAD}. */
  private static final Set<String> POSITION = Set.of("latitude", "longitude");

  private static final String SPREAD = "_standard_deviation";

  private final Kind kind;
  private final List<TableColumn> columns;
  private final List<Grouping.Key> keys;
  private final boolean[] isKey;
  private final boolean[] isDirection;
  private final Held held;
  private final Grouping grouping;
  private final Map<Group, Integer> places = new HashMap<>();

  /** By row of the result: count, sum and, of directions, the second component, by column. */
  private final List<double[]> sums = new ArrayList<>();

  Aggregate(String name, Kind kind, List<TableColumn> columns, List<Grouping.Key> keys) {
    this.kind = kind;
    this.columns = columns;
    this.keys = keys;
    this.held = new Held(columns, name);
    this.grouping = new Grouping(keys);
    this.isKey = new boolean[columns.size()];
    keys.forEach(key -> isKey[key.index()] = true);
    this.isDirection = new boolean[columns.size()];
    for (int i = 0; i < isDirection.length; i++) {
      isDirection[i] = isDirection(kind, columns.get(i));
    }
  }

  /** Whether a column is averaged as vectors. */
  static boolean isDirection(Kind kind, TableColumn column) {
    Column quantity = column.quantity();
    return kind == Kind.MEAN
        && quantity != null
        && quantity.unit().equals("deg")
        && !POSITION.contains(quantity.variable())
        && !quantity.variable().endsWith(SPREAD);
  }

  @Override
  public void add(Rows rows) {
    for (int row = 0; row < rows.count(); row++) {
      int known = held.rows();
      int place = place(rows, row);
      add(rows, row, place, place < known);
    }
  }

  /** The result row of an input row, which is created if its group is new. */
  private int place(Rows rows, int row) {
    Group group = grouping.of(rows, row);
    Integer known = places.get(group);
    int place = known == null ? held.add(rows, row) : known;
    if (known == null) {
      places.put(group, place);
      sums.add(new double[3 * columns.size()]);
    }
    held.mergeCredits(place, rows, row);
    return place;
  }

  private void add(Rows rows, int row, int place, boolean again) {
    double[] sum = sums.get(place);
    for (int i = 0; i < columns.size(); i++) {
      Cells cells = rows.cells().get(i);
      if (isKey[i]) {
        continue;
      }
      if (columns.get(i).type() == TableColumn.Type.TEXT) {
        if (again && !held.text(place, i).equals(cells.text(row))) {
          held.clear(place, i);
        }
        continue;
      }
      double value = cells.number(row);
      if (Double.isNaN(value)) {
        continue;
      }
      sum[3 * i]++;
      if (isDirection[i]) {
        sum[3 * i + 1] += Math.cos(Math.toRadians(value));
        sum[3 * i + 2] += Math.sin(Math.toRadians(value));
      } else {
        sum[3 * i + 1] += value;
      }
    }
  }

  @Override
  public long cells() {
    return 4 * held.cells(); // with three sums for each
  }

  @Override
  public Rows finish() {
    for (int place = 0; place < held.rows(); place++) {
      for (int i = 0; i < columns.size(); i++) {
        TableColumn.Type type = columns.get(i).type();
        if (type == TableColumn.Type.TEXT) {
          continue;
        }
        double value = isKey[i] ? keyed(held.number(place, i), i) : computed(sums.get(place), i);
        if (type == TableColumn.Type.TIME) {
          held.setMicros(
              place, i, Double.isNaN(value) ? Cells.Times.MISSING : Math.round(value * 1e6));
        } else {
          held.set(place, i, value);
        }
      }
    }
    return RowOrder.sort(held.rowsHeld(), keys, false);
  }

  /** The start of the group, where values are rounded. */
  private double keyed(double value, int column) {
    Grouping.Key key = keys.stream().filter(one -> one.index() == column).findFirst().orElseThrow();

    return key.rounding() == null || Double.isNaN(value)
        ? value
        : key.rounding().floor().applyAsDouble(value);
  }

  private double computed(double[] sum, int i) {
    double count = sum[3 * i];
    if (kind == Kind.COUNT) {
      return count;
    }
    if (count == 0) {
      return Double.NaN;
    }
    if (!isDirection[i]) {
      return kind == Kind.SUM ? sum[3 * i + 1] : sum[3 * i + 1] / count;
    }
    double degrees = Math.toDegrees(Math.atan2(sum[3 * i + 2], sum[3 * i + 1]));
    return degrees < 0 ? degrees + 360 : degrees;
  }

  /** The result is sorted by the keys as they are shown, in which distinct groups may be equal. */
  @Override
  public List<Grouping.Key> keys() {
    return keys.stream()
        .map(key -> new Grouping.Key(key.index(), new Rounding(value -> shown(key, value), 0)))
        .toList();
  }

  private double shown(Grouping.Key key, double value) {
    double start = keyed(value, key.index());
    double shown;
    if (columns.get(key.index()).type() == TableColumn.Type.TIME) {
      shown = Math.round(start * 1e6) / 1e6;
    } else {
      BigDecimal digits = Numbers.rounded(start);
      shown = Decimal.toDouble(digits.unscaledValue().longValue(), digits.scale());
    }
    return key.rounding() == null ? shown : key.rounding().floor().applyAsDouble(shown);
  }

  @Override
  public Combining combining() {
    return kind == Kind.COUNT ? Combining.MERGE : Combining.REPLAY;
  }

  @Override
  public Rows state() {
    var more = new ArrayList<Cells>();
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).type() == TableColumn.Type.TEXT) {
        more.add(held.uncleared(i));
      } else if (!isKey[i]) {
        IntStream.range(3 * i, 3 * i + 3)
            .mapToObj(part -> StateCells.ofDoubles(held.rows(), place -> sums.get(place)[part]))
            .forEach(more::add);
      }
    }
    return RowOrder.sort(held.rowsHeld().with(more), keys(), false);
  }

  @Override
  public void merge(Rows state) {
    var groups = new int[state.count()];
    Arrays.setAll(groups, row -> place(state, row));
    Iterator<Cells> more = state.cells().listIterator(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).type() == TableColumn.Type.TEXT) {
        StateCells.mergeTexts(state.cells().get(i), more.next(), groups, held, i);
      } else if (!isKey[i]) {
        for (int part = 3 * i; part < 3 * i + 3; part++) {
          Cells values = more.next();
          for (int row = 0; row < groups.length; row++) {
            sums.get(groups[row])[part] += StateCells.doubleAt(values, row);
          }
        }
      }
    }
  }
}
