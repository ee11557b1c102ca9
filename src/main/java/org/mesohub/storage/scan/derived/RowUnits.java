package org.mesohub.storage.scan.derived;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;

/**
 * The unit in which each row has a derived variable: that of its observed value, else of its first
 * input of that kind, else the dictionary's. It does not depend on the rows of other stations.
 */
final class RowUnits {
  private final Column plain;

  /** The positions of the columns that may decide, in their order. */
  private final int[] positions;

  private final List<Column> header;

  RowUnits(Derived derived, List<Column> header) {
    this.plain = derived.column();
    this.header = header;
    this.positions =
        Stream.concat(Stream.of(plain.variable()), derived.inputVariables().stream())
            .flatMapToInt(variable ->
                IntStream.range(0, header.size())
                    .filter(at -> header.get(at).variable().equals(variable)))
            .filter(at -> plain.kind() != ValueKind.TEXT)
            .filter(at -> Units.convertible(header.get(at).unit(), plain.unit()))
            .toArray();
  }

  /** The variable in each unit that a row may have. */
  List<Column> columns() {
    return Stream.concat(IntStream.of(positions).mapToObj(header::get), Stream.of(plain))
        .map(column -> plain.withUnit(column.unit()))
        .distinct()
        .toList();
  }

  /** By row, whether it has a unit. */
  boolean[] rowsIn(String unit, ObservationBatch batch) {
    var has = new boolean[batch.rows()];
    Arrays.fill(has, plain.unit().equals(unit));
    for (int i = positions.length - 1; i >= 0; i--) {
      byte[] states = batch.columns().get(positions[i]).states();
      boolean isInUnit = header.get(positions[i]).unit().equals(unit);
      for (int row = 0; row < has.length; row++) {
        has[row] = states[row] >= 0 ? isInUnit : has[row];
      }
    }
    return has;
  }
}
