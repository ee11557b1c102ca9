package org.mesohub.format.records;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;

/**
 * One station's values at one time, unpacked from a record of a {@link Sender}.
 *
 * @param station empty if the record names none
 * @param time as written; empty if the record has none
 * @param cells by the sender's name
 */
record Reading(String station, String time, Map<String, Cell> cells) {
  /**
   * @param column null if the name is unknown; its unit may be unknown
   */
  record Cell(JsonRecord.Value value, @Nullable Column column) {}

  Reading(String station, String time) {
    this(station, time, new LinkedHashMap<>());
  }

  void put(String name, JsonRecord.Value value, @Nullable Column column) {
    cells.put(name, new Cell(value, column));
  }

  JsonRecord.Value value(String name) {
    return Objects.requireNonNull(cells.get(name)).value();
  }
}
