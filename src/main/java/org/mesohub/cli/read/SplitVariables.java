package org.mesohub.cli.read;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;

/** Finds the variables of a result that have values in several columns, one for each unit. */
final class SplitVariables {
  /** By the column without its unit, the units that a unit system would convert. */
  private final Map<Column, List<String>> units = new LinkedHashMap<>();

  /** The columns that have had a value; later batches are not searched for them. */
  private final Set<Column> seen = new HashSet<>();

  void add(ObservationBatch batch) {
    for (ColumnVector cells : batch.columns()) {
      Column column = cells.column();
      if (!seen.contains(column) && IntStream.range(0, batch.rows()).anyMatch(cells::isPresent)) {
        seen.add(column);
        if (isConvertible(column)) {
          units.computeIfAbsent(column.withUnit(""), first -> new ArrayList<>()).add(column.unit());
        }
      }
    }
  }

  private static boolean isConvertible(Column column) {
    return VariableDictionary.variable(column.variable())
        .filter(variable -> Units.convertible(column.unit(), variable.unit()))
        .isPresent();
  }

  Optional<String> hint() {
    String split =
        units.entrySet().stream()
            .filter(one -> one.getValue().size() > 1)
            .map(one -> "%s (%s)".formatted(Wording.name(one.getKey()), symbols(one.getValue())))
            .collect(Collectors.joining("; "));
    return split.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "a column for each unit: " + split + "; --units metric or --units english joins them");
  }

  private static String symbols(List<String> codes) {
    return codes.stream().map(Wording::symbol).collect(Collectors.joining(", "));
  }
}
