package org.mesohub.quality;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.Ledger;

/**
 * All rules of a ledger as entries, one for each id of a rule's station, ordered by that id and the
 * start of the period. Immutable.
 */
final class RuleIndex {
  /** The entries {@code from} to {@code to - 1}, which are those of one id. */
  record Station(StationKey id, int from, int to) {}

  /** Ascending. */
  final List<Station> stations = new ArrayList<>();

  /** The entries that are adjustments. Not to be changed. */
  final BitSet adjusting = new BitSet();

  /** The distinct targets, by {@link Rule#targetNumber}. */
  final List<Target> targets = new ArrayList<>();

  private final Map<StationKey, Station> byId = new HashMap<>();
  private final Map<String, List<Station>> byName = new HashMap<>();
  private final Rule[] rules;
  private final Station[] stationOf;
  private final long[] fromMicros;
  private final long[] toMicros;

  /** The latest end among an entry and the earlier ones of its station. */
  private final long[] reachMicros;

  RuleIndex(Ledger ledger) {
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
    int order = 0;
    for (Edit edit : ledger.inForce()) {
      if (edit.change() instanceof Change.Rule change) {
        Target target = Target.of(change);
        int number = numbers.computeIfAbsent(target, absent -> targets.size());
        if (number == targets.size()) {
          targets.add(target);
        }
        var rule = new Rule(edit, order++, targets.get(number), number);
        for (StationKey id : ledger.renames().idsOf(edit.station())) {
          lists.computeIfAbsent(id, absent -> new ArrayList<>()).add(rule);
        }
      }
    }
    return lists;
  }

  private void add(StationKey id, List<Rule> own) {
    int entry = stations.isEmpty() ? 0 : stations.get(stations.size() - 1).to;
    var station = new Station(id, entry, entry + own.size());
    stations.add(station);
    byId.put(id, station);
    byName.computeIfAbsent(id.station(), absent -> new ArrayList<>(1)).add(station);
    own.sort(Comparator.comparingLong(rule -> rule.edit.period().fromMicros()));
    long reach = Long.MIN_VALUE;
    for (Rule rule : own) {
      rules[entry] = rule;
      stationOf[entry] = station;
      fromMicros[entry] = rule.edit.period().fromMicros();
      toMicros[entry] = rule.summaries.toMicros();
      reachMicros[entry] = reach = Math.max(reach, toMicros[entry]);
      adjusting.set(entry++, rule.adjusts());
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

  /** Those with an id in any network. */
  List<Station> named(String station) {
    return byName.getOrDefault(station, List.of());
  }

  /** The first entry of an id, or of a later one. */
  int firstEntry(StationKey id) {
    int found =
        Collections.binarySearch(
            stations, new Station(id, 0, 0), Comparator.comparing(Station::id));
    int position = found < 0 ? -found - 1 : found;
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
