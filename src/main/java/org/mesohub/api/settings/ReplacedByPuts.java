package org.mesohub.api.settings;

import java.util.List;
import java.util.function.Predicate;
import org.mesohub.format.SensorRecords.TableKey;
import org.mesohub.proto.internal.v1.StoredSensors;
import org.mesohub.proto.v1.RememberedAnswer;

/** Keeps the answers and records that puts have replaced, so that a revert undoes that too. */
final class ReplacedByPuts {
  private static final int KEPT_MAX = 4;

  private ReplacedByPuts() {}

  /** A replacement without a put cannot be reverted, and so makes the earlier ones final. */
  static void add(StoredSensors.Builder table, StoredSensors.Replaced.Builder replaced) {
    if (replaced.getPutId().isEmpty()) {
      table.clearReplaced();
    } else if (table.addReplaced(replaced).getReplacedCount() > KEPT_MAX) {
      table.removeReplaced(0);
    }
  }

  static StoredSensors.Replaced.Builder answer(RememberedAnswer old) {
    return StoredSensors.Replaced.newBuilder()
        .addAllLines(old.getLinesList())
        .putAllZones(old.getZonesMap())
        .addAllConfirmed(old.getConfirmedList());
  }

  /** The register without what its latest puts have changed, as far as those are reverted. */
  static RememberedAnswer undone(RecordedTable table, Predicate<String> isReverted) {
    RememberedAnswer.Builder answer = table.answer().toBuilder();
    StoredSensors stored = table.stored();
    for (int last = stored.getReplacedCount() - 1;
        last >= 0 && isReverted.test(stored.getReplaced(last).getPutId());
        last--) {
      StoredSensors.Replaced replaced = stored.getReplaced(last);
      List<StoredSensors.Replaced> earlier = stored.getReplacedList().subList(0, last);
      if (replaced.hasRecords()) {
        stored =
            restored(
                new RecordedTable(table.answer(), stored, table.current()), replaced.getRecords());
      } else {
        answer
            .clearLines()
            .addAllLines(replaced.getLinesList())
            .clearZones()
            .putAllZones(replaced.getZonesMap())
            .clearConfirmed()
            .addAllConfirmed(replaced.getConfirmedList());
      }
      stored = stored.toBuilder().clearReplaced().addAllReplaced(earlier).build();
    }
    return answer.setRecords(stored.toByteString()).build();
  }

  private static StoredSensors restored(RecordedTable table, StoredSensors.Entry records) {
    List<String> stations = records.getStationsList().stream().map(table.current()).toList();
    var key =
        new TableKey(
            table.answer().getNetwork(),
            stations,
            table.answer().getHeadingsList(),
            table.stored().getProfile());
    var put =
        new TableRecording.Put(
            key,
            "",
            "",
            stations,
            List.of(),
            false,
            records.getSensorsList().stream().map(SensorCodec::read).toList(),
            records.getSettingsMap(),
            false,
            true,
            true,
            column -> true);
    return new TableRecording(table, put).run();
  }
}
