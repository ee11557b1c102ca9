package org.mesohub.analysis;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.station.Change;
import org.mesohub.station.Join;

/** Finds the renames of one request that join two stations, and the periods of their rows. */
final class RenamePlan {
  private final Consumer<String> warnings;
  private final long nowMicros = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());

  /** The periods of rows by the new ids of earlier renames in the request. */
  private final Map<StationKey, TimeRange> renamed = new HashMap<>();

  /** The current ids that earlier renames in the request have given up. */
  private final Set<StationKey> former = new HashSet<>();

  RenamePlan(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  /**
   * A rename onto another station's former id stays without a join unless the client has asked for
   * one, and is then refused when it is committed.
   *
   * @param source the station that is renamed; null if the request creates it
   * @param holder the station that the new id names; null for none
   */
  Change.Rename resolve(
      StationKey key,
      Change.Rename asked,
      NodeApi.@Nullable StationInfo source,
      NodeApi.@Nullable StationInfo holder) {
    var id = new StationKey(key.network(), asked.id());
    TimeRange own = renamed.getOrDefault(key, source == null ? Join.NO_ROWS : rows(source));
    TimeRange other =
        renamed.getOrDefault(id, holder == null || holder.key().equals(key) ? null : rows(holder));
    boolean isFormer =
        former.contains(id) || (holder != null && !holder.key().station().equals(asked.id()));
    former.add(key);
    former.remove(id);
    if (other == null || (isFormer && asked.join() == null)) {
      renamed.put(id, own);
      return new Change.Rename(
          asked.id(), asked.join() != null ? new Join(own, Join.NO_ROWS) : null);
    }
    renamed.put(id, own.span(other));
    warnings.accept(
        "station %s exists, and becomes one station with %s"
            .formatted(holder == null ? id : holder.key(), key));
    TimeRange both = own.intersect(other);
    if (!both.isEmpty()) {
      warnings.accept(
          "both have rows from %s to %s: of two values for one time the later put counts unless it is flagged as bad, and totals follow one rain counter at a time"
              .formatted(time(both.fromMicros()), time(both.toMicros() - 1)));
    }
    return new Change.Rename(asked.id(), new Join(own, other));
  }

  /** A wrong clock must not extend a period of record into the future. */
  private TimeRange rows(NodeApi.StationInfo station) {
    return station.rows() == 0
        ? Join.NO_ROWS
        : new TimeRange(station.firstMicros(), Math.min(station.lastMicros(), nowMicros) + 1);
  }

  private static Instant time(long micros) {
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
  }
}
