package org.mesohub.input.ingest.aside;

import java.util.Comparator;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.CellState;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Approval;
import org.mesohub.proto.v1.AsideResponse;
import org.mesohub.storage.segment.VersionBatch;

/** Describes some rows that were set aside, within the limits of a response. */
final class AsideListing {
  /** Keeps a response with long texts small. */
  private static final int TEXT_CHARS_MAX = 200;

  private record Key(StationKey station, String source, String approval) {}

  private final AsideResponse.Builder response = AsideResponse.newBuilder();
  private final TreeMap<Key, AsideResponse.Group.Builder> groups =
      new TreeMap<>(
          Comparator.comparing(Key::station)
              .thenComparing(Key::source)
              .thenComparing(Key::approval));

  /**
   * @param station the current id
   * @param approval null if none holds the row back
   */
  void add(
      VersionBatch rows,
      int row,
      StationKey station,
      @Nullable Approval approval,
      long sentMicros) {
    long time = rows.rows().timeMicros()[row];
    var key =
        new Key(station, rows.originAt(row).source(), approval == null ? "" : approval.edit().id());
    response.setRows(response.getRows() + 1);
    response.setFinalRows(response.getFinalRows() + (approval == null ? 0 : 1));
    AsideResponse.Group.Builder group = groups.computeIfAbsent(key, absent -> group(key, time));
    group
        .setFirstUs(Math.min(time, group.getFirstUs()))
        .setLastUs(Math.max(time, group.getLastUs()))
        .setSentUs(Math.max(sentMicros, group.getSentUs()))
        .setRows(group.getRows() + 1);
    if (groups.size() > StationEdits.Aside.GROUPS_MAX) {
      groups.pollLastEntry();
    }

    for (ColumnVector cells : rows.rows().columns()) {
      if (response.getValuesCount() < StationEdits.Aside.VALUES_MAX
          && cells.states()[row] != CellState.ABSENT
          && !cells.column().equals(Day.TABLE_DATE)) {
        response
            .addValuesBuilder()
            .setNetwork(station.network())
            .setStation(station.station())
            .setSource(key.source)
            .setTimeUs(time)
            .setColumn(VariableDictionary.label(cells.column()))
            .setValue(cells.isPresent(row) ? text(cells, row) : "");
      }
    }
  }

  private static AsideResponse.Group.Builder group(Key key, long time) {
    return AsideResponse.Group.newBuilder()
        .setNetwork(key.station.network())
        .setStation(key.station.station())
        .setSource(key.source)
        .setApproval(key.approval)
        .setFirstUs(time)
        .setLastUs(time);
  }

  private static String text(ColumnVector cells, int row) {
    return switch (cells) {
      case ColumnVector.Decimals numbers ->
          new Decimal(numbers.unscaled()[row], CellState.scale(numbers.states()[row])).toString();
      case ColumnVector.Floats numbers -> Float.toString(numbers.values()[row]);
      case ColumnVector.Texts texts ->
          ("%." + TEXT_CHARS_MAX + "s").formatted(texts.dictionary()[texts.codes()[row]]);
    };
  }

  void addCommit(long commit) {
    if (commit != 0) {
      response.addCommits(commit);
    }
  }

  AsideResponse build() {
    groups.values().forEach(response::addGroups);
    return response.build();
  }
}
