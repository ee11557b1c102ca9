package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.http.wire.table.Grouping.Key;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.storage.scan.Ranking;

/** The functions that return only the best rows of each group. */
@Internal
public final class Rankings {
  /** In shorter buckets of a station, a search costs more than passing on all rows. */
  private static final double VALUE_SECONDS_MIN = 7 * 86_400;

  private static final double TIME_SECONDS_MIN = 86_400;

  private Rankings() {}

  /** A sort that may drop the rows which the {@code orderByLimit} after it would. */
  public static RowFunction sortedWithin(
      String name, List<TableColumn> columns, List<String> arguments, List<String> limit) {
    List<Key> keys = RowFunctions.keys(name, columns, RowFunctions.some(name, arguments));
    List<String> groups = groups(RowFunctions.some("orderByLimit", limit));
    return new TopRows(
        name,
        columns,
        keys,
        RowFunctions.keys("orderByLimit", columns, groups),
        RowFunctions.limit(limit.get(groups.size())));
  }

  private static List<String> groups(List<String> arguments) {
    return arguments.subList(0, arguments.size() - 1);
  }

  /**
   * The rows that a valid call needs; null if no ranking describes them.
   *
   * @param limit the arguments of the {@code orderByLimit} after a sort; null for none
   * @param values the measure of a column of numbers; null if it has none
   */
  public static @Nullable Ranking of(
      String name,
      List<TableColumn> columns,
      List<String> arguments,
      @Nullable List<String> limit,
      Function<TableColumn, Ranking.@Nullable Value> values) {
    if (name.equals("orderByClosest")) {
      // The row nearest to the start of a bucket is its first, or the last of the one before.
      List<String> keys = RowFunctions.withInterval(columns, arguments);
      Key last = RowFunctions.keys(name, columns, keys).get(keys.size() - 1);
      var extreme = new ArrayList<>(keys);
      extreme.add(columns.get(last.index()).name());
      return source(columns, last) == Source.TIME
          ? of("orderByMinMax", columns, extreme, null, values)
          : null;
    }
    boolean isExtreme = Set.of("orderByMax", "orderByMin", "orderByMinMax").contains(name);
    if (!isExtreme && limit == null && !name.equals("orderByLimit")) {
      return null;
    }
    List<String> grouped = limit == null ? arguments : limit;
    List<String> groups = groups(grouped);
    String last = grouped.get(groups.size());
    List<Key> order =
        RowFunctions.keys(
            name,
            columns,
            isExtreme
                ? List.of(last)
                : limit == null
                    ? List.of()
                    : arguments.stream().filter(key -> !groups.contains(key)).toList());
    Ranking.Measure measure = Ranking.Key.NOTHING;
    if (!order.isEmpty() && source(columns, order.get(0)) != Source.STATION) {
      measure = measure(columns.get(order.get(0).index()), order.get(0), values);
      order = order.subList(1, order.size());
    }
    Ranking.Groups stations = Ranking.Groups.ALL;
    Ranking.Buckets buckets = null;
    double seconds = Double.POSITIVE_INFINITY;
    for (String group : groups) {
      Key key = RowFunctions.keys(name, columns, List.of(group)).get(0);
      Source source = source(columns, key);
      if (source == Source.VALUE || (source == Source.TIME && buckets != null)) {
        return null;
      } else if (source == Source.TIME) {
        buckets = new Ranking.Buckets(group, Rounding.timeKeys(group));
        seconds = key.rounding() == null ? 0 : key.rounding().step();
      } else if (stations != Ranking.Groups.STATION) {
        stations = source == Source.STATION ? Ranking.Groups.STATION : Ranking.Groups.NETWORK;
      }
    }
    boolean isMaximum = name.equals("orderByMax") || name.equals("orderByDescending");
    boolean isShort =
        measure instanceof Ranking.Value ? seconds < VALUE_SECONDS_MIN : seconds < TIME_SECONDS_MIN;
    return measure == null || (stations == Ranking.Groups.STATION && isShort)
        ? null
        : new Ranking(
            measure,
            !isMaximum,
            isMaximum || name.equals("orderByMinMax"),
            isExtreme ? 1 : RowFunctions.limit(last),
            isExtreme ? Ranking.Ties.LAST : ties(columns, order),
            stations,
            buckets);
  }

  private static Source source(List<TableColumn> columns, Key key) {
    return columns.get(key.index()).source();
  }

  private static Ranking.@Nullable Measure measure(
      TableColumn column, Key key, Function<TableColumn, Ranking.@Nullable Value> values) {
    if (key.rounding() != null || column.type() == TableColumn.Type.TEXT) {
      return null;
    }
    return column.source() == Source.TIME ? Ranking.Key.TIME : values.apply(column);
  }

  /** Sorts are stable. */
  private static Ranking.Ties ties(List<TableColumn> columns, List<Key> further) {
    if (further.isEmpty()) {
      return Ranking.Ties.FIRST;
    }
    Source source = source(columns, further.get(0));
    if (source == Source.TIME && further.get(0).rounding() == null) {
      return Ranking.Ties.TIME;
    }
    return source == Source.STATION ? Ranking.Ties.STATION : Ranking.Ties.ALL;
  }
}
