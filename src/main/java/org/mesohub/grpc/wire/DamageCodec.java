package org.mesohub.grpc.wire;

import java.util.SortedMap;
import java.util.SortedSet;
import org.mesohub.api.Damage;
import org.mesohub.api.Repairs;
import org.mesohub.observation.Day;
import org.mesohub.proto.v1.DamageReport;
import org.mesohub.proto.v1.DamagedDay;
import org.mesohub.proto.v1.DropReport;
import org.mesohub.proto.v1.DroppedDay;

/** Encodes reports of lost chunks as {@code mesohub.v1} messages. */
public final class DamageCodec {
  /**
   * Most days and objects that a status lists, so that it stays below the 4 MiB that clients
   * accept.
   */
  static final int LISTED_MAX = 1_000;

  private DamageCodec() {}

  public static DamageReport report(Damage damage, int daysMax) {
    SortedMap<Day, Damage.OfDay> days = damage.days();
    SortedSet<String> objects = damage.objects();
    var report =
        DamageReport.newBuilder()
            .setChecked(damage.checked())
            .setMissingChunks(damage.missing())
            .setCorruptChunks(damage.corrupt())
            .setUnreachableChunks(damage.unreachable())
            .setDamagedDays(days.size())
            .setStationPages(damage.count(Damage.Kind.STATION_PAGE))
            .setObjectIndexPages(damage.count(Damage.Kind.OBJECT_INDEX_PAGE))
            .setDamagedObjects(objects.size())
            .addAllObjects(objects.stream().limit(LISTED_MAX).toList());
    days.entrySet().stream()
        .limit(daysMax)
        .forEach(day ->
            report.addDays(
                DamagedDay.newBuilder()
                    .setDay(day.getKey().toString())
                    .addAllNetworks(day.getValue().networks())
                    .setMissingChunks(day.getValue().missing())
                    .setCorruptChunks(day.getValue().corrupt())));
    return report.build();
  }

  public static DropReport report(Repairs.Dropped dropped) {
    var report =
        DropReport.newBuilder()
            .setStationPages(dropped.stationPages())
            .setDroppedObjects(dropped.objectCount())
            .addAllObjects(dropped.objects().stream().limit(LISTED_MAX).toList())
            .setUploads(dropped.uploads());
    for (Repairs.DayLoss day : dropped.days()) {
      report.addDays(
          DroppedDay.newBuilder()
              .setDay(day.day().toString())
              .addAllNetworks(day.networks())
              .setRowsLost(day.rowsLost())
              .setRowsLeft(day.rowsLeft())
              .setCorrected(day.corrected()));
    }
    return report.build();
  }
}
