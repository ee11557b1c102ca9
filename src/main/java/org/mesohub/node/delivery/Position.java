package org.mesohub.node.delivery;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.PassCursor;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.DeliverySetting;

/**
 * How far a recipient has its rows or reports. Only {@code cursor} and {@code nextReport} are
 * stored, so a new leader repeats the files of an unfinished day or period. Immutable.
 *
 * @param begun null unless some files of the cursor's next day, or of the next period, were
 *     accepted
 */
record Position(PassCursor cursor, String nextReport, @Nullable Begun begun) {
  /** A delivery keeps its cursor when its selection changes. */
  private static final PassCursor.ChoiceId ANY = new PassCursor.ChoiceId(0, 0);

  /**
   * @param sentUntil by station, the end of the times that were sent
   * @param changes null for reports
   */
  record Begun(Map<StationKey, Long> sentUntil, @Nullable ChangedRows changes) {}

  /** Of a recipient that needs only what follows a commit. */
  static Position after(long commit, String nextReport) {
    return new Position(PassCursor.start(ANY).begin(commit).ended(), nextReport, null);
  }

  static Position of(DeliverySetting stored, long lastCommit) {
    return new Position(
        PassCursor.read(stored.getCursor().toByteArray(), ANY, lastCommit),
        stored.getNextReport(),
        null);
  }

  DeliverySetting.Builder storeIn(DeliverySetting.Builder setting) {
    return setting.setCursor(ByteString.copyFrom(cursor.toBytes())).setNextReport(nextReport);
  }

  long sentUntil(StationKey station) {
    return begun == null ? Long.MIN_VALUE : begun.sentUntil.getOrDefault(station, Long.MIN_VALUE);
  }

  /** A new map. */
  Map<StationKey, Long> sentUntil() {
    return begun == null ? new HashMap<>() : new HashMap<>(begun.sentUntil);
  }
}
