package org.mesohub.format.table;

import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.TableSensors;
import org.mesohub.observation.StationSelector;

/** Collects the stations of all rows of a table, so that its records hold for each of them. */
final class TableStations {
  private final TableContext context;
  private final Set<String> ids = new LinkedHashSet<>();

  /** By their indexes in the current batch. */
  private final BitSet seen = new BitSet();

  private int generation = -1;

  TableStations(TableContext context) {
    this.context = context;
  }

  /** Takes the station of a row, with its index in the current batch. */
  void add(int index, Supplier<StationSelector> station) {
    SensorRecords.TableKey table = context.recordedAs;
    if (table == null || ids.size() == TableSensors.STATIONS_MAX) {
      return;
    }
    if (generation != context.filler.stations.generation()) {
      generation = context.filler.stations.generation();
      seen.clear();
    }
    if (!seen.get(index)) {
      seen.set(index);
      StationSelector named = station.get();
      if (named.network().equals(table.network())) {
        ids.add(named.station());
      }
    }
  }

  void finish() {
    if (context.recordedAs != null) {
      context.sink().stations(context.recordedAs, ids);
    }
  }
}
