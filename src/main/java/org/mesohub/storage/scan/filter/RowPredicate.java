package org.mesohub.storage.scan.filter;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.Bounds;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RowTests;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.result.ColumnarRows;
import org.mesohub.storage.scan.result.Projection;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.scan.result.ValueChecks;

/**
 * The predicate of a query, compiled for the columns of its plan. A row matches when it is inside
 * the box and, for each condition, some column of the variable has a value that satisfies it.
 * Immutable.
 *
 * @param clauses per condition the tests of its columns, one of which must hold
 * @param box position test, null for none
 * @param exempt names rows that match whatever their values; null for none
 * @param review what is done to values before they are tested
 * @param flags the stored quality flags of the tested columns, where the review needs them
 * @param stations tests the stored id of a row's station; null for no test
 * @param intervals further tests, all of which must hold
 */
public record RowPredicate(
    List<List<ColumnPredicate>> clauses,
    @Nullable BoundingBoxPredicate box,
    @Nullable VersionRead exempt,
    Review review,
    List<Column> flags,
    @Nullable Predicate<StationKey> stations,
    List<IntervalPredicate> intervals) {
  public static final RowPredicate TRUE = new RowPredicate(List.of(), null);

  RowPredicate(List<List<ColumnPredicate>> clauses, @Nullable BoundingBoxPredicate box) {
    this(clauses, box, null, Review.NONE, List.of(), null, List.of());
  }

  /** With the condition that one of some columns has a value. Call it before {@link #checking}. */
  public RowPredicate requiringAny(List<Column> columns) {
    var all = new ArrayList<>(clauses);
    all.add(columns.stream().<ColumnPredicate>map(ColumnPredicate.Present::new).toList());
    return new RowPredicate(all, box, exempt, review, flags, stations, intervals);
  }

  /** Tests values after the review of a query over some stored columns. */
  public RowPredicate checking(Review all, List<Column> stored) {
    if (all.isIdentity() || (clauses.isEmpty() && (box == null || all.moves().isEmpty()))) {
      return this;
    }
    Set<Column> tested = columns();
    return new RowPredicate(
        clauses,
        box == null ? null : box.after(all.moves()),
        exempt,
        all.covering(tested, stored),
        all.quality() == Quality.REMOVE
            ? tested.stream().map(VariableDictionary::flags).filter(stored::contains).toList()
            : List.of(),
        stations,
        intervals);
  }

  /**
   * Adds the tests of a query's {@link ScanHint.Filtered} hint, if it has one.
   *
   * @param currentId maps a stored id to the one that the tests expect
   * @param planned the stored columns of the query
   */
  public RowPredicate withHint(
      Query query, Review all, UnaryOperator<StationKey> currentId, List<Column> planned) {
    if (!(query.hint() instanceof ScanHint.Filtered filtered)) {
      return this;
    }
    Set<Column> returned = Projection.named(query.variables(), planned);
    var tests = new ArrayList<IntervalPredicate>();
    RowTests stored = filtered.tests().ofStoredIds(currentId);
    for (RowTests.Interval test : stored.values()) {
      var column = new ShownColumn(test.quantity(), returned, planned, all);
      tests.add(new IntervalPredicate(test, column));
    }

    return new RowPredicate(
        tests.isEmpty() ? clauses : List.of(),
        box,
        exempt,
        review,
        flags,
        stored.stations(),
        tests);
  }

  /** With one more test, whose {@link RowTests.Interval#missing} is the same for all stations. */
  public RowPredicate and(RowTests.Interval test, ShownColumn column) {
    var tests = new ArrayList<>(intervals);
    tests.add(0, new IntervalPredicate(test, column));
    return new RowPredicate(clauses, box, exempt, review, flags, stations, tests);
  }

  /** The same for a version read. */
  public RowPredicate exempting(VersionRead read) {
    return read.unfiltered().containsAll(VersionRead.UNFILTERED.unfiltered())
        ? TRUE
        : new RowPredicate(
            clauses,
            box == null ? null : box.keepingUnplaced(),
            read,
            review,
            flags,
            stations,
            intervals);
  }

  public boolean isTrue() {
    return clauses.isEmpty() && box == null && stations == null && intervals.isEmpty();
  }

  /** Columns that must be decoded. */
  public Set<Column> columns() {
    var columns = new LinkedHashSet<Column>();
    clauses.forEach(tests -> tests.forEach(test -> columns.add(test.column())));
    if (box != null) {
      columns.addAll(box.latitudes());
      columns.addAll(box.longitudes());
    }
    columns.addAll(flags);
    columns.addAll(review.context());
    intervals.forEach(test -> columns.addAll(test.column().columns()));
    return columns;
  }

  /**
   * Whether blocks may have a row that matches; holds for folded rows too, whose cells are cells of
   * some version.
   */
  public boolean mayMatch(BlockStats stats) {
    return (exempt != null && stats.overlaps(exempt)) || valuesMayMatch(stats);
  }

  /** The same without the exemptions of a version read. */
  public boolean valuesMayMatch(ZoneMap stats) {
    StationKey station = stats.onlyStation();
    if ((stations != null && station != null && !stations.test(station))
        || (box != null && !box.mayMatch(stats))) {
      return false;
    }
    for (IntervalPredicate test : intervals) {
      if (!test.mayMatch(stats)) {
        return false;
      }
    }
    for (List<ColumnPredicate> tests : clauses) {
      boolean may = false;
      for (ColumnPredicate test : tests) {
        may = may || (!stats.isAbsent(test.column()) && mayMatch(test, stats));
      }
      if (!may) {
        return false;
      }
    }
    return true;
  }

  private boolean mayMatch(ColumnPredicate test, ZoneMap stats) {
    if (review.moves().covers(stats.onlyStation(), test.column())) {
      return true;
    }
    double min = stats.min(test.column());
    double max = stats.max(test.column());
    if (review.rules().isEmpty() || Double.isNaN(min)) {
      return review.rules().hasEstimates() || test.mayMatch(min, max);
    }
    Bounds bounds = stats.reviewed(Bounds.of(min, max), test.column(), review.rules());
    return test.mayMatch(bounds.lower(), bounds.upper());
  }

  /** Clears {@code keep} where a row does not match. */
  public void narrow(ColumnarRows cells, int rows, boolean[] keep) {
    if (exempt == null) {
      test(cells, rows, keep);
      return;
    }
    boolean[] before = keep.clone();
    test(cells, rows, keep);
    exempt.restore(cells, rows, before, keep);
  }

  private void test(ColumnarRows cells, int rows, boolean[] keep) {
    if (stations != null) {
      testStations(stations, cells, rows, keep);
    }
    if (box != null) {
      box.narrow(cells, rows, keep);
    }
    for (IntervalPredicate test : intervals) {
      if (isEmpty(keep, rows)) {
        return;
      }
      test.narrow(cells, rows, keep);
    }
    if (clauses.isEmpty() || isEmpty(keep, rows)) {
      return;
    }
    var hit = new boolean[rows];
    RuleCoverage coverage = review.cover(cells, rows);
    for (List<ColumnPredicate> tests : clauses) {
      Arrays.fill(hit, false);
      for (ColumnPredicate test : tests) {
        // Conversions and adjustments round by the digits of a value; nothing else depends on them.
        ColumnVector vector =
            test.ignoresDigits() && coverage.isEmpty()
                ? checked(test, cells.numbers(test.column()), cells, coverage, rows)
                : checked(test, cells.column(test.column()), cells, coverage, rows);
        if (vector == null) {
          continue;
        }
        if (test instanceof ColumnPredicate.Substitute substitute) {
          markSubstitute(substitute, vector, cells, coverage, hit);
        } else {
          test.mark(vector, rows, hit);
        }
      }
      SelectionVector.intersect(keep, hit, rows);
    }
  }

  private static boolean isEmpty(boolean[] keep, int rows) {
    return rows == 0 || (!keep[0] && Arrays.equals(keep, 0, rows - 1, keep, 1, rows));
  }

  private static void testStations(
      Predicate<StationKey> test, ColumnarRows cells, int rows, boolean[] keep) {
    int[] codes = cells.station();
    for (int from = 0, to; from < rows; from = to) {
      to = RunBounds.end(codes, from, rows);
      if (!test.test(cells.stationAt(from))) {
        Arrays.fill(keep, from, to, false);
      }
    }
  }

  private void markSubstitute(
      ColumnPredicate.Substitute test,
      ColumnVector vector,
      ColumnarRows cells,
      RuleCoverage coverage,
      boolean[] hit) {
    int rows = hit.length;
    var own = new boolean[rows];
    test.mark(vector, rows, own);
    int[] left = IntStream.range(0, rows).filter(row -> own[row] && !hit[row]).toArray();
    for (int i = 0; i < test.preferred().size() && left.length > 0; i++) {
      Column column = test.preferred().get(i);
      ColumnVector preferred = checked(test, cells.column(column), cells, coverage, rows);
      if (preferred != null) {
        byte[] states = preferred.states();
        left =
            Arrays.stream(left)
                .filter(row -> !PlainNames.excludesLater(column, states[row]))
                .toArray();
      }
    }
    for (int row : left) {
      hit[row] = true;
    }
  }

  /** A search for any value passes over one that cannot be adjusted; a comparison refuses it. */
  private @Nullable ColumnVector checked(
      ColumnPredicate test,
      @Nullable ColumnVector vector,
      ColumnarRows cells,
      RuleCoverage coverage,
      int rows) {
    if (vector == null || review.isIdentity()) {
      return vector;
    }
    ColumnVector reviewed =
        test.acceptsAll()
            ? ValueChecks.reviewedOrMissing(review, coverage, cells, vector, rows)
            : ValueChecks.reviewed(review, coverage, cells, vector, rows);
    return review.moves().apply(reviewed, rows, cells, null);
  }

  /** Whether each row matches. */
  public boolean[] matches(ColumnarRows cells, int rows) {
    var keep = new boolean[rows];
    Arrays.fill(keep, true);
    narrow(cells, rows, keep);
    return keep;
  }
}
