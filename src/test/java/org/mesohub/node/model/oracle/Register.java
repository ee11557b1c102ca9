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
    final List<Description> records =
        new ArrayList<>(Collections.nCopies(Span.ALWAYS.to(), Description.NONE));

    Entry(String id, Span span) {
      this.id = id;
      span.slots().forEach(slot -> keys.add(new Key(id, slot)));
    }
  }

  private final Map<String, Entry> byId = new TreeMap<>();
  private final Map<Key, List<Rule>> rules = new HashMap<>();

  /** Keys have equal values here if their rows come from the same instruments. */
  private final Map<Key, Key> instruments = new HashMap<>();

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
    return rules.computeIfAbsent(key, absent -> new ArrayList<>());
  }

  Key instrument(Key key) {
    return instruments.getOrDefault(key, new Key(key.id(), 0));
  }

  public void add(Rule rule, Set<Key> keys) {
    keys.stream()
        .filter(key -> rule.span().contains(key.slot()))
        .forEach(key -> rules(key).add(rule));
  }

  public void describe(List<String> ids, Span span, UnaryOperator<Description> change) {
    ids.forEach(id -> entry(id).records.subList(span.from(), span.to()).replaceAll(change));
  }

  /** Applies an undated line of a list, which only fills in a field that varies over time. */
  public void list(String id, String name, Place place) {
    List<Description> records = entry(id).records;
    boolean moved = records.stream().map(Description::place).distinct().count() > 1;
    boolean renamed = records.stream().map(Description::name).distinct().count() > 1;
    records.replaceAll(known -> moved && known.place() != null ? known : known.withPlace(place));
    records.replaceAll(known -> renamed && known.name() != null ? known : known.withName(name));
  }

  /** Gives a station an unused id, or one of its former ids. */
  public void rename(String id, String newId) {
    Entry station = entry(id);
    if (entry(newId) != station) {
      consistent &= entry(newId).id.equals(newId);
      entry(newId).keys.forEach(key -> inherit(new Key(station.id, key.slot()), key));
    }
    unite(station, newId);
  }

  /** Joins two stations, whose rows had these spans when the command was given. */
  public void join(String id, Span rows, String targetId, Span targetRows) {
    Entry station = entry(id);
    Entry target = entry(targetId);
    for (int slot = 0; slot <= Span.NOW; slot++) {
      if (rows.contains(slot) && !targetRows.contains(slot)) {
        for (Key key : target.keys) {
          if (key.slot() == slot) {
            inherit(new Key(station.id, slot), key);
          }
        }
      }
      Description own = station.records.get(slot);
      Description other = target.records.get(slot);
      station.records.set(
          slot, targetApplies(slot, rows, targetRows) ? other.orElse(own) : own.orElse(other));
    }
    unite(station, targetId);
  }

  private static boolean targetApplies(int slot, Span rows, Span targetRows) {
    if (rows.isEmpty() || targetRows.isEmpty()) {
      return slot >= rows.to();
    }
    return targetRows.to() >= rows.to()
        ? !predecessorApplies(slot, rows, targetRows)
        : predecessorApplies(slot, targetRows, rows);
  }

  private static boolean predecessorApplies(int slot, Span predecessor, Span successor) {
    return successor.from() < predecessor.from() && predecessor.to() < successor.to()
        ? predecessor.contains(slot)
        : slot < successor.from();
  }

  /** Makes the rows of a former id a new station from a slot on. */
  public void release(String id, int from) {
    consistent &= !entry(id).id.equals(id);
    var released = new Entry(id, new Span(from, Span.ALWAYS.to()));
    byId.values().forEach(station -> station.keys.removeAll(released.keys));
    rules.keySet().removeAll(released.keys);
    released.keys.forEach(key -> instruments.put(key, new Key(id, from)));
    byId.put(id, released);
  }

  private void inherit(Key from, Key to) {
    rules.put(to, new ArrayList<>(rules(from)));
    instruments.put(to, instrument(from));
  }

  private void unite(Entry station, String id) {
    Entry other = entry(id);
    station.keys.addAll(other.keys);
    station.id = id;
    byId.replaceAll((any, entry) -> entry == other ? station : entry);
  }
}
