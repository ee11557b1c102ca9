package org.mesohub.storage.scan;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.filter.BoundingBoxPredicate;
import org.mesohub.storage.scan.filter.VariableResolver;
import org.mesohub.storage.scan.result.ColumnarRows;
import org.mesohub.storage.segment.Tombstone;

/**
 * Makes a query return the stamped versions of its rows instead of folded rows, so that a {@link
 * VersionMerge} can fold them with those of other clusters. The result has the stored columns that
 * the query returns or tests, without unit conversion or quality checks.
 *
 * @param unfiltered where conditions and the bounding box are left to the merge, because versions
 *     at another cluster may change the outcome
 */
public record VersionRead(List<Days> unfiltered) {
  /** Leaves all filtering to the merge. */
  public static final VersionRead UNFILTERED =
      new VersionRead(List.of(new Days(Integer.MIN_VALUE, Integer.MAX_VALUE, Set.of())));

  /**
   * Epoch days, both included.
   *
   * @param networks empty: all
   */
  public record Days(int first, int last, Set<String> networks) {}

  /**
   * What a cluster contributes to a merge beside its versions.
   *
   * @param deletions those that may apply to the selection
   * @param listed stations that its station lists have inside the bounding box at all times
   * @param moved stations that are inside during some periods, as in {@link InsideStations}
   * @param edits its {@link QueryEdits}. A peer also reports them with resolved rows, to which it
   *     has applied them.
   */
  public record Context(
      List<Tombstone> deletions,
      Set<StationKey> listed,
      Map<StationKey, List<TimeRange>> moved,
      List<Edit> edits) {
    public static final Context NONE = new Context(List.of(), Set.of());

    public Context {}

    /** Without dated records and edits. */
    public Context(List<Tombstone> deletions, Set<StationKey> listed) {
      this(deletions, InsideStations.of(listed));
    }

    @Internal
    public Context(List<Tombstone> deletions, InsideStations inside) {
      this(deletions, inside.always(), inside.moved(), List.of());
    }

    public InsideStations inside() {
      return new InsideStations(listed, moved);
    }

    public Context with(List<Edit> others) {
      return new Context(deletions, listed, moved, others);
    }

    /** With the deletions {@link Tombstone#exported}. */
    public Context exported(String holder) {
      return new Context(
          deletions.stream().map(t -> t.exported(holder)).toList(), listed, moved, edits);
    }

    /** Only what concerns the selected networks; an empty set selects all. */
    @Internal
    public Context within(Set<String> networks) {
      return networks.isEmpty() ? this : filtered(networks::contains);
    }

    public Context filtered(Predicate<String> networks) {
      InsideStations inside = inside().ofNetworks(networks);
      return new Context(
          deletions.stream().flatMap(t -> t.ofNetworks(networks).stream()).toList(),
          inside.always(),
          inside.moved(),
          edits.stream().filter(edit -> networks.test(edit.station().network())).toList());
    }
  }

  /**
   * A query without conditions, for a cluster that returns folded rows only: each row then counts
   * as one version.
   */
  public static Query fallback(Query query, @Nullable BoundingBox box) {
    Selection selection = query.selection();
    var variables = new LinkedHashSet<>(query.quality().stored(query.variables()));
    if (!variables.isEmpty()) {
      selection.where().forEach(condition -> variables.add(tested(condition)));
      if (selection.bbox() != null) {
        variables.addAll(List.of(BoundingBoxPredicate.LATITUDE, BoundingBoxPredicate.LONGITUDE));
      }
    }
    return Query.builder(selection.filteredBy(box, List.of()))
        .variables(List.copyOf(variables))
        .stamped(true)
        .quality(query.quality())
        .rules(query.rules())
        .build();
  }

  /** The name that selects the columns of a condition: only conditions accept an interval. */
  private static String tested(Condition condition) {
    String name = condition.variable();
    return VariableDictionary.named(name).isPresent()
        ? name
        : VariableResolver.resolveInCondition(name).variable().id();
  }

  @Internal
  public boolean overlaps(int firstDay, int lastDay) {
    return unfiltered.stream().anyMatch(days -> days.first <= lastDay && firstDay <= days.last);
  }

  /** Sets {@code keep} back to {@code before} for the rows that are not filtered here. */
  @Internal
  public void restore(ColumnarRows cells, int rows, boolean[] before, boolean[] keep) {
    long[] times = cells.timeMicros();
    int lastDay = 0;
    String lastNetwork = null;
    boolean exempt = false;
    for (int row = 0; row < rows; row++) {
      if (before[row] && !keep[row]) {
        int day = Day.epochDayOf(times[row]);
        String network = cells.stationAt(row).network();
        if (day != lastDay || !network.equals(lastNetwork)) {
          exempt = has(day, network);
          lastDay = day;
          lastNetwork = network;
        }
        keep[row] = exempt;
      }
    }
  }

  private boolean has(int day, String network) {
    return unfiltered.stream()
        .anyMatch(days ->
            days.first <= day
                && day <= days.last
                && (days.networks.isEmpty() || days.networks.contains(network)));
  }
}
