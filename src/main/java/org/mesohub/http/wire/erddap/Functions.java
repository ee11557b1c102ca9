package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.http.wire.table.RowFunction;
import org.mesohub.http.wire.table.RowFunctions;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.storage.scan.InvalidQueryException;

/** Functions of a query: {@code distinct()}, {@code orderByMax("station,time")}, ... */
final class Functions {
  private static final Pattern CALL = Pattern.compile("([A-Za-z]+)\\((.*)\\)", Pattern.DOTALL);

  private static final Set<String> NAMES =
      Set.of(
          "orderBy",
          "orderByDescending",
          "orderByMax",
          "orderByMin",
          "orderByMinMax",
          "orderByLimit",
          "orderByClosest",
          "orderByMean",
          "orderBySum",
          "orderByCount");

  private static final Set<String> SELECTING =
      Set.of("orderByMax", "orderByMin", "orderByMinMax", "orderByLimit", "orderByClosest");

  private Functions() {}

  /**
   * A function as written.
   *
   * @param arguments parts separated by commas
   */
  record Call(String name, List<String> arguments) {
    /** A fresh function over rows of these columns. */
    RowFunction over(List<TableColumn> columns) {
      return name.equals("distinct")
          ? RowFunctions.distinct(columns)
          : RowFunctions.of(name, columns, arguments);
    }

    /** The columns of what comes out. */
    List<TableColumn> after(List<TableColumn> columns) {
      return RowFunctions.after(name, columns, arguments);
    }

    /** Whether it is a statistic of values. The first or last row in time is none. */
    boolean isStatistic() {
      return switch (name) {
        case "orderByMean", "orderBySum", "orderByCount" -> true;
        case "orderByMax", "orderByMin", "orderByMinMax" ->
            arguments.isEmpty() || !arguments.getLast().equals("time");
        default -> false;
      };
    }

    /** Whether it returns every observation that it is given. */
    boolean onlySorts() {
      return Set.of("orderBy", "orderByDescending", "distinct").contains(name);
    }

    /** Whether some rows may contribute nothing to its result. */
    boolean dropsRows() {
      return SELECTING.contains(name);
    }

    /** Whether it leaves the latest row of each group, and no group is a period of time. */
    boolean seeksLatest() {
      return name.equals("orderByMax")
          && arguments.getLast().equals("time")
          && arguments.stream().filter(one -> one.split("/", -1)[0].strip().equals("time")).count()
              == 1;
    }

    /** Whether it leaves the latest row of each station. */
    boolean isLatest() {
      return name.equals("orderByMax")
          && arguments.getLast().equals("time")
          && arguments.contains("station")
          && Set.of("station", "network", "time").containsAll(arguments);
    }
  }

  /** The call that a part of a query is; empty when it is a constraint. */
  static Optional<Call> parse(String part) {
    Matcher call = CALL.matcher(part);
    if (!call.matches()) {
      return Optional.empty();
    }
    String name = call.group(1);
    String inside = call.group(2).strip();
    if (name.equals("distinct") && inside.isEmpty()) {
      return Optional.of(new Call("distinct", List.of()));
    }
    if (!NAMES.contains(name) && !Set.of("units", "addVariablesWhere").contains(name)) {
      throw new InvalidQueryException(
          "%s: no such function; supported functions are distinct() and %s"
              .formatted(name, String.join(", ", NAMES.stream().sorted().toList())));
    }
    if (inside.length() < 2 || !inside.startsWith("\"") || !inside.endsWith("\"")) {
      throw new InvalidQueryException(
          "%s: its argument must be in double quotes, as in orderByMax(\"station,time\")"
              .formatted(name));
    }
    var arguments = new ArrayList<String>();
    String list =
        name.equals("addVariablesWhere") ? inside.replace("\"", "") : DapText.unquoted(inside);
    for (String argument : list.split(",", -1)) {
      if (!argument.isBlank()) {
        arguments.add(argument.strip());
      }
    }
    return Optional.of(new Call(name, arguments));
  }

  /** Whether units are wanted in UCUM. */
  static boolean isUcum(Call units) {
    String style =
        units.arguments().isEmpty() ? "" : units.arguments().get(0).toUpperCase(Locale.ROOT);
    if (!Set.of("UCUM", "UDUNITS").contains(style)) {
      throw new InvalidQueryException("units: write units(\"UDUNITS\") or units(\"UCUM\")");
    }
    return style.equals("UCUM");
  }
}
