package org.mesohub.observation.rules;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Bisection;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.EditScope;
import org.mesohub.observation.station.Ledger;
import org.mesohub.observation.station.Renames;

/**
 * All rules of a ledger as entries, ordered by station and the start of their reach. Ids that
 * renames have connected share their entries, under the lowest id. Immutable.
 */
final class RuleIndex {
  /** The entries {@code from} to {@code to - 1}, which are those of an id and its related ones. */
  record Station(StationKey id, int from, int to) {}

  /** Ascending. */
  final List<Station> stations = new ArrayList<>();

  /** The entries that are adjustments or estimates. Not to be changed. */
  final BitSet correcting = new BitSet();

  /** The entries that are estimates. Not to be changed. */
  final BitSet estimating = new BitSet();

  /** The distinct targets, by {@link Rule#targetNumber}. */
  final List<Target> targets = new ArrayList<>();

  final Renames renames;

  /** The ids that share the entries of a lower one. */
  final SortedSet<StationKey> aliases = new TreeSet<>();

  private final Map<StationKey, Station> byId = new HashMap<>();
  private final Map<String, List<StationKey>> byName = new HashMap<>();
  private final Rule[] rules;
  private final Station[] stationOf;
  private final long[] fromMicros;
  private final long[] toMicros;

  /** The latest end among an entry and the earlier ones of its station. */
  private final long[] reachMicros;

  RuleIndex(Ledger ledger) {
    this.renames = ledger.renames();
    SortedMap<StationKey, List<Rule>> lists = byStation(ledger);
    int size = lists.values().stream().mapToInt(List::size).sum();
    this.rules = new Rule[size];
    this.stationOf = new Station[size];
    this.fromMicros = new long[size];
    this.toMicros = new long[size];
    this.reachMicros = new long[size];
    lists.forEach(this::add);
  }

  private SortedMap<StationKey, List<Rule>> byStation(Ledger ledger) {
    var lists = new TreeMap<StationKey, List<Rule>>();
    var numbers = new HashMap<Target, Integer>();
    var eventHashes = new HashMap<StationKey, String>();
    int order = 0;
    for (Edit edit : ledger.inForce()) {
      Target target = target(edit.change());
      if (target != null) {
        int number = numbers.computeIfAbsent(target, absent -> targets.size());
        if (number == targets.size()) {
          targets.add(target);
        }
        EditScope scope = renames.scope(edit);
        StationKey id = scope == null ? edit.station() : renames.related(edit.station()).first();
        String events = scope == null ? "" : eventHashes.computeIfAbsent(id, this::hashOfEvents);
        lists
            .computeIfAbsent(id, absent -> new ArrayList<>())
            .add(new Rule(edit, order++, targets.get(number), number, scope, events));
      }
    }
    return lists;
  }

  /** The target of a change; null if it does not affect values. */
  private static @Nullable Target target(Change change) {
    if (change instanceof Change.Rename rename && rename.join() != null) {
      return Target.parse(PlainNames.PRECIPITATION);
    }
    return change instanceof Change.Rule rule ? Target.of(rule) : null;
  }

  private String hashOfEvents(StationKey id) {
    return " "
        + renames.events(id).stream().mapToLong(event -> Rule.hash(event.revision(), 1)).sum();
  }

  private void add(StationKey id, List<Rule> own) {
    int entry = stations.isEmpty() ? 0 : stations.getLast().to;
    var station = new Station(id, entry, entry + own.size());
    stations.add(station);
    for (StationKey related : renames.related(id)) {
      byId.put(related, station);
      byName.computeIfAbsent(related.station(), absent -> new ArrayList<>(1)).add(related);
      if (!related.equals(id)) {
        aliases.add(related);
      }
    }
    own.sort(Comparator.comparingLong(rule -> rule.reach.fromMicros()));
    long reach = Long.MIN_VALUE;
    for (Rule rule : own) {
      rules[entry] = rule;
      stationOf[entry] = station;
      fromMicros[entry] = rule.reach.fromMicros();
      toMicros[entry] = rule.reach.toMicros();
      reachMicros[entry] = reach = Math.max(reach, toMicros[entry]);
      estimating.set(entry, rule.estimates());
      correcting.set(entry++, rule.adjusts() || rule.estimates());
    }
  }

  int size() {
    return rules.length;
  }

  Rule rule(int entry) {
    return rules[entry];
  }

  Station stationOf(int entry) {
    return stationOf[entry];
  }

  /** Null for an id without rules. */
  @Nullable Station station(StationKey id) {
    return byId.get(id);
  }

  /** The keys with an id in any network that have a {@link #station}. */
  List<StationKey> named(String station) {
    return byName.getOrDefault(station, List.of());
  }

  /** The first entry of an id, or of a later one. */
  int firstEntry(StationKey id) {
    int position =
        Bisection.first(0, stations.size(), at -> stations.get(at).id.compareTo(id) >= 0);
    return position == stations.size() ? size() : stations.get(position).from;
  }

  /** Passes on the entries of a station whose periods overlap a closed range. */
  void overlapping(Station station, long first, long last, IntConsumer action) {
    int end = Rules.firstAfter(fromMicros, station.from, station.to, last);
    for (int entry = end - 1; entry >= station.from && reachMicros[entry] > first; entry--) {
      if (toMicros[entry] > first) {
        action.accept(entry);
      }
    }
  }
}
