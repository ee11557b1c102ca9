package org.mesohub.input.ingest.station;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.EditCheck;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Description;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Edit;

/** Finds the field of an invalid edit: the first part that has the same fault on its own. */
final class FaultyField {
  private static final Change VALID = new Change.Note("valid");

  private FaultyField() {}

  /** The name of a field of {@code StationEdit} or {@code StationFields}. */
  static String of(Edit edit, String fault) {
    StationKey station = edit.station();
    var parts = new LinkedHashMap<String, Edit>();
    parts.put(
        "network", new Edit(new StationKey(station.network(), "valid"), TimeRange.ALL, VALID, ""));
    parts.put("station", new Edit(station, TimeRange.ALL, VALID, ""));
    parts.put("to_us", new Edit(station, edit.period(), VALID, ""));
    parts.put("reason", new Edit(station, TimeRange.ALL, VALID, edit.reason()));
    if (edit.change() instanceof Change.Describe describe) {
      for (Field field : Field.values()) {
        var alone = Description.from(one -> one == field ? describe.values().get(one) : "");
        var change = new Change.Describe(alone, Set.of(), Map.of(), Map.of(), false);
        String name =
            field == Field.ELEVATION ? "elevation_m" : field.name().toLowerCase(Locale.ROOT);
        parts.put(name, new Edit(station, TimeRange.ALL, change, ""));
      }
    }
    return parts.entrySet().stream()
        .filter(part -> hasFault(part.getValue(), fault))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(edit.change().kind());
  }

  private static boolean hasFault(Edit edit, String fault) {
    try {
      EditCheck.check(edit);
      return false;
    } catch (IllegalArgumentException e) {
      return fault.equals(e.getMessage());
    }
  }
}
