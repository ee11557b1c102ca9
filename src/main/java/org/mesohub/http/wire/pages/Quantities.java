package org.mesohub.http.wire.pages;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Wording;
import org.mesohub.storage.scan.Channels;

/** Columns as people read them: one for each quantity, in the unit that forecasts use. */
final class Quantities {
  static final Column LATITUDE = Column.decimal("latitude", 0, "deg");
  static final Column LONGITUDE = Column.decimal("longitude", 0, "deg");

  static final Set<String> POSITION = Set.of("latitude", "longitude", "surface_altitude");

  private Quantities() {}

  /** The quantities of an answer, positions apart, in its order. */
  static List<Column> of(List<Column> answer, DisplayUnits system) {
    return withPositions(
        answer.stream().filter(column -> !POSITION.contains(column.variable())).toList(), system);
  }

  static List<Column> withPositions(List<Column> answer, DisplayUnits system) {
    var targets = new LinkedHashSet<Column>();
    for (Map.Entry<Column, List<Column>> stored : Channels.byQuantity(answer).entrySet()) {
      Column quantity = stored.getKey();
      boolean isOwn =
          quantity.kind() != ValueKind.TEXT
              && VariableDictionary.variable(quantity.variable()).isEmpty();
      Channels.inUnits(quantity, stored.getValue(), variable -> Wording.unit(variable, system))
          .forEach(column -> targets.add(isOwn ? column.withUnit(system.unit(column)) : column));
    }
    return new ArrayList<>(targets);
  }
}
