package org.mesohub.node.model.oracle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The effect of edits: which keys form a station, its records, and the rules of each key. */
public final class Register {
  /** One station while the edits are applied. */
  static final class Entry {
    String id;
    final Set<Key> keys = new HashSet<>();

    /** The first key of each station that was joined into it. */
    final Set<Key> origins = new HashSet<>();

    Entry(String id, Span span) {
      this.id = id;
      origins.add(new Key(id, span.from()));
      span.slots().forEach(slot -> keys.add(new Key(id, slot)));
    }
  }

  /** A rule, the origins of the station for which it was made, and the keys that it covers. */
  private record Scoped(Rule rule, Set<Key> origins, Set<Key> keys) {}

  private final Map<String, Entry> byId = new TreeMap<>();
  private final List<Scoped> rules = new ArrayList<>();

  /** Keys have equal values here if their rows come from the same instruments. */
  private final Map<Key, Key> instruments = new HashMap<>();

  private final Map<Key, Records> recordsByOrigin = new HashMap<>();
  private final Map<String, Records> recordsById = new HashMap<>();

  /** False if an edit relies on an earlier one that is withdrawn. */
  boolean consistent = true;

  Entry entry(String id) {
    return byId.computeIfAbsent(id, absent -> new Entry(id, Span.ALWAYS));
  }

  /** The ids that select a station. */
  List<String> ids(Entry station) {
    return byId.keySet().stream().filter(id -> byId.get(id) == station).toList();
  }

  Set<String> ids() {
    return Set.copyOf(byId.keySet());
  }

  List<Rule> rules(Key key) {
    return rules.stream().filter(one -> one.keys.contains(key)).map(Scoped::rule).toList();
  }

  Key instrument(Key key) {
    return instruments.getOrDefault(key, new Key(key.id(), 0));
  }

  public void add(Rule rule, Station station) {
    rules.add(new Scoped(rule, station.origins(), new HashSet<>(station.keys(rule.span()))));
  }

  Records records(String id) {
    return recordsById.getOrDefault(id, records(new Key(id, 0)));
  }

  private Records records(Key origin) {
    return recordsByOrigin.computeIfAbsent(origin, absent -> new Records());
  }

  /** Applies a command. If a join was withdrawn since, it applies to both stations. */
  public void describe(Station station, Span span, UnaryOperator<Description> change) {
    for (Key origin : station.origins()) {
      entry(origin.id()); // the station stays listed without rows

      records(origin)
          .whole()
          .add(slots -> slots.subList(span.from(), span.to()).replaceAll(change));
    }
  }

  /** Applies a dated line of a list. */
  public void list(String id, Span span, Place place) {
    listed(id)
        .add(slots ->
            slots.subList(span.from(), span.to()).replaceAll(known -> known.withPlace(place)));
  }

  /** Applies an undated line of a list, which only fills in a field that varies over time. */
  public void list(String id, String name, Place place) {
    listed(id).add(slots -> fill(slots, name, place));
  }

  private Records listed(String id) {
    return records(id).listed(records(entry(id).id));
  }

  private static void fill(List<Description> slots, String name, Place place) {
    boolean moved = slots.stream().map(Description::place).distinct().count() > 1;
    boolean renamed = slots.stream().map(Description::name).distinct().count() > 1;
    slots.replaceAll(known -> moved && known.place() != null ? known : known.withPlace(place));
    slots.replaceAll(known -> renamed && known.name() != null ? known : known.withName(name));
  }

  /** Gives a station an unused id, or one of its former ids. */
  public void rename(String id, String newId) {
    Entry station = entry(id);
    if (entry(newId) != station) {
      consistent &= entry(newId).id.equals(newId);
      recordsById.put(newId, records(station.id));
      entry(newId)
          .keys
          .forEach(key -> inherit(new Key(station.id, key.slot()), key, entry(newId).origins));
    }
    unite(station, newId);
  }

  public void join(String id, String targetId, Join join) {
    Entry station = entry(id);
    Entry target = entry(targetId);
    if (station != target) {
      target.keys.stream()
          // The ids of a station that the target was joined with earlier keep their own rows.
          .filter(key -> entry(key.id()) != target || records(key.id()) == records(targetId))
          .filter(key -> join.correctsSource(key.slot()))
          .forEach(key -> inherit(new Key(station.id, key.slot()), key, Set.of()));
      Records.join(records(id).whole(), records(targetId).whole(), join);
      station.origins.addAll(target.origins);
    }
    unite(station, targetId);
  }

  /** Makes the rows of a former id a new station from a slot on. */
  public void release(String id, int from) {
    consistent &= !entry(id).id.equals(id);
    var released = new Entry(id, new Span(from, Span.ALWAYS.to()));
    byId.values().forEach(station -> station.keys.removeAll(released.keys));
    rules.forEach(one -> one.keys.removeAll(released.keys));
    released.keys.forEach(key -> instruments.put(key, new Key(id, from)));
    byId.put(id, released);
    recordsById.put(id, records(new Key(id, from)));
  }

  /** Gives a key the rules of another. It keeps only those that were made for some origins. */
  private void inherit(Key from, Key to, Set<Key> origins) {
    for (Scoped one : rules) {
      if (one.keys.contains(from)) {
        one.keys.add(to);
      } else if (Collections.disjoint(one.origins, origins)) {
        one.keys.remove(to);
      }
    }
    instruments.put(to, instrument(from));
  }

  private void unite(Entry station, String id) {
    Entry other = entry(id);
    station.keys.addAll(other.keys);
    station.id = id;
    byId.replaceAll((any, entry) -> entry == other ? station : entry);
  }
}
