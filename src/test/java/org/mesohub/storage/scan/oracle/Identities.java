package org.mesohub.storage.scan.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which station each stored row belongs to, and which rules were made for it. It replays the edits
 * on sets of ids; withdrawals are not modelled.
 */
final class Identities {
  /** An id from a time on, until a release begins its next use. */
  private static final class Use {
    final Station id;
    final long from;
    Group group = new Group(this);

    /** The joins onto its station, shared by all ids that the station has taken without a join. */
    List<Joined> joins = new ArrayList<>();

    Use(Station id, long from) {
      this.id = id;
      this.from = from;
    }
  }

  /** The uses that are one station now. */
  private static final class Group {
    final Set<Use> uses = new HashSet<>();
    Use current;
    boolean isJoined;

    Group(Use first) {
      uses.add(first);
      current = first;
    }
  }

  /**
   * @param position of the rename among the edits
   * @param source the id that the renamed station had until then
   */
  private record Joined(int position, Edit.Join periods, Use source) {}

  private record Scoped(Edit rule, Set<Use> uses) {}

  private final Map<Station, List<Use>> usesById = new HashMap<>();
  private final List<Scoped> rules = new ArrayList<>();

  Identities(List<Edit> edits) {
    for (int position = 0; position < edits.size(); position++) {
      Edit edit = edits.get(position);
      Use named = latest(edit.station());
      if (edit.change() instanceof Edit.Rename rename) {
        Use target = latest(new Station(edit.station().network(), rename.id()));
        if (target.group != named.group) {
          merge(named.group, target, rename.join(), position);
        }
        named.group.current = target;
      } else if (edit.change() instanceof Edit.Release release) {
        if (named.group.current != named && named.from <= release.from()) {
          uses(edit.station()).add(new Use(edit.station(), release.from()));
        }
      } else {
        rules.add(new Scoped(edit, new HashSet<>(named.group.uses)));
      }
    }
  }

  /** Rules follow their station to a new id, but not into a station that it is joined with. */
  private void merge(Group source, Use targetId, Edit.Join join, int position) {
    Group target = targetId.group;
    if (join != null) {
      targetId.joins.add(new Joined(position, join, source.current));
    }
    if (join != null || target.isJoined) {
      source.isJoined = true;
    } else {
      target.uses.forEach(use -> use.joins = source.current.joins);
      rules.stream()
          .filter(scoped -> scoped.uses.contains(source.current))
          .forEach(scoped -> scoped.uses.addAll(target.uses));
    }
    source.uses.addAll(target.uses);
    target.uses.forEach(use -> use.group = source);
  }

  private List<Use> uses(Station id) {
    return usesById.computeIfAbsent(
        id, absent -> new ArrayList<>(List.of(new Use(id, Long.MIN_VALUE))));
  }

  private Use latest(Station id) {
    return useOf(new Key(id, Long.MAX_VALUE));
  }

  private Use useOf(Key stored) {
    Use found = null;
    for (Use use : uses(stored.station())) {
      found = use.from <= stored.time() ? use : found;
    }
    return found;
  }

  /** The ids that name the same station as one in requests. */
  List<Station> names(Station id) {
    return latest(id).group.uses.stream()
        .filter(use -> latest(use.id) == use)
        .map(use -> use.id)
        .toList();
  }

  /** The key under which a stored row is read. */
  Key current(Key stored) {
    return new Key(useOf(stored).group.current.id, stored.time());
  }

  /** Whether a row is stored under the current id of its station. */
  boolean isCurrent(Key stored) {
    Use use = useOf(stored);
    return use.group.current == use;
  }

  /** The flags and adjustments that were made for a stored row's station, in order. */
  List<Edit> rulesFor(Key stored) {
    Use measuring = measuring(useOf(stored), stored.time(), Integer.MAX_VALUE);
    return rules.stream().filter(one -> one.uses.contains(measuring)).map(Scoped::rule).toList();
  }

  /** A row of a join's target, at a time when only its source measured, corrects the source's. */
  private static Use measuring(Use use, long time, int before) {
    for (int i = use.joins.size() - 1; i >= 0; i--) {
      Joined joined = use.joins.get(i);
      if (joined.position < before && isOnlySourceAt(joined.periods, time)) {
        return measuring(joined.source, time, joined.position);
      }
    }
    return use;
  }

  private static boolean isOnlySourceAt(Edit.Join join, long time) {
    Span source = join.source();
    Span target = join.target();
    long lead = target.to() - source.to();
    boolean targetSucceeds = Math.abs(lead) < Span.DAY ? target.from() >= source.from() : lead > 0;
    return source.contains(time)
        && target.from() < target.to()
        && (time < target.from() || (!targetSucceeds && target.to() <= time));
  }
}
