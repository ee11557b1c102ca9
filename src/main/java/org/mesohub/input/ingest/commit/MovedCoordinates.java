package org.mesohub.input.ingest.commit;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.mesohub.api.ApiException;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.PutCode;
import org.mesohub.observation.station.Description.Field;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.observation.station.Renames;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.StoredVersions;
import org.mesohub.storage.segment.PutChanges;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;
import org.mesohub.storage.segment.VersionCursor;
import org.mesohub.storage.store.StoreException;

/**
 * Finds stored rows to which a put gives the coordinates of a recorded move, as a download does
 * that is put back. That may be intended, so it is not refused. Blocks.
 */
final class MovedCoordinates {
  /** The coordinate columns, in the order of {@link Field}. */
  private static final List<Column> COLUMNS =
      List.of(
          Column.decimal("latitude", 0, "deg"),
          Column.decimal("longitude", 0, "deg"),
          Column.decimal("surface_altitude", 0, "m"));

  /** By column, how far a table may round a value. */
  private static final double[] ROUNDING = {0.005, 0.005, 0.5};

  private MovedCoordinates() {}

  /** Reports one warning per affected station, with the index of one of its incoming rows. */
  static void find(
      StoredVersions store, ObservationBatch rows, PutChanges diff, ObjIntConsumer<Notice> warn) {
    VersionBatch changed = diff.changed();
    if (changed == null || store.at().edits().isEmpty()) {
      return;
    }
    Set<RowKey> found;
    try {
      found = overwritten(store, changed.rows(), diff.created());
    } catch (InvalidQueryException | StoreException | ApiException unreadable) {
      return; // station lists that are too large or lost must not stop puts
    }
    var warned = new HashSet<StationKey>();
    for (int row = 0; !found.isEmpty() && row < rows.rows(); row++) {
      if (found.contains(RowKey.of(rows, row)) && warned.add(rows.stationAt(row))) {
        warn.accept(PutCode.COORDINATES_OF_MOVE.of(rows.stationAt(row)), row);
      }
    }
  }

  private static Set<RowKey> overwritten(
      StoredVersions store, ObservationBatch changed, boolean[] created) {
    Renames renames = store.at().edits().ledger().renames();
    int[] candidates =
        IntStream.range(0, changed.rows())
            .filter(row -> !created[row] || renames.renamed().contains(changed.stationAt(row)))
            .toArray();
    if (candidates.length == 0) {
      return Set.of();
    }
    ObservationBatch cells =
        new Channels(changed.columns().stream().map(ColumnVector::column).toList(), COLUMNS)
            .apply(changed);
    var histories = new HashMap<StationKey, RecordHistory>();
    var found = new HashSet<RowKey>();
    // A download has the current id, so its rows count as new if they are stored under a former id.
    var byOtherId = new TreeMap<RowKey, RowKey>();
    for (int row : candidates) {
      RowKey key = RowKey.of(changed, row);
      if (cells.columns().stream().noneMatch(column -> column.isPresent(row))) {
        continue;
      }
      RecordHistory history =
          histories.computeIfAbsent(
              renames.current(key.station(), key.timeMicros()),
              id -> store.engine().history(store.at(), id));
      if (!isOfMove(cells, row, history)) {
        continue;
      }
      if (created[row]) {
        renames
            .idsAt(key.station(), key.timeMicros())
            .forEach(id -> byOtherId.put(new RowKey(id, key.timeMicros()), key));
      } else {
        found.add(key);
      }
    }
    if (!byOtherId.isEmpty()) {
      try (VersionCursor versions = store.of(byOtherId.navigableKeySet())) {
        for (VersionBatch batch = versions.next(); batch != null; batch = versions.next()) {
          for (int row = 0; row < batch.rows().rows(); row++) {
            Optional.ofNullable(byOtherId.get(RowKey.of(batch.rows(), row))).ifPresent(found::add);
          }
        }
      }
    }
    return found;
  }

  private static boolean isOfMove(ObservationBatch cells, int row, RecordHistory history) {
    Period record = history.at(cells.timeMicros()[row]);
    for (int i = 0; i < COLUMNS.size(); i++) {
      var column = (ColumnVector.Decimals) cells.columns().get(i);
      String recorded = record.description().get(Field.values()[i]);
      if (column.isPresent(row)
          && !recorded.isEmpty()
          && Math.abs(
                  Decimal.toDouble(column.unscaled()[row], column.states()[row])
                      - Double.parseDouble(recorded))
              <= ROUNDING[i]) {
        return history.hasMoved() && record.range().fromMicros() > TimeRange.TIME_MIN_MICROS;
      }
    }
    return false;
  }
}
