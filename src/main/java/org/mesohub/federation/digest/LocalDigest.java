package org.mesohub.federation.digest;

import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.FilterKeeper;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.NotedDays;
import org.mesohub.api.routing.Wanted;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.catalog.SharedRows;
import org.mesohub.storage.segment.Tombstone;

/**
 * Keeps the digest of this cluster's holdings, less some excluded networks, in step with the
 * catalogue. Confined to one event loop.
 */
public final class LocalDigest {
  private final String cluster;
  private final NetworkAccess access;
  private final FilterKeeper keeper;
  private final Map<Day, DayEntry> appliedDays = new HashMap<>();
  private @Nullable Digest last;
  private List<Tombstone> tombstones = List.of();

  /** Deleted rows that may have copies stay in the digest, so that queries fetch the tombstones. */
  private SortedMap<Integer, SortedSet<String>> deleted = Collections.emptySortedMap();

  /**
   * @param access the networks that are included
   * @param firstGeneration must exceed every generation that this cluster has published
   */
  LocalDigest(String cluster, NetworkAccess access, long firstGeneration) {
    this.cluster = cluster;
    this.access = access;
    this.keeper = new FilterKeeper(firstGeneration);
  }

  /**
   * The digest of a state, which must not be older than the state of the previous call.
   *
   * @param completeToMicros the state includes everything acknowledged before this instant
   */
  Digest at(CatalogueState state, long completeToMicros) {
    Digest before = last;
    if (before != null && state.commit() == before.version()) {
      return before;
    }
    boolean changed = apply(state);
    Digest digest =
        changed || before == null
            ? keeper.digest(cluster, state.commit(), completeToMicros)
            : before.at(state.commit());
    last = digest;
    return digest;
  }

  /** Updates the filter from a state; returns whether the holdings changed. */
  @SuppressWarnings(
      "ReferenceEquality") // a fast path: distinct entries are compared by their networks
  private boolean apply(CatalogueState state) {
    boolean changed = applyDeletions(state);
    for (Map.Entry<Day, DayEntry> day : state.days().entrySet()) {
      DayEntry before = appliedDays.put(day.getKey(), day.getValue());
      if (before == day.getValue()) {
        continue;
      }
      SortedSet<String> networks = networks(day.getKey().epochDay(), day.getValue());
      if (before == null || !networks(day.getKey().epochDay(), before).equals(networks)) {
        keeper.set(day.getKey().epochDay(), networks);
        changed = true;
      }
    }
    if (appliedDays.size() > state.days().size()) {
      Iterator<Map.Entry<Day, DayEntry>> entries = appliedDays.entrySet().iterator();
      while (entries.hasNext()) {
        Day day = entries.next().getKey();
        if (!state.days().containsKey(day)) {
          keeper.set(day.epochDay(), networks(day.epochDay(), null));
          entries.remove();
          changed = true;
        }
      }
    }
    return keeper.setObjects(objectDays(state)) || changed;
  }

  private SortedSet<Integer> objectDays(CatalogueState state) {
    var days = new TreeSet<Integer>();
    if (access.allows(Digest.OBJECTS)) {
      state.objects().days().keySet().forEach(day -> days.add(day.epochDay()));
    }
    return days;
  }

  private boolean applyDeletions(CatalogueState state) {
    if (tombstones.equals(state.tombstones()) || !SharedRows.areExported(state)) {
      return false;
    }
    tombstones = state.tombstones();
    deleted = SharedRows.deleted(state, TimeRange.ALL);
    deleted.keySet().forEach(day -> keeper.set(day, networks(day, appliedDays.get(new Day(day)))));
    return true;
  }

  private SortedSet<String> networks(int epochDay, @Nullable DayEntry day) {
    SortedSet<String> present =
        day == null || day.rows() == 0 ? Collections.emptySortedSet() : day.present();
    if (access.allowsAll() && !deleted.containsKey(epochDay)) {
      return present;
    }
    var listed = new TreeSet<>(present);
    listed.addAll(deleted.getOrDefault(epochDay, Collections.emptySortedSet()));
    return access.among(listed);
  }

  /** The wanted days and networks that have rows in a state. */
  public static NotedDays stored(CatalogueState state, Wanted wanted) {
    var days = new TreeMap<Integer, SortedSet<String>>();
    for (Map.Entry<Day, DayEntry> day :
        state.daysBetween(new Day(wanted.firstDay()), new Day(wanted.lastDay()))) {
      if (day.getValue().rows() > 0) {
        days.put(day.getKey().epochDay(), day.getValue().present());
      }
    }
    var all = new NotedDays(days);
    return wanted.networks() == null ? all : all.within(wanted);
  }
}
