package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Bisection;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.segment.Batches;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionBatch;

/**
 * One input of a {@link VersionMerge}: buffers versions until all of their key have arrived. In the
 * order of stations, a station is the key. Renaming reorders rows, so all stations from the lowest
 * id of a renamed one to its highest count as one key of each day.
 */
final class VersionInput {
  private final AnswerMerge.Order order;

  /** Disjoint ranges of stations, from the first to the last. */
  private final NavigableMap<StationKey, StationKey> spans;

  /** Versions of one key from earlier batches; they precede {@link #batch}. */
  private final List<VersionBatch> carried = new ArrayList<>();

  private VersionBatch batch =
      new VersionBatch(
          new ObservationBatch(0, List.of(), new int[0], new long[0], List.of()),
          List.of(),
          new int[0]);
  private int at;
  private boolean ended;

  VersionInput(AnswerMerge.Order order, NavigableMap<StationKey, StationKey> spans) {
    this.order = order;
    this.spans = spans;
  }

  /** The first station of the span that contains one; null for none. */
  private @Nullable StationKey spanOf(StationKey station) {
    Map.Entry<StationKey, StationKey> span = spans.floorEntry(station);
    return span == null || span.getValue().compareTo(station) < 0 ? null : span.getKey();
  }

  /** Whether no buffered key is known to be complete, and more may come. */
  boolean wantsMore() {
    return !ended && (isEmpty() || first().equals(key(batch, rows() - 1)));
  }

  boolean isEmpty() {
    return at == rows();
  }

  void give(VersionBatch next) {
    if (!isEmpty()) {
      carried.add(slice(rows()));
    }
    batch = next;
    at = 0;
  }

  void end() {
    ended = true;
  }

  /** The last complete key among the next rows. The input is not empty and wants no more. */
  RowKey limit(int rowsMax) {
    int complete = ended ? rows() : search(key(batch, rows() - 1), false);
    return complete == at ? first() : key(batch, Math.min(complete, at + rowsMax) - 1);
  }

  /** Removes and returns all versions up to a key, included. */
  List<VersionBatch> take(RowKey last) {
    if (isEmpty() || first().compareTo(last) > 0) {
      return List.of();
    }
    var taken = new ArrayList<>(carried);
    carried.clear();
    int end = search(last, true);
    if (end > at) {
      taken.add(slice(end));
    }
    at = end;
    return taken;
  }

  private VersionBatch slice(int end) {
    VersionBatch some = Batches.slice(batch, at, end);
    return new VersionBatch(Batches.withOwnStations(some.rows()), some.origins(), some.origin());
  }

  /** The position of the first row of a key, or the one after its last. */
  private int search(RowKey wanted, boolean after) {
    int orderMin = after ? 1 : 0;
    return Bisection.first(at, rows(), row -> key(batch, row).compareTo(wanted) >= orderMin);
  }

  private int rows() {
    return batch.rows().rows();
  }

  private RowKey first() {
    return carried.isEmpty() ? key(batch, at) : key(carried.get(0), 0);
  }

  private RowKey key(VersionBatch of, int row) {
    StationKey station = of.rows().stationAt(row);
    long time = order == AnswerMerge.Order.KEYS ? of.rows().timeMicros()[row] : 0;
    StationKey span = spanOf(station);
    return span == null ? new RowKey(station, time) : new RowKey(span, Day.of(time).startMicros());
  }
}
