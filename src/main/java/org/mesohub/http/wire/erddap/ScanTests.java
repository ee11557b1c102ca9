package org.mesohub.http.wire.erddap;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.mesohub.http.wire.pattern.MatchBudget;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.RowTests;
import org.mesohub.storage.scan.ScanHint;

/** Turns the constraints that a selection cannot express into {@link RowTests}. */
final class ScanTests {
  private static final List<TimeRange> ALWAYS = List.of(TimeRange.ALL);

  private ScanTests() {}

  /** Whether a scan can apply all constraints of a request. */
  static boolean areComplete(TableRequest request) {
    return request.rest().stream().allMatch(one -> isOnKey(one) || isOnValue(request, one));
  }

  private static boolean isOnKey(Constraint constraint) {
    Source source = constraint.column().source();
    return source == Source.STATION || source == Source.NETWORK;
  }

  private static boolean isOnValue(TableRequest request, Constraint constraint) {
    TableColumn column = constraint.column();
    return !request.derives()
        && column.type() == TableColumn.Type.NUMBER
        && constraint.pattern() == null
        && !(request.places().fills(column) && Places.dependsOnRow(column));
  }

  /** A hint for the rows that pass those constraints that a scan can apply. */
  static ScanHint filtering(TableRequest request, ScanHint rows) {
    var name = new StringBuilder(request.places().toString());
    var onKeys = new ArrayList<Constraint>();
    var values = new ArrayList<RowTests.Interval>();
    for (Constraint one : request.rest()) {
      if (isOnKey(one)) {
        onKeys.add(one);
      } else if (isOnValue(request, one)) {
        values.add(interval(one, request.places()));
      } else {
        continue;
      }
      name.append(one.column()).append(one.op()).append(one.text().length());
      name.append(' ').append(one.text());
    }
    if (onKeys.isEmpty() && values.isEmpty()) {
      return rows;
    }
    var tests =
        new RowTests(name.toString(), onKeys.isEmpty() ? null : new Stations(onKeys), values);
    return new ScanHint.Filtered(tests, rows);
  }

  private static RowTests.Interval interval(Constraint constraint, Places places) {
    TableColumn column = constraint.column();
    Constraint.Op op = constraint.op();
    double number = constraint.number();
    double min =
        switch (op) {
          case LT, LE -> Double.NEGATIVE_INFINITY;
          case GT -> Math.nextUp(number);
          default -> number;
        };
    double max =
        switch (op) {
          case GT, GE -> Double.POSITIVE_INFINITY;
          case LT -> Math.nextDown(number);
          default -> number;
        };
    boolean outside = op == Constraint.Op.NE;
    if (Double.isNaN(number)) { // every value differs from it, and none compares otherwise
      min = outside ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
      max = -min;
      outside = false;
    }
    Function<StationKey, List<TimeRange>> missing = null;
    if (places.fills(column)) {
      missing = station -> places.passing(column, constraint::accepts, station);
    } else if (constraint.accepts(Double.NaN)) {
      missing = station -> ALWAYS;
    }
    return new RowTests.Interval(
        Objects.requireNonNull(column.quantity()), min, max, outside, missing);
  }

  /** Tests each station once, as far as memory allows. Thread-safe. */
  private static final class Stations implements Predicate<StationKey> {
    private static final int KNOWN_MAX = 32_768;

    /** A test spares at least so many rows theirs, and gets their budget. */
    private static final int ROWS_PER_TEST = 8;

    private final MatchBudget budget = new MatchBudget();
    private final List<Predicate<StationKey>> tests = new ArrayList<>();
    private final Map<StationKey, Boolean> known = new ConcurrentHashMap<>();

    Stations(List<Constraint> constraints) {
      for (Constraint constraint : constraints) {
        Predicate<String> test = constraint.textTest(budget);
        boolean onId = constraint.column().source() == Source.STATION;
        tests.add(station -> test.test(onId ? station.station() : station.network()));
      }
    }

    @Override
    public boolean test(StationKey station) {
      Boolean passes = known.get(station);
      return passes == null ? compute(station) : passes;
    }

    private synchronized boolean compute(StationKey station) {
      budget.addRows(ROWS_PER_TEST);
      boolean passes = true;
      for (Predicate<StationKey> test : tests) {
        passes = passes && test.test(station);
      }
      if (known.size() == KNOWN_MAX) {
        known.clear();
      }
      known.put(station, passes);
      return passes;
    }
  }
}
