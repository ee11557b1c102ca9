package org.mesohub.query.question;

import io.vertx.core.Future;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Join;
import org.mesohub.observation.station.Period;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Groups;

/** Finds the renames of one request that join two stations, and the periods of their rows. */
final class RenamePlan {
  private final Consumer<Notice> warnings;
  private final long nowMicros = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());

  /** The periods of rows by the new ids of earlier renames in the request. */
  private final Map<StationKey, TimeRange> renamed = new HashMap<>();

  /** The current ids that earlier renames in the request have given up. */
  private final Set<StationKey> former = new HashSet<>();

  private final List<GaugePair> gauges = new ArrayList<>();

  RenamePlan(Consumer<Notice> warnings) {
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
        Notice.warning(
            "station %s exists, and becomes one station with %s"
                .formatted(holder == null ? id : holder.key(), key)));
    TimeRange both = own.intersect(other);
    if (!both.isEmpty()) {
      warnings.accept(
          ChangeCode.JOIN_OVERLAPS.of(time(both.fromMicros()), time(both.toMicros() - 1)));
    }
    if (source != null && holder != null) {
      if (!both.isEmpty() && hasAmounts(source) && hasAmounts(holder)) {
        boolean endsFirst = own.toMicros() <= other.toMicros();
        gauges.add(
            new GaugePair(endsFirst ? key : holder.key(), endsFirst ? holder.key() : key, both));
      }
      warnOfGroups(source, holder);
      warnOfMove(source, holder);
      warnOfMove(holder, source);
    }
    return new Change.Rename(asked.id(), new Join(own, other));
  }

  /** Refuses the resolved joins whose totals would count rain twice. */
  Future<?> checkGauges(ReadContext context) {
    Future<?> checked = Future.succeededFuture();
    for (GaugePair pair : gauges) {
      checked =
          checked
              .compose(before -> pair.repeatsRain(context))
              .map(repeats -> {
                if (repeats) {
                  throw ApiException.invalid(
                      ChangeCode.JOIN_ADDS_GAUGES.of(
                          pair.earlier(), pair.later(), time(pair.overlap().fromMicros())));
                }
                return pair;
              });
    }
    return checked;
  }

  private static boolean hasAmounts(NodeApi.StationInfo station) {
    return station.variables().contains(PlainNames.PRECIPITATION);
  }

  private void warnOfGroups(NodeApi.StationInfo one, NodeApi.StationInfo other) {
    Map<String, String> its = Groups.attributes(one.history(), nowMicros);
    Map<String, String> theirs = Groups.attributes(other.history(), nowMicros);
    List<String> differing =
        its.entrySet().stream()
            .filter(own ->
                !Groups.fold(theirs.getOrDefault(own.getKey(), own.getValue()))
                    .equals(Groups.fold(own.getValue())))
            .map(Map.Entry::getKey)
            .sorted()
            .toList();
    if (!differing.isEmpty()) {
      warnings.accept(
          Notice.warning(
              "the stations differ in %s, and only one value can hold; the tokens and deliveries of that group get the rows of both"
                  .formatted(String.join(", ", differing))));
    }
  }

  private void warnOfMove(NodeApi.StationInfo moved, NodeApi.StationInfo other) {
    if (moved.history().hasMoved()
        && !other.places().isEmpty()
        && other.history().periods().stream().noneMatch(Period::hasPosition)) {
      warnings.accept(ChangeCode.JOIN_ASSUMES_MOVE.of(other.key(), moved.key()));
    }
  }

  /** A wrong clock must not extend a period of record into the future. */
  private TimeRange rows(NodeApi.StationInfo station) {
    return station.rows() == 0
        ? Join.NO_ROWS
        : new TimeRange(station.firstMicros(), Math.min(station.lastMicros(), nowMicros) + 1);
  }

  private static Argument time(long micros) {
    return new Argument.Time(micros, Instant.EPOCH.plus(micros, ChronoUnit.MICROS).toString());
  }
}
