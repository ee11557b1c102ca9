package org.mesohub.observation.station;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * Which station an id means at a time. Rows stay stored under the id that they were put with, and
 * are read under their station's current one. An id <i>names</i> one station in requests, but once
 * it is released, its earlier rows belong to another. Immutable.
 */
public final class Renames {
  public static final Renames NONE = new Renames(List.of());

  /**
   * A station that has other rows than all those of one id.
   *
   * @param ids see {@link #idsOf}
   * @param stored see {@link #storedIds}
   */
  private record Station(List<StationKey> ids, List<StoredId> stored, boolean joined) {}

  private final Map<StationKey, IdFamily> families = new HashMap<>();
  private final Map<StationKey, Station> byName = new HashMap<>();
  private final Set<StationKey> released = new HashSet<>();
  private final Set<StationKey> mixed = new HashSet<>();
  private final List<Edit> conflicts = new ArrayList<>();

  /**
   * @param edits in {@link Edit#ORDER}, with the withdrawn ones and their withdrawals
   */
  public Renames(List<Edit> edits) {
    var withdrawals = new WithdrawalTimes(edits);
    byFamily(edits).forEach(own -> add(new IdFamily(own, withdrawals)));
    for (Edit edit : edits) {
      EditScope scope = edit.change() instanceof Change.Rule ? scope(edit) : null;
      if (scope != null && scope.isPartial()) {
        mixed.addAll(scope.stations());
      }
    }
  }

  /**
   * The ids that clusters agree on in a merged list. Where they disagree, the one that knows the
   * most ids names the station, else this one.
   *
   * @param listed the {@link RecordHistory#keys} of the stations that have several
   * @param counts selects the ids of this cluster that count
   */
  public Renames reconciled(List<List<StationKey>> listed, Predicate<StationKey> counts) {
    var groups = new ArrayList<List<StationKey>>();
    for (List<StationKey> ids : listed) {
      // A cluster that lacks a release still lists the id as a former one.
      StationKey station = current(ids.get(0));
      groups.add(
          ids.stream()
              .filter(
                  id -> !released.contains(id) || !counts.test(id) || current(id).equals(station))
              .toList());
    }
    renamed().stream().filter(counts).forEach(id -> groups.add(idsOf(id)));
    groups.sort(Comparator.comparingInt(List::size));
    var edits = new ArrayList<Edit>();
    for (List<StationKey> ids : groups) {
      var rename = new Change.Rename(ids.get(0).station());
      ids.forEach(id -> edits.add(new Edit(id, TimeRange.ALL, rename, "")));
    }
    return new Renames(edits);
  }

  /** Groups the renames and releases whose ids are connected, by union-find. */
  private static Collection<List<Edit>> byFamily(List<Edit> edits) {
    var parents = new HashMap<StationKey, StationKey>();
    UnaryOperator<StationKey> find =
        id -> {
          StationKey root = id;
          for (StationKey above; (above = parents.get(root)) != null; root = above) {
            parents.put(root, parents.getOrDefault(above, above));
          }
          return root;
        };
    List<Edit> changes =
        edits.stream().filter(one -> one.change() instanceof Change.Identity).toList();
    for (Edit edit : changes) {
      if (edit.change() instanceof Change.Rename rename) {
        StationKey source = find.apply(edit.station());
        StationKey target = find.apply(new StationKey(source.network(), rename.id()));
        if (!source.equals(target)) {
          parents.put(target, source);
        }
      }
    }
    return changes.stream()
        .collect(Collectors.groupingBy(one -> find.apply(one.station())))
        .values();
  }

  private void add(IdFamily family) {
    conflicts.addAll(family.conflicts);
    var byRoot = new HashMap<Lineage, List<StoredId>>();
    family.uses.forEach((id, nodes) -> {
      families.put(id, family);
      if (nodes.size() > 1) {
        released.add(id);
      }
      for (Lineage node : nodes) {
        Lineage root = node.root();
        List<StoredId> stored = byRoot.computeIfAbsent(root, absent -> new ArrayList<>());
        stored.add(root.name == node ? 0 : stored.size(), node.rows);
      }
    });
    byRoot.forEach((root, stored) -> {
      List<StationKey> ids =
          stored.stream().filter(one -> !one.isReleased()).map(StoredId::id).toList();
      if (stored.size() > 1 || released.contains(ids.get(0))) {
        var station = new Station(ids, List.copyOf(stored), root.junction != null);
        ids.forEach(id -> byName.put(id, station));
      }
    });
  }

  public boolean isEmpty() {
    return byName.isEmpty();
  }

  /** All ids of the stations that have several, or that share one with an earlier station. */
  public Set<StationKey> renamed() {
    return Collections.unmodifiableSet(byName.keySet());
  }

  /** The ids that have several periods. */
  public Set<StationKey> released() {
    return Collections.unmodifiableSet(released);
  }

  /** Whether a release of an id from a time is in force. */
  public boolean isReleasedFrom(StationKey id, long timeMicros) {
    return released.contains(id)
        && family(id).at(id, timeMicros).rows.period().fromMicros() == timeMicros;
  }

  /** All ids that name the same station as one, the current id first and the others ascending. */
  public List<StationKey> idsOf(StationKey id) {
    Station station = byName.get(id);
    return station == null ? List.of(id) : station.ids;
  }

  /** A history with the former ids of the station that an id names. */
  public RecordHistory withIds(StationKey id, RecordHistory history) {
    return history.withFormerIds(idsOf(id).stream().skip(1).map(StationKey::station).toList());
  }

  /** Where the rows of a named station are stored, in the order of {@link #idsOf}. */
  public List<StoredId> storedIds(StationKey id) {
    Station station = byName.get(id);
    return station == null ? List.of(new StoredId(id, TimeRange.ALL)) : station.stored;
  }

  /** The periods of a stored id that are not empty, in time order. */
  public List<TimeRange> periods(StationKey id) {
    return released.contains(id)
        ? Objects.requireNonNull(family(id).uses.get(id)).stream()
            .map(node -> node.rows.period())
            .filter(period -> !period.isEmpty())
            .toList()
        : List.of(TimeRange.ALL);
  }

  /** The current id of the station that an id names. */
  public StationKey current(StationKey id) {
    Station station = byName.get(id);
    return station == null ? id : station.ids.get(0);
  }

  /** The current id of the station that an id named at a commit. */
  public StationKey namedAt(StationKey id, long commit) {
    return released.contains(id)
        ? family(id).namedAt(id, commit).root().name.rows.id()
        : current(id);
  }

  /** The current id of the station of a stored row. */
  public StationKey current(StationKey id, long timeMicros) {
    return released.contains(id)
        ? family(id).at(id, timeMicros).root().name.rows.id()
        : current(id);
  }

  /**
   * All ids under which the station of a stored row may have that time stored, its current id
   * first.
   */
  public List<StationKey> idsAt(StationKey id, long timeMicros) {
    return storedIds(current(id, timeMicros)).stream()
        .filter(stored -> stored.period().contains(timeMicros))
        .map(StoredId::id)
        .toList();
  }

  /** An id and all that renames have ever connected it with, ascending. */
  public SortedSet<StationKey> related(StationKey id) {
    IdFamily family = families.get(id);
    return Collections.unmodifiableSortedSet(
        family == null ? new TreeSet<>(Set.of(id)) : family.uses.navigableKeySet());
  }

  /**
   * Disjoint ranges of keys, from the first to the last, such that the ids of a station lie in one.
   * Rows outside them keep their place in key order when they take their current ids.
   */
  public NavigableMap<StationKey, StationKey> spans() {
    var spans = new TreeMap<StationKey, StationKey>();
    for (StationKey id : new TreeSet<>(renamed())) {
      Map.Entry<StationKey, StationKey> open = spans.lastEntry();
      spans.merge(
          open == null || open.getValue().compareTo(id) < 0 ? id : open.getKey(),
          related(id).last(),
          BinaryOperator.maxBy(Comparator.naturalOrder()));
    }
    return spans;
  }

  /** The renames and releases of the {@link #related} ids, with their withdrawals, in order. */
  public Collection<Edit> events(StationKey id) {
    IdFamily family = families.get(id);
    return family == null ? List.of() : Collections.unmodifiableSet(family.events);
  }

  IdFamily family(StationKey id) {
    return Objects.requireNonNull(families.get(id));
  }

  /** Whether the station that an id names was made of several. */
  public boolean isJoined(StationKey id) {
    Station station = byName.get(id);
    return station != null && station.joined;
  }

  /** Whether the rules or counters of a station depend on the {@link #provenance} of its values. */
  public boolean isMixed(StationKey current) {
    return mixed.contains(current) || isJoined(current);
  }

  /** Identifies the id under which a stored row was measured, among the {@link #related} ones. */
  public int provenance(StationKey id, long timeMicros) {
    return family(id).at(id, timeMicros).measuring(timeMicros).number;
  }

  /**
   * The id of a joined station whose rows a row is taken to correct; null if it counts as its own
   * id's.
   */
  public @Nullable StationKey corrected(StationKey id, long timeMicros) {
    if (!isJoined(id)) {
      return null;
    }
    Lineage own = family(id).at(id, timeMicros);
    Lineage measuring = own.measuring(timeMicros);
    return measuring == own ? null : measuring.rows.id();
  }

  /** The first id of the station that measured the values of a {@link #provenance}. */
  public StoredId measuredBy(StationKey id, int provenance) {
    return family(id).nodes.get(provenance).part().rows;
  }

  /** The rows for which an edit was made; null if they are all rows of its id and no others. */
  public @Nullable EditScope scope(Edit edit) {
    IdFamily family = families.get(edit.station());
    return family == null ? null : family.scope(edit);
  }

  /** A record or a rule as it concerns each station now, under that station's current id. */
  public List<Edit> byStation(Edit edit) {
    EditScope scope = scope(edit);
    return scope == null || edit.change() instanceof Change.Identity
        ? List.of(edit)
        : scope.byStation(edit);
  }

  /**
   * The edits in force that take a former id of another station without a join, or that release an
   * id which is not a former one then. Such a release has no effect.
   */
  public List<Edit> conflicts() {
    return Collections.unmodifiableList(conflicts);
  }

  /** Whether an edit names an id that meant another station, by a release that is withdrawn. */
  public boolean hasLostItsStation(Edit edit) {
    IdFamily family = families.get(edit.station());
    return family != null
        && (family.wasReleased(edit.station(), edit)
            || (edit.change() instanceof Change.Rename rename
                && family.wasReleased(
                    new StationKey(edit.station().network(), rename.id()), edit)));
  }
}
