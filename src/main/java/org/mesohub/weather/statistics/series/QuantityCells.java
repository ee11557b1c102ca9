package org.mesohub.weather.statistics.series;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.VariableNames;

/** The columns of a batch that differ only in unit and kind. */
final class QuantityCells {
  private final List<Column> header;
  private final Column first;
  private final List<Integer> positions = new ArrayList<>();
  private final Map<String, Channels> channels = new HashMap<>();
  private final Map<String, ColumnVector.Decimals> converted = new HashMap<>();
  private ObservationBatch batch =
      new ObservationBatch(0, List.of(), new int[0], new long[0], List.of());

  private QuantityCells(List<Column> header, Column first) {
    this.header = header;
    this.first = first;
  }

  /** The wanted quantities of a header, in a fixed order. */
  static List<QuantityCells> of(List<Column> header, Predicate<Column> wanted) {
    return of(header, List.of(), wanted);
  }

  /**
   * @param implied further quantities, which have no values unless the header has them too
   */
  static List<QuantityCells> of(
      List<Column> header, List<Column> implied, Predicate<Column> wanted) {
    var byName = new TreeMap<String, List<QuantityCells>>();
    for (int position = 0; position < header.size() + implied.size(); position++) {
      boolean stored = position < header.size();
      Column column = stored ? header.get(position) : implied.get(position - header.size());
      if (column.kind() == ValueKind.TEXT || !wanted.test(column)) {
        continue;
      }
      List<QuantityCells> named =
          byName.computeIfAbsent(VariableNames.of(column), absent -> new ArrayList<>());
      QuantityCells cells =
          named.stream()
              .filter(one -> Units.convertible(one.column().unit(), column.unit()))
              .findFirst()
              .orElse(null);
      if (cells == null) {
        cells = new QuantityCells(header, column);
        named.add(cells);
      }
      if (stored) {
        cells.positions.add(position);
      }
    }
    return byName.values().stream().flatMap(List::stream).toList();
  }

  /** Its first column. */
  Column column() {
    return first;
  }

  void read(ObservationBatch next) {
    batch = next;
    converted.clear();
  }

  int rows() {
    return batch.rows();
  }

  long[] times() {
    return batch.timeMicros();
  }

  /** The unit of the first value in some rows; null if they have none. */
  @Nullable String unitOfFirst(int from, int to) {
    String unit = null;
    int end = to;
    for (int position : positions) {
      byte[] states = batch.columns().get(position).states();
      for (int row = from; row < end; row++) {
        if (states[row] >= 0) {
          end = row;
          unit = header.get(position).unit();
        }
      }
    }
    return unit;
  }

  /** Whether some rows have a value that is not stored in a unit. */
  boolean hasOtherUnit(String unit, int from, int to) {
    return positions.stream()
        .filter(position -> !header.get(position).unit().equals(unit))
        .anyMatch(at -> IntStream.range(from, to).anyMatch(batch.columns().get(at)::isPresent));
  }

  /** The cells in a unit; those stored in it keep their digits. */
  ColumnVector.Decimals in(String unit) {
    return converted.computeIfAbsent(unit, this::convert);
  }

  private ColumnVector.Decimals convert(String unit) {
    Column like = column();
    var target = like.withUnit(unit).withKind(ValueKind.DECIMAL);
    Channels channel =
        channels.computeIfAbsent(unit, absent -> new Channels(header, List.of(target)));
    return (ColumnVector.Decimals) channel.apply(batch).columns().get(0);
  }

  /** NaN for a cell without a value. */
  static double value(ColumnVector.Decimals cells, int row) {
    return Samples.toDouble(cells.unscaled()[row], cells.states()[row]);
  }
}
