package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.table.Grouping.Key;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.ScanHint;

/** Functions by name, with arguments as {@code station,time/1day}. */
public final class RowFunctions {
  /** Most rows of a group that a limit keeps. */
  private static final int LIMIT_MAX = 1_000_000;

  private static final long HOUR_MICROS = 3_600_000_000L;
  private static final Column COUNT = Column.decimal("count", 0, "");

  private RowFunctions() {}

  /** See {@link RowFunction#distinct}. */
  public static RowFunction distinct(List<TableColumn> columns) {
    return RowFunction.distinct(columns);
  }

  /**
   * All rows as they come.
   *
   * @param name what needs them at once, for messages
   */
  public static RowFunction kept(String name, List<TableColumn> columns) {
    return RowFunction.sorted(name, columns, List.of(), false);
  }

  /**
   * Throws {@link InvalidQueryException}.
   *
   * @param name {@code orderBy}, {@code orderByMax}, ...
   */
  public static RowFunction of(String name, List<TableColumn> columns, List<String> arguments) {
    switch (name) {
      case "orderBy", "orderByDescending" -> {
        List<Key> keys = keys(name, columns, some(name, arguments));
        return RowFunction.sorted(name, columns, keys, name.endsWith("Descending"));
      }
      case "orderByMax", "orderByMin", "orderByMinMax" -> {
        int last = some(name, arguments).size() - 1;
        return RowFunction.extreme(
            name,
            columns,
            keys(name, columns, arguments.subList(0, last)),
            number(name, columns, arguments.get(last)),
            !name.equals("orderByMax"),
            !name.equals("orderByMin"));
      }
      case "orderByLimit" -> {
        int last = some(name, arguments).size() - 1;
        return RowFunction.limited(
            name,
            columns,
            keys(name, columns, arguments.subList(0, last)),
            limit(arguments.get(last)));
      }
      case "orderByClosest" -> {
        List<String> parts = withInterval(columns, some(name, arguments));
        int last = parts.size() - 1;
        Key key = keys(name, columns, parts.subList(last, last + 1)).get(0);
        Rounding rounding = key.rounding();
        if (rounding == null) {
          throw new InvalidQueryException(
              name + ": the last part needs an interval, as in station,time/1hour");
        }
        return RowFunction.closest(
            name, columns, keys(name, columns, parts.subList(0, last)), key.index(), rounding);
      }
      case "orderByMean" -> {
        return new Aggregate(name, Aggregate.Kind.MEAN, columns, keys(name, columns, arguments));
      }
      case "orderBySum" -> {
        List<Key> keys = keys(name, columns, arguments);
        demandNoTime(name, columns, keys);
        return new Aggregate(name, Aggregate.Kind.SUM, columns, keys);
      }
      case "orderByCount" -> {
        List<Key> keys = keys(name, columns, arguments);
        return new Aggregate(name, Aggregate.Kind.COUNT, counted(columns, keys), keys);
      }
      default -> throw new InvalidQueryException(name + ": no such function");
    }
  }

  /**
   * The partial sums that a function takes in place of rows, through {@link RowReader#partialSums};
   * null if it needs the rows.
   *
   * @param name as for {@link #of}
   */
  public static ScanHint.@Nullable Sums partialSums(
      String name, List<TableColumn> columns, List<String> arguments) {
    if (!(of(name, columns, arguments) instanceof Aggregate function)) {
      return null;
    }
    List<Column> quantities =
        columns.stream().map(TableColumn::quantity).filter(Objects::nonNull).toList();
    // Counting the time column needs single rows.
    long values =
        after(name, columns, arguments).stream().filter(c -> c.quantity() != null).count();
    if (quantities.isEmpty() || values != quantities.size() || !function.takesPartialSums()) {
      return null;
    }
    boolean byStation = columns.stream().anyMatch(column -> column.source() == Source.STATION);
    for (int i = 0; i < arguments.size(); i++) {
      Key key = function.keys().get(i);
      if (columns.get(key.index()).type() == TableColumn.Type.TIME) {
        // A station has one row of each time, so only sums over stations save any.
        return key.rounding() == null && byStation
            ? null
            : new ScanHint.Sums(
                quantities,
                arguments.get(i),
                Rounding.timeKeys(arguments.get(i)),
                byStation,
                false);
      }
    }
    return new ScanHint.Sums(quantities, "", Rounding.timeKeys(""), byStation, false);
  }

  /**
   * The columns of what a function makes of rows: counts are numbers, of whatever was counted.
   *
   * @param name as for {@link #of}
   */
  public static List<TableColumn> after(
      String name, List<TableColumn> columns, List<String> arguments) {
    return name.equals("orderByCount") ? counted(columns, keys(name, columns, arguments)) : columns;
  }

  private static List<TableColumn> counted(List<TableColumn> columns, List<Key> keys) {
    var after = new ArrayList<TableColumn>();
    for (int i = 0; i < columns.size(); i++) {
      int index = i;
      TableColumn column = columns.get(i);
      boolean same =
          column.type() == TableColumn.Type.TEXT
              || keys.stream().anyMatch(key -> key.index() == index);
      after.add(same ? column : new TableColumn(column.name(), Source.VALUE, COUNT, "count"));
    }
    return after;
  }

  private static void demandNoTime(String name, List<TableColumn> columns, List<Key> keys) {
    for (int i = 0; i < columns.size(); i++) {
      int index = i;
      if (columns.get(i).type() == TableColumn.Type.TIME
          && keys.stream().noneMatch(key -> key.index() == index)) {
        throw new InvalidQueryException(
            "%s: times cannot be summed; leave %s out of the variables, or group by it, as in station,time/1day"
                .formatted(name, columns.get(i).name()));
      }
    }
  }

  static List<String> some(String name, List<String> arguments) {
    if (arguments.isEmpty()) {
      throw new InvalidQueryException(name + ": specify at least one column, as in station,time");
    }
    return arguments;
  }

  /** Replaces a final {@code time,1hour}, the older spelling of {@code time/1hour}. */
  static List<String> withInterval(List<TableColumn> columns, List<String> arguments) {
    int last = arguments.size() - 1;
    String interval = arguments.get(last);
    if (last == 0
        || interval.contains("/")
        || columns.stream().anyMatch(column -> column.name().equals(interval))) {
      return arguments;
    }
    var joined = new ArrayList<>(arguments.subList(0, last));
    joined.set(last - 1, arguments.get(last - 1) + "/" + interval);
    return joined;
  }

  static int limit(String text) {
    if (text.matches("[0-9]{1,7}")) {
      int limit = Integer.parseInt(text);
      if (limit >= 1 && limit <= LIMIT_MAX) {
        return limit;
      }
    }
    throw new InvalidQueryException(
        "orderByLimit: '%s' is not a number of rows; write it last, as in station,10"
            .formatted(text));
  }

  private static int number(String name, List<TableColumn> columns, String argument) {
    int index = index(name, columns, argument);
    if (columns.get(index).type() == TableColumn.Type.TEXT) {
      throw new InvalidQueryException(
          "%s: %s holds texts; the last column must hold numbers or times"
              .formatted(name, argument));
    }
    return index;
  }

  static List<Key> keys(String name, List<TableColumn> columns, List<String> arguments) {
    var keys = new ArrayList<Key>();
    for (String argument : arguments) {
      int slash = argument.indexOf('/');
      int index = index(name, columns, slash < 0 ? argument : argument.substring(0, slash).strip());
      TableColumn column = columns.get(index);
      if (slash >= 0 && column.type() == TableColumn.Type.TEXT) {
        throw new InvalidQueryException(
            "%s: %s holds texts, which have no intervals".formatted(name, column.name()));
      }
      keys.add(
          new Key(
              index,
              slash < 0
                  ? null
                  : Rounding.parse(
                      name,
                      argument.substring(slash + 1),
                      column.type() == TableColumn.Type.TIME)));
    }
    return keys;
  }

  private static int index(String name, List<TableColumn> columns, String wanted) {
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).name().equals(wanted)) {
        return i;
      }
    }
    throw UnknownColumn.error("%s: col=%s is not in results variables.".formatted(name, wanted));
  }
}
