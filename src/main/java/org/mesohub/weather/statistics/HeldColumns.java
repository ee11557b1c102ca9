package org.mesohub.weather.statistics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.weather.statistics.precipitation.Reports;

/** Decides which of the columns that are sent only when they change keep their values. */
public final class HeldColumns {
  private HeldColumns() {}

  public static Map<StationKey, Set<Column>> among(Map<StationKey, Set<Column>> recorded) {
    var held = new HashMap<StationKey, Set<Column>>();
    recorded.forEach((station, columns) ->
        held.put(
            station, columns.stream().filter(HeldColumns::canHold).collect(Collectors.toSet())));
    return held;
  }

  /** An amount that held would be counted again. */
  private static boolean canHold(Column column) {
    String id = column.variable();
    return column.intervalSeconds() == 0
        && (!Subject.isAmount(id) || Reports.hasCounter(List.of(id)));
  }
}
