package org.mesohub.api.settings;

import java.util.List;
import org.mesohub.format.SensorRecord;
import org.mesohub.observation.Column;
import org.mesohub.proto.internal.v1.StoredSensors;

/** Removes the changes that neither a reader nor a stored value depends on. */
final class SupersededChanges {
  /** Later changes after which an earlier one goes, even if a revert could bring it back. */
  private static final int REVERTIBLE_MAX = 20;

  private SupersededChanges() {}

  static StoredSensors without(StoredSensors table) {
    StoredSensors.Builder next = table.toBuilder().clearEntries();
    List<StoredSensors.Entry> all = table.getEntriesList();
    for (int i = 0; i < all.size(); i++) {
      StoredSensors.Entry entry = all.get(i);
      List<StoredSensors.Entry> later =
          all.subList(i + 1, all.size()).stream().filter(one -> covers(one, entry)).toList();
      List<StoredSensors.Sensor> needed =
          entry.getSensorsList().stream().filter(one -> isNeeded(entry, one, later)).toList();
      if (later.isEmpty() || !needed.isEmpty()) {
        next.addEntries(entry.toBuilder().clearSensors().addAllSensors(needed));
      }
    }
    return next.build();
  }

  /** Whether a change is in force for all rows of an earlier one. */
  private static boolean covers(StoredSensors.Entry later, StoredSensors.Entry earlier) {
    return earlier.hasChange()
        && later.hasChange()
        && !later.getChange().getUndone()
        && later.getStationsList().equals(earlier.getStationsList())
        && later.getChange().getFromUs() <= earlier.getChange().getFromUs()
        && later.getChange().getToUs() >= earlier.getChange().getToUs();
  }

  private static boolean isNeeded(
      StoredSensors.Entry entry, StoredSensors.Sensor stored, List<StoredSensors.Entry> later) {
    SensorRecord sensor = SensorCodec.read(stored);
    Column column = sensor.untimed();
    List<StoredSensors.Entry> successors =
        later.stream()
            .filter(one ->
                one.getSensorsList().stream()
                    .anyMatch(other -> sensor.hasHeadingOf(SensorCodec.read(other))))
            .toList();
    boolean isSuperseded =
        successors.size() >= REVERTIBLE_MAX
            || (!isRevertible(entry) && successors.stream().anyMatch(one -> !isRevertible(one)));
    // Stored meanings do not say which table a value with an interval of its own belongs to.
    boolean isKnownWithout =
        (entry.getChange().getIsStoredWithValues()
                && (column == null || column.intervalSeconds() == 0))
            || successors.stream()
                .anyMatch(one ->
                    one.getSensorsList().contains(stored)
                        && one.getChange().getIsStoredWithValues()
                            == entry.getChange().getIsStoredWithValues());
    return !(isSuperseded && isKnownWithout);
  }

  private static boolean isRevertible(StoredSensors.Entry entry) {
    return !entry.getChange().getPutId().isEmpty();
  }
}
