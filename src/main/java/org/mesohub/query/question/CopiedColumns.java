package org.mesohub.query.question;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.mesohub.format.FormatReaders;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;

/**
 * Finds a logger's columns that are stored both under an everyday name, such as {@code T2m}, and as
 * its variable. The name suggests the variable, and equal values identify the sensor.
 */
final class CopiedColumns {
  private CopiedColumns() {}

  static boolean mayBeAmong(List<Column> columns) {
    return columns.stream().anyMatch(own -> !candidates(own, columns).isEmpty());
  }

  private static List<Column> candidates(Column own, List<Column> columns) {
    return FormatReaders.copiedAs(own).stream()
        .flatMap(variable ->
            columns.stream()
                .filter(other ->
                    other.variable().equals(variable)
                        && other.intervalSeconds() == own.intervalSeconds()))
        .toList();
  }

  /** Each column of a pair by the other. */
  static Map<Column, Column> in(ObservationBatch rows) {
    List<Column> columns = rows.columns().stream().map(ColumnVector::column).toList();
    var copies = new LinkedHashMap<Column, Column>();
    for (ColumnVector own : rows.columns()) {
      List<Column> equal =
          candidates(own.column(), columns).stream()
              .filter(other -> agree(own, rows.columns().get(columns.indexOf(other)), rows.rows()))
              .toList();
      if (equal.size() == 1) {
        copies.put(own.column(), equal.get(0));
        copies.put(equal.get(0), own.column());
      }
    }
    return copies;
  }

  private static boolean agree(ColumnVector one, ColumnVector other, int rows) {
    int[] shared =
        IntStream.range(0, rows).filter(one::isPresent).filter(other::isPresent).toArray();
    return shared.length > 0
        && one instanceof ColumnVector.Decimals a
        && other instanceof ColumnVector.Decimals b
        && IntStream.of(shared)
            .allMatch(row ->
                a.unscaled()[row] == b.unscaled()[row] && a.states()[row] == b.states()[row]);
  }

  /** A rule with the same effect for another column. It names the sensor if there are several. */
  static Change.Rule ruleFor(Column copy, Change.Rule rule, List<Column> stored) {
    boolean isAlone =
        stored.stream()
            .filter(one -> one.variable().equals(copy.variable()))
            .allMatch(Target.ofInstrument(copy)::covers);
    String name =
        new Target(
                copy.variable(),
                isAlone ? null : copy.level(),
                isAlone ? Target.ANY : copy.sensor(),
                Target.of(rule).intervalSeconds())
            .toString();
    return rule.of(name);
  }
}
