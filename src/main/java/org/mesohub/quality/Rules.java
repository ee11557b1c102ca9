package org.mesohub.quality;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;
import org.mesohub.station.Ledger;

/** The flags and adjustments in force, indexed by every id of their stations. Immutable. */
@Internal(shared = true)
public final class Rules {
  public static final Rules NONE = new Rules(Map.of());

  /** Each list is in {@link Edit#ORDER}, and not empty. */
  private final Map<StationKey, List<Rule>> byStation;

  private Rules(Map<StationKey, List<Rule>> byStation) {
    this.byStation = byStation;
  }

  public static Rules of(Ledger ledger) {
    var byStation = new HashMap<StationKey, List<Rule>>();
    for (Edit edit : ledger.inForce()) {
      if (edit.change() instanceof Change.Rule change) {
        var rule = new Rule(edit, change);
        for (StationKey id : ledger.renames().idsOf(edit.station())) {
          byStation.computeIfAbsent(id, absent -> new ArrayList<>()).add(rule);
        }
      }
    }
    return byStation.isEmpty() ? NONE : new Rules(byStation);
  }

  public boolean isEmpty() {
    return byStation.isEmpty();
  }

  /** The number of station ids that have rules. */
  public int stations() {
    return byStation.size();
  }

  /** The rules for some rows; an empty collection does not restrict. */
  public Rules select(TimeRange range, Collection<StationSelector> stations, Set<String> networks) {
    if (isEmpty()) {
      return this;
    }
    var named = new HashSet<>(stations);
    Stream<StationKey> ids =
        !named.isEmpty() && named.stream().noneMatch(one -> one.network().isEmpty())
            ? named.stream().map(one -> new StationKey(one.network(), one.station()))
            : byStation.keySet().stream()
                .filter(
                    id ->
                        named.isEmpty()
                            || named.contains(new StationSelector("", id.station()))
                            || named.contains(new StationSelector(id.network(), id.station())));
    return filtered(
        ids.filter(id -> networks.isEmpty() || networks.contains(id.network())),
        rule -> rule.edit.overlaps(range));
  }

  /** The rules that cover one of some columns. */
  public Rules covering(Collection<Column> columns) {
    if (isEmpty()) {
      return this;
    }
    var covers = new HashMap<Target, Boolean>();
    return filtered(
        byStation.keySet().stream(),
        rule -> covers.computeIfAbsent(rule.target, one -> columns.stream().anyMatch(one::covers)));
  }

  /** Without the flags. */
  public Rules adjustments() {
    return filtered(byStation.keySet().stream(), Rule::adjusts);
  }

  private Rules filtered(Stream<StationKey> ids, Predicate<Rule> wanted) {
    var some = new HashMap<StationKey, List<Rule>>();
    ids.forEach(
        id -> {
          for (Rule rule : byStation.getOrDefault(id, List.of())) {
            if (wanted.test(rule)) {
              some.computeIfAbsent(id, absent -> new ArrayList<>()).add(rule);
            }
          }
        });
    return some.isEmpty() ? NONE : new Rules(some);
  }

  /** The edits, each once, in {@link Edit#ORDER}. */
  public List<Edit> edits() {
    return rules().distinct().map(rule -> rule.edit).sorted(Edit.ORDER).toList();
  }

  /** Whether an adjustment covers a column. */
  public boolean adjusts(Column column) {
    return rules().anyMatch(rule -> rule.adjusts() && rule.target.covers(column));
  }

  private Stream<Rule> rules() {
    return byStation.values().stream().flatMap(List::stream);
  }

  /** Finds the rules of some rows, which may be in any order. */
  public Coverage cover(int rows, IntFunction<StationKey> stations, IntToLongFunction times) {
    if (isEmpty()) {
      return Coverage.NONE;
    }
    var spans = new ArrayList<Coverage.Span>();
    for (int from = 0, to; from < rows; from = to) {
      StationKey station = stations.apply(from);
      for (to = from + 1; to < rows && station.equals(stations.apply(to)); ) {
        to++;
      }
      List<Rule> own = byStation.get(station);
      if (own != null) {
        addSpans(own, from, to, times, spans);
      }
    }
    return spans.isEmpty() ? Coverage.NONE : new Coverage(rows, spans);
  }

  private static void addSpans(
      List<Rule> rules, int from, int to, IntToLongFunction times, List<Coverage.Span> spans) {
    long first = Long.MAX_VALUE;
    long last = Long.MIN_VALUE;
    for (int row = from; row < to; row++) {
      first = Math.min(first, times.applyAsLong(row));
      last = Math.max(last, times.applyAsLong(row));
    }
    for (Rule rule : rules) {
      TimeRange period = rule.edit.period();
      for (int row = period.overlapsClosed(first, last) ? from : to; row < to; row++) {
        int start = row;
        while (row < to && period.contains(times.applyAsLong(row))) {
          row++;
        }
        if (row > start) {
          spans.add(new Coverage.Span(rule, start, row));
        }
      }
    }
  }
}
