package org.mesohub.storage.catalog;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.internal.v1.DayDelta;
import org.mesohub.proto.internal.v1.DeleteRows;
import org.mesohub.proto.internal.v1.PutOutcome;
import org.mesohub.proto.internal.v1.TokenRecord;
import org.mesohub.proto.internal.v1.Tombstone;
import org.mesohub.storage.catalog.Catalogue.Transition;
import org.pcollections.TreePMap;

/** The part of the catalogue's transition function that deletes rows. */
final class RowDeletions {
  private RowDeletions() {}

  static Transition apply(CatalogueState state, DeleteRows command) {
    if (command.hasToken()) {
      Transition stopped = Catalogue.stopOnToken(state, command.getToken(), 0);
      if (stopped != null) {
        return stopped;
      }
    }
    String moved = conflict(state, command);
    if (moved != null) {
      return Catalogue.conflict(state, moved);
    }
    CatalogueState next = state;
    // Another cluster's deletion is stored even without rows: they may still arrive by another
    // route.
    if (command.getDeleted() > 0 || !command.getTombstone().getAuthorCluster().isEmpty()) {
      next = withoutRows(next.committed(), command);
    }
    TokenWindow tokens = next.tokens().expire(next.timeMicros());
    if (command.hasToken()) {
      tokens =
          tokens.plus(
              TokenRecord.newBuilder()
                  .setToken(command.getToken())
                  .setTimeUs(next.timeMicros())
                  .setDeleted(command.getDeleted())
                  .setOutcome(
                      PutOutcome.newBuilder()
                          .setCommit(command.getDeleted() > 0 ? next.commit() : 0))
                  .build());
    }
    return Catalogue.done(next.withTokens(tokens));
  }

  /** Describes a day that has changed since the deletion was prepared; null if there is none. */
  static @Nullable String conflict(CatalogueState state, DeleteRows command) {
    String moved = Catalogue.movedDay(state, command.getDaysList());
    return moved == null ? newDay(state, command) : moved;
  }

  /** Adds a deletion to the state's last commit. */
  static CatalogueState withoutRows(CatalogueState state, DeleteRows command) {
    CatalogueState next = state;
    for (Tombstone one : tombstones(command)) {
      next = next.withTombstones(next.tombstones().plus(Tombstones.fromProto(one, next.commit())));
    }
    TreePMap<Day, DayEntry> days = next.days();
    for (DayDelta delta : command.getDaysList()) {
      var day = new Day(delta.getEpochDay());
      DayEntry old = days.get(day);
      if (old != null && delta.getChanged()) {
        days =
            days.plus(
                day,
                new DayEntry(
                    next.commit(),
                    old.runs(),
                    old.rows() + delta.getRows(),
                    old.networks(),
                    old.superseded().by(next.commit()),
                    emptied(old, day, command.getTombstone())));
      }
    }
    return next.withDays(days);
  }

  /** Networks that have no rows on a day any more, as far as deletions of whole days tell. */
  private static SortedSet<String> emptied(DayEntry old, Day day, Tombstone deletion) {
    boolean whole =
        deletion.getAuthorCluster().isEmpty()
            && deletion.getStationsCount() == 0
            && deletion.getFromUs() <= day.startMicros()
            && deletion.getToUs() >= day.endMicros();
    if (!whole) {
      return old.emptied();
    }
    if (deletion.getNetworksCount() == 0) {
      return old.networks();
    }
    var emptied = new TreeSet<>(old.emptied());
    deletion.getNetworksList().stream().filter(old.networks()::contains).forEach(emptied::add);
    return emptied;
  }

  /** A day in the range of a deletion whose rows were not counted, for it was not there. */
  private static @Nullable String newDay(CatalogueState state, DeleteRows command) {
    Set<Integer> counted = new HashSet<>();
    command.getDaysList().forEach(delta -> counted.add(delta.getEpochDay()));
    for (Tombstone one : tombstones(command)) {
      var range = new TimeRange(one.getFromUs(), one.getToUs());
      if (range.isEmpty()) {
        continue;
      }
      for (Map.Entry<Day, DayEntry> e : state.daysBetween(range.firstDay(), range.lastDay())) {
        if (!counted.contains(e.getKey().epochDay())) {
          return "day " + e.getKey() + " is new";
        }
      }
    }
    return null;
  }

  static List<Tombstone> tombstones(DeleteRows command) {
    return Stream.concat(Stream.of(command.getTombstone()), command.getFurtherList().stream())
        .toList();
  }
}
