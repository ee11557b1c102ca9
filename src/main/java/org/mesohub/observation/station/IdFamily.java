package org.mesohub.observation.station;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;

/**
 * The ids that renames have ever connected, and the stations that they form now. It replays their
 * renames and releases into trees of {@link Lineage}. Thread-safe once built.
 */
final class IdFamily {
  /** A withdrawn rename, and its {@link WithdrawalTimes#chain}. */
  private record Undone(Lineage source, Lineage target, boolean joined, List<Edit> chain) {}

  /** By {@link Lineage#number}. */
  final List<Lineage> nodes = new ArrayList<>();

  /** By id, a node for each of its periods, in time order. */
  final NavigableMap<StationKey, List<Lineage>> uses = new TreeMap<>();

  /** See {@link Renames#conflicts}. */
  final List<Edit> conflicts = new ArrayList<>(0);

  /** The renames and releases, with all their withdrawals. */
  final NavigableSet<Edit> events = new TreeSet<>(Edit.ORDER);

  private final List<Undone> undone = new ArrayList<>(0);
  private final Map<StationKey, List<Edit>> undoneReleases = new HashMap<>();

  /** By the node of an edit's id, the last event before the edit, and its kind. */
  private final Map<List<Object>, EditScope> scopes = new ConcurrentHashMap<>();

  /**
   * @param edits renames and releases, in {@link Edit#ORDER}
   */
  IdFamily(List<Edit> edits, WithdrawalTimes withdrawals) {
    for (Edit edit : edits) {
      List<Edit> chain = withdrawals.chain(edit);
      events.addAll(chain);
      boolean inForce = WithdrawalTimes.wasInForce(chain, null);
      Lineage source = latest(edit.station());
      if (edit.change() instanceof Change.Rename rename) {
        Lineage target = latest(new StationKey(edit.station().network(), rename.id()));
        if (inForce) {
          rename(edit, source.root(), target, at -> WithdrawalTimes.wasInForce(chain, at));
        } else if (!wasReleased(source.rows.id(), edit) && !wasReleased(target.rows.id(), edit)) {
          undone.add(new Undone(source, target, rename.join() != null, chain));
        }
      } else if (inForce) {
        release(edit, source);
      } else {
        undoneReleases.put(edit.station(), chain);
      }
    }
  }

  /** Whether an id meant, at an edit, a station whose release has since been withdrawn. */
  boolean wasReleased(StationKey id, Edit at) {
    List<Edit> chain = undoneReleases.get(id);
    return chain != null && WithdrawalTimes.wasInForce(chain, at);
  }

  private Lineage add(StationKey id, TimeRange period) {
    var node = new Lineage(nodes.size(), new StoredId(id, period));
    nodes.add(node);
    return node;
  }

  private Lineage latest(StationKey id) {
    List<Lineage> own =
        uses.computeIfAbsent(id, absent -> new ArrayList<>(List.of(add(id, TimeRange.ALL))));
    return own.getLast();
  }

  private void rename(Edit edit, Lineage source, Lineage id, Predicate<Edit> inForceAt) {
    Join join = ((Change.Rename) edit.change()).join();
    Lineage target = id.root();
    if (target != source && join == null && target.name != id) {
      conflicts.add(edit);
    }
    if (target != source && join == null && target.junction == null) {
      target.attachTo(source.name, inForceAt);
    } else if (target != source) {
      Lineage both = add(id.rows.id(), Join.NO_ROWS);
      both.junction =
          new Lineage.Junction(join == null ? Join.REQUESTED : join, source, target, source.name);
      source.attachTo(both, inForceAt);
      target.attachTo(both, inForceAt);
      id.part().joins.add(both);
    }
    source.root().name = id;
  }

  private void release(Edit edit, Lineage former) {
    long from = ((Change.Release) edit.change()).fromMicros();
    TimeRange period = former.rows.period();
    if (former.root().name == former || !period.contains(from)) {
      conflicts.add(edit);
      return;
    }
    former.rows = new StoredId(edit.station(), new TimeRange(period.fromMicros(), from));
    Lineage next = add(edit.station(), new TimeRange(from, period.toMicros()));
    next.release = edit;
    Objects.requireNonNull(uses.get(edit.station())).add(next);
  }

  /** The last node of an id that has begun by some measure; the first always has. */
  private Lineage last(StationKey id, Predicate<Lineage> hasBegun) {
    List<Lineage> own = Objects.requireNonNull(uses.get(id));
    int position = own.size() - 1;
    while (position > 0 && !hasBegun.test(own.get(position))) {
      position--;
    }
    return own.get(position);
  }

  /** The node of a stored row. */
  Lineage at(StationKey id, long timeMicros) {
    return last(id, node -> node.rows.period().fromMicros() <= timeMicros);
  }

  Lineage namedAt(StationKey id, long commit) {
    return last(id, node -> Objects.requireNonNull(node.release).stamp().commit() <= commit);
  }

  EditScope scope(Edit edit) {
    Lineage named =
        last(
            edit.station(),
            node -> Edit.ORDER.compare(Objects.requireNonNull(node.release), edit) <= 0);
    Edit event = events.floor(edit);
    boolean isLine = edit.stamp().isOfList();
    // A cluster that knows of a join stores its edits under the current id, not a former one.
    boolean isForeign = event != null && !event.stamp().cluster().equals(edit.stamp().cluster());
    return scopes.computeIfAbsent(
        List.of(
            named,
            Optional.ofNullable(event),
            isLine,
            isForeign,
            edit.change() instanceof Change.Entry),
        absent ->
            new EditScope(
                this,
                isLine
                    ? Set.of(named.listedAt(edit))
                    : connected(isForeign ? named.listedAt(edit) : named.rootAt(edit), edit)));
  }

  /** A station, and those that renames, withdrawn since, had made one with it at an edit. */
  private Set<Lineage> connected(Lineage own, Edit edit) {
    var neighbours = new HashMap<Lineage, List<Lineage>>();
    var aliases = new HashSet<Lineage>();
    for (Undone rename : undone) {
      Lineage source = rename.source.rootAt(edit);
      Lineage target = rename.target.rootAt(edit);
      if (source != target && WithdrawalTimes.wasInForce(rename.chain, edit)) {
        if (!rename.joined && !neighbours.containsKey(target)) {
          aliases.add(target);
        }
        neighbours.computeIfAbsent(source, absent -> new ArrayList<>()).add(target);
        neighbours.computeIfAbsent(target, absent -> new ArrayList<>()).add(source);
      }
    }
    var found = new LinkedHashSet<>(List.of(own));
    for (var pending = new ArrayDeque<>(found); !pending.isEmpty(); ) {
      for (Lineage next : neighbours.getOrDefault(pending.remove(), List.of())) {
        if (found.add(next)) {
          pending.add(next);
        }
      }
    }
    // The new id of a withdrawn rename keeps no records, and no rules once a rename has found it
    // free.
    found.removeIf(node ->
        aliases.contains(node) && (edit.change() instanceof Change.Entry || node.part() != node));
    return found;
  }
}
