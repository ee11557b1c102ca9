package org.mesohub.format;

import java.util.List;
import java.util.Map;

/**
 * How a table was read, for the records of its headings.
 *
 * @param settings what its rows have shown, as in {@link Recall#settings}
 * @param recalled the records by which it was read
 */
public record TableSensors(
    SensorRecords.TableKey table,
    List<SensorRecord> sensors,
    Map<String, String> settings,
    List<SensorRecord> recalled) {
  /** The most stations that the records of a table list. */
  public static final int STATIONS_MAX = 200;
}
