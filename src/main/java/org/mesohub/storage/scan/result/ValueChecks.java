package org.mesohub.storage.scan.result;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.ValueRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Verdict;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Change.Grade;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.ValueMark;
import org.mesohub.storage.scan.aggregate.RunBounds;

/**
 * Quality control of single values: a range check against the variable dictionary, the quality
 * flags of their source, and the flags that people have set, which override both.
 */
public final class ValueChecks {
  private static final int OUT_OF_RANGE = 1;
  private static final int REFUSED_BY_SOURCE = 2;
  private static final int BAD = 4;

  /** Only marked, never removed. */
  private static final int SUSPECT = 8;

  private static final int UNADJUSTABLE = 16;

  /** Only marked, like the next. */
  private static final int ESTIMATED = 32;

  private static final int REPLACED = 64;

  private static final int FAILED = OUT_OF_RANGE | REFUSED_BY_SOURCE | BAD | UNADJUSTABLE;

  /** By bit. */
  private static final List<String> WORDS =
      List.of(
          ValueMark.RANGE,
          ValueMark.SOURCE,
          ValueMark.BAD,
          ValueMark.SUSPECT,
          ValueMark.UNADJUSTABLE,
          ValueMark.ESTIMATED,
          ValueMark.REPLACED);

  /** By the low six bits of a state: the value of the last digit; NaN for no value. */
  private static final double[] STEPS = new double[Long.SIZE];

  static {
    Arrays.setAll(
        STEPS,
        state ->
            CellState.scale(state) <= CellState.SCALE_MAX
                ? Decimal.toDouble(1, state)
                : Double.NaN);
  }

  private ValueChecks() {}

  /**
   * Per row what a value failed, as bits; null when none did.
   *
   * @param bounds of the values, as {@link ColumnarRows#bounds}
   */
  private static byte @Nullable [] failures(
      Function<Column, @Nullable ColumnVector> others,
      IntFunction<StationKey> stations,
      ColumnVector cells,
      @Nullable ValueRange bounds,
      int rows) {
    Column column = cells.column();
    ValueRange range = VariableDictionary.range(column).orElse(null);
    // The slack of a range exceeds the rounding of the bounds. They ignore a float that is NaN.
    if (range != null
        && bounds != null
        && cells instanceof ColumnVector.Decimals
        && bounds.min() >= range.min()
        && bounds.max() <= range.max()) {
      range = null;
    }
    byte[] failures = null;
    for (int row = 0;
        range != null && (row = nextDoubtful(cells, range, row, rows)) < rows;
        row++) {
      if (cells.isPresent(row) && !range.contains(cells.doubleAt(row))) {
        failures = failures == null ? new byte[rows] : failures;
        failures[row] = OUT_OF_RANGE;
      }
    }
    if (others.apply(VariableDictionary.flags(column)) instanceof ColumnVector.Texts flags) {
      var verdicts = new Verdict[flags.dictionary().length];
      var atSynoptic = new Verdict[verdicts.length];
      var isEstimate = new boolean[verdicts.length];
      for (int row = 0; row < rows; row++) {
        if (!flags.isPresent(row) || !cells.isPresent(row)) {
          continue;
        }
        int code = flags.codes()[row];
        if (verdicts[code] == null) {
          verdicts[code] = Verdict.of(flags.dictionary()[code], false);
          atSynoptic[code] = Verdict.of(flags.dictionary()[code], true);
          isEstimate[code] = Verdict.isEstimate(flags.dictionary()[code]);
        }
        Verdict verdict =
            verdicts[code] != atSynoptic[code] && Verdict.isSynoptic(stations.apply(row).network())
                ? atSynoptic[code]
                : verdicts[code];
        if (verdict == Verdict.FAILED || isEstimate[code]) {
          failures = failures == null ? new byte[rows] : failures;
          failures[row] |= (byte) (verdict == Verdict.FAILED ? REFUSED_BY_SOURCE : ESTIMATED);
        }
      }
    }
    return failures;
  }

  /**
   * The first row from one on that may be out of range. It needs no division, since the slack of a
   * range exceeds the error of the product.
   */
  private static int nextDoubtful(ColumnVector cells, ValueRange range, int from, int rows) {
    if (!(cells instanceof ColumnVector.Decimals decimals)) {
      return from;
    }
    byte[] states = decimals.states();
    long[] digits = decimals.unscaled();
    double min = range.min();
    double max = range.max();
    for (int row = from; row < rows; row++) {
      double value = (double) digits[row] * STEPS[states[row] & (Long.SIZE - 1)];
      if (value < min || value > max) {
        return row;
      }
    }
    return rows;
  }

  /** Adds the flags of people to the failures of some values. */
  private static byte @Nullable [] graded(
      byte @Nullable [] failures, RuleCoverage coverage, ColumnVector cells, int rows) {
    List<RuleCoverage.Flagged> flags = coverage.flags(cells.column());
    if (flags.isEmpty()) {
      return failures;
    }
    byte[] all = failures == null ? new byte[rows] : failures;
    byte[] states = cells.states();
    byte[] automatic = failures == null ? null : failures.clone();
    for (RuleCoverage.Flagged flag : flags) {
      int mark = flag.grade() == Grade.BAD ? BAD : SUSPECT;
      for (int row = flag.from(); row < flag.to(); row++) {
        boolean passes = flag.grade() == Grade.GOOD || states[row] < 0;
        int found = automatic == null ? 0 : automatic[row];
        all[row] = (byte) (passes ? found & ESTIMATED : mark | found);
      }
    }
    return all;
  }

  /** Marks the values that their adjustment has made missing, unless they are flagged as bad. */
  private static byte @Nullable [] withUnadjustable(
      byte @Nullable [] marks,
      RuleCoverage coverage,
      ColumnVector stored,
      ColumnVector adjusted,
      int rows) {
    if (!coverage.covers(stored.column())) {
      return marks;
    }
    byte[] all = marks;
    @Nullable Grade[] grades = coverage.grades(stored.column());
    byte[] before = stored.states();
    byte[] after = adjusted.states();
    for (int row = 0; row < rows; row++) {
      if (before[row] >= 0 && after[row] < 0 && (grades == null || grades[row] != Grade.BAD)) {
        all = all == null ? new byte[rows] : all;
        all[row] = UNADJUSTABLE;
      }
    }
    return all;
  }

  /** The cells, missing where they are out of range. */
  public static ColumnVector inRange(ColumnVector cells, int rows) {
    var review = new Review(Quality.REMOVE, Rules.NONE, false);
    return reviewed(
        review, RuleCoverage.NONE, none -> null, row -> new StationKey("", ""), null, cells, rows);
  }

  /**
   * One of the columns of some rows after a review: adjusted, and missing where it failed. Throws
   * as {@link #adjustedOrRefused} does.
   */
  public static ColumnVector reviewed(
      Review review, RuleCoverage coverage, ColumnarRows all, ColumnVector cells, int rows) {
    ColumnVector adjusted = adjustedOrRefused(review, coverage, cells, rows);
    return reviewed(review, coverage, all::column, all::stationAt, all, adjusted, rows);
  }

  /** As {@link #reviewed}, but a value that cannot be adjusted is missing. */
  public static ColumnVector reviewedOrMissing(
      Review review, RuleCoverage coverage, ColumnarRows all, ColumnVector cells, int rows) {
    ColumnVector adjusted = coverage.adjustOrMissing(cells);
    return reviewed(review, coverage, all::column, all::stationAt, all, adjusted, rows);
  }

  /**
   * The cells after their adjustments. Conditions, rankings and sums cannot name a value that they
   * leave out, so an inapplicable adjustment throws, unless its values are removed as bad.
   */
  static ColumnVector adjustedOrRefused(
      Review review, RuleCoverage coverage, ColumnVector cells, int rows) {
    if (review.quality() == Quality.REMOVE) {
      ColumnVector adjusted = coverage.adjustOrMissing(cells);
      if (adjusted == cells || withUnadjustable(null, coverage, cells, adjusted, rows) == null) {
        return adjusted;
      }
    }
    return coverage.adjust(cells);
  }

  /**
   * The cells at {@link Hits#picks} after a review. A value that cannot be adjusted is missing, and
   * {@link #adjusted} names it.
   */
  static ColumnVector reviewedOfPicked(
      Review review, RuleCoverage coverage, Hits hits, ColumnVector cells, int rows) {
    ColumnVector adjusted = coverage.adjustOrMissing(cells);
    return reviewed(review, coverage, hits::picked, pickedStations(hits), hits, adjusted, rows);
  }

  /** Null unless the values are as they are stored. */
  private static @Nullable ValueRange bounds(
      @Nullable ColumnarRows all, RuleCoverage coverage, Column column) {
    return all == null || coverage.covers(column) ? null : all.bounds(column);
  }

  private static IntFunction<StationKey> pickedStations(Hits hits) {
    int[] picks = hits.picks();
    return row -> hits.stationAt(picks == null ? row : picks[row]);
  }

  private static ColumnVector reviewed(
      Review review,
      RuleCoverage coverage,
      Function<Column, @Nullable ColumnVector> others,
      IntFunction<StationKey> stations,
      @Nullable ColumnarRows all,
      ColumnVector cells,
      int rows) {
    boolean removes = review.quality() == Quality.REMOVE;
    if (cells instanceof ColumnVector.Texts || !(removes || review.withoutBad())) {
      return cells;
    }
    ValueRange bounds = bounds(all, coverage, cells.column());
    byte[] automatic = removes ? failures(others, stations, cells, bounds, rows) : null;
    byte[] failures = graded(automatic, coverage, cells, rows);
    if (failures == null) {
      return cells;
    }
    byte[] states = Arrays.copyOf(cells.states(), rows);
    for (int row = 0, end; row < rows; row = end) {
      end = RunBounds.end(failures, row, rows);
      if ((failures[row] & FAILED) != 0) {
        Arrays.fill(states, row, end, CellState.MISSING);
      }
    }
    return cells instanceof ColumnVector.Decimals decimals
        ? new ColumnVector.Decimals(cells.column(), rows, states, decimals.unscaled())
        : new ColumnVector.Floats(
            cells.column(), rows, states, ((ColumnVector.Floats) cells).values());
  }

  /**
   * The cells of {@link Quality#FAILED_CHECKS}; null when nothing failed.
   *
   * @param quality with {@link Quality#KEEP}, only the flags of people are marked
   * @param columns of the result, whose labels the marks have
   * @param sources stored columns of each
   * @param valuesBelow a failed value over fewer seconds is written into its mark
   */
  static @Nullable ColumnVector marks(
      Hits hits,
      Quality quality,
      RuleCoverage coverage,
      List<Column> columns,
      List<List<Column>> sources,
      int valuesBelow,
      int rows) {
    boolean checks = quality != Quality.KEEP;
    return labelled(
        Quality.FAILED_CHECKS,
        columns,
        sources,
        rows,
        (column, source) -> {
          ColumnVector stored = checks || coverage.covers(source) ? hits.picked(source) : null;
          if (stored == null) {
            return null;
          }
          ColumnVector cells = coverage.adjustOrMissing(stored);
          ValueRange bounds = bounds(hits, coverage, source);
          byte[] automatic =
              checks ? failures(hits::picked, pickedStations(hits), cells, bounds, rows) : null;
          boolean hasValues = column.intervalSeconds() < valuesBelow;
          byte[] failures =
              withEstimates(
                  withUnadjustable(
                      graded(automatic, coverage, stored, rows), coverage, stored, cells, rows),
                  coverage.estimated(stored),
                  valuesBelow > 0 ? ESTIMATED | REPLACED : ESTIMATED,
                  rows);
          if (failures == null) {
            return null;
          }
          return new RowLabels.Marks(
              failures,
              ValueChecks::words,
              hasValues
                  ? failedValues(
                      failures,
                      CellConversion.apply(coverage.beforeEstimates(stored), rows, column, true))
                  : null);
        });
  }

  /** Gives the estimated rows one mark in place of any other. */
  private static byte @Nullable [] withEstimates(
      byte @Nullable [] marks, BitSet estimated, int mark, int rows) {
    if (estimated.isEmpty()) {
      return marks;
    }
    byte[] all = marks == null ? new byte[rows] : marks;
    estimated.stream().forEach(row -> all[row] = (byte) mark);
    return all;
  }

  /** By row, the value if it has failed or was replaced; otherwise NaN. */
  private static IntToDoubleFunction failedValues(byte[] failures, ColumnVector cells) {
    return row ->
        (failures[row] & (FAILED | REPLACED)) != 0 && cells.isPresent(row)
            ? cells.doubleAt(row)
            : Double.NaN;
  }

  private static String words(int failure) {
    var words = new StringJoiner(",", ":", "");
    for (int bit = 0; bit < WORDS.size(); bit++) {
      if ((failure >> bit & 1) != 0) {
        words.add(WORDS.get(bit));
      }
    }
    return words.toString();
  }

  /** The cells of {@link Quality#ADJUSTED}, as {@link #marks}. */
  static @Nullable ColumnVector adjusted(
      Hits hits,
      RuleCoverage coverage,
      List<Column> columns,
      List<List<Column>> sources,
      int rows) {
    return coverage.isEmpty()
        ? null
        : labelled(
            Quality.ADJUSTED,
            columns,
            sources,
            rows,
            (column, source) -> {
              boolean[] adjusted = coverage.adjusted(source);
              ColumnVector cells = coverage.covers(source) ? hits.picked(source) : null;
              if (cells == null) {
                return null;
              }
              byte[] states = cells.states();
              byte[] marks = adjusted == null ? null : new byte[rows];
              for (int row = 0; adjusted != null && marks != null && row < rows; row++) {
                marks[row] = (byte) (adjusted[row] && states[row] >= 0 ? 1 : 0);
              }
              marks =
                  withUnadjustable(marks, coverage, cells, coverage.adjustOrMissing(cells), rows);
              marks = withEstimates(marks, coverage.estimated(cells), ESTIMATED, rows);
              return marks == null
                  ? null
                  : new RowLabels.Marks(marks, mark -> mark == 1 ? "" : words(mark), null);
            });
  }

  /**
   * A text column that names values of each row; null if it would name none.
   *
   * @param marks of a column of the result, and one of its sources; null for none
   */
  private static @Nullable ColumnVector labelled(
      Column target,
      List<Column> columns,
      List<List<Column>> sources,
      int rows,
      BiFunction<Column, Column, RowLabels.@Nullable Marks> marks) {
    RowLabels labels = null;
    for (int i = 0; i < columns.size(); i++) {
      for (Column source : sources.get(i)) {
        RowLabels.Marks own =
            source.kind() == ValueKind.TEXT ? null : marks.apply(columns.get(i), source);
        if (own != null) {

          labels = labels == null ? new RowLabels(rows) : labels;
          labels.append(VariableDictionary.label(columns.get(i)), own);
        }
      }
    }
    return labels == null ? null : labels.vector(target);
  }
}
