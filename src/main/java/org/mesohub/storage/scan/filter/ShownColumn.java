package org.mesohub.storage.scan.filter;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.EmptyVectors;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.rules.Bounds;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.result.ColumnarRows;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.scan.result.ValueChecks;

/**
 * The values of one quantity exactly as a table shows them: reviewed, coalesced from its stored
 * columns and converted. Thread-safe.
 */
public final class ShownColumn {
  /** Converted values have at least two decimals. */
  private static final double ROUNDING = 0.011;

  /** Above the relative error of a bound, which is a float. */
  private static final double FLOAT_ERROR = 1e-6;

  /** Binary numbers are shown with at most nine decimals. */
  private static final double BINARY_ROUNDING = 1e-9;

  /** A larger value may not survive its conversion. */
  private static final double MAGNITUDE_MAX = 1e9;

  /** Different decimals with fewer digits have different doubles. */
  private static final long DIGITS_END = 1_000_000_000_000_000L;

  /** Converted values are memoized for digits in {@code PAGES} pages around zero. */
  private static final int PAGE_BITS = 9;

  private static final int PAGES = 512;
  private static final long DIGITS_BIAS = (long) PAGES << (PAGE_BITS - 1);

  /** Scales up to this one are memoized. */
  private static final int SCALE_MAX = 7;

  /**
   * @param numbers NaN where a row has no value
   * @param isExact whether the doubles compare like the decimals that they stand for
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Values(double[] numbers, boolean isExact) {}

  private final List<Column> stored = new ArrayList<>();
  private final List<Units.Conversion> conversions = new ArrayList<>();
  private final List<Column> read;
  private final Review review;
  private final Channels channels;
  private final @Nullable Trace trace;
  private final AtomicReferenceArray<double @Nullable []> pages =
      new AtomicReferenceArray<>((SCALE_MAX + 1) * PAGES);

  /**
   * @param returned the stored columns of the result, in its order
   * @param planned all stored columns of the query
   */
  public ShownColumn(
      Column quantity, Collection<Column> returned, List<Column> planned, Review review) {
    List<Column> wanted = Channels.quantities(List.of(quantity));
    for (Column column : returned) {
      Column plain = Objects.requireNonNullElse(PlainNames.plain(column), column);
      if (Channels.quantities(List.of(column, plain)).containsAll(wanted)
          && Units.convertible(column.unit(), quantity.unit())) {
        stored.add(column);
        conversions.add(Units.conversion(column.unit(), quantity.unit()));
      }
    }
    this.read = new ArrayList<>(stored);
    if (review.quality() == Quality.REMOVE) {
      stored.stream().map(VariableDictionary::flags).filter(planned::contains).forEach(read::add);
    }
    this.review = review.covering(stored, planned);
    read.addAll(this.review.context());
    this.channels = Channels.withPlainNames(stored, List.of(quantity));
    this.trace = Trace.of(quantity);
  }

  /** The stored columns that {@link #values} reads. */
  public List<Column> columns() {
    return read;
  }

  /** Bounds of the values of some rows; null if they have none. */
  public @Nullable Bounds bounds(ZoneMap stats) {
    double min = Double.POSITIVE_INFINITY;
    double max = Double.NEGATIVE_INFINITY;
    for (int i = 0; i < stored.size(); i++) {
      Column column = stored.get(i);
      Bounds own = Bounds.of(stats.min(column), stats.max(column));
      if (Double.isNaN(own.min())) {
        if (review.rules().hasEstimates() && !stats.isAbsent(column)) {
          return Bounds.of(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
        }
        continue;
      }
      own = review.rules().isEmpty() ? own : stats.reviewed(own, column, review.rules());
      double error = FLOAT_ERROR * Math.max(-own.lower(), own.upper()) + BINARY_ROUNDING;
      if (!Double.isFinite(error) || review.moves().covers(stats.onlyStation())) {
        return Bounds.of(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
      }
      Units.Conversion conversion = conversions.get(i);
      double rounding = conversion.isIdentity() ? 0 : ROUNDING;
      min = Math.min(min, conversion.apply(own.lower() - error) - rounding);
      max = Math.max(max, conversion.apply(own.upper() + error) + rounding);
      if (trace != null && rounding > 0 && trace.mayLieIn(own.lower(), own.upper())) {
        min = Math.min(min, trace.code().toDouble());
        max = Math.max(max, trace.code().toDouble());
      }
    }
    return min > max ? null : Bounds.of(min, max);
  }

  /** Whether every row surely has a value. */
  @SuppressWarnings("ReferenceEquality")
  public boolean isFull(ZoneMap stats) {
    if (stored.size() != 1
        || review.moves().covers(stats.onlyStation())
        || review.quality() == Quality.REMOVE) {
      return false;
    }
    Column column = stored.get(0);
    Bounds own = Bounds.of(stats.min(column), stats.max(column));
    return Math.max(-own.min(), own.max()) < MAGNITUDE_MAX
        && (review.rules().isEmpty()
            || (!review.withoutBad() && stats.reviewed(own, column, review.rules()) == own))
        && stats.isFull(column);
  }

  public Values values(ColumnarRows cells, int rows) {
    RuleCoverage coverage = review.cover(cells, rows);
    var numbers = new double[rows];
    // Conversions and adjustments round by the digits of a value; nothing else depends on them.
    if (stored.size() == 1
        && conversions.get(0).isIdentity()
        && coverage.isEmpty()
        && review.moves().isEmpty()
        && cells.numbers(stored.get(0)) instanceof ColumnVector.Decimals only) {
      ColumnVector checked = ValueChecks.reviewed(review, coverage, cells, only, rows);
      Values values = of((ColumnVector.Decimals) checked, numbers);
      if (values.isExact) {
        return values;
      }
    }
    var vectors = new ArrayList<ColumnVector>(stored.size());
    for (Column column : stored) {
      ColumnVector vector = cells.column(column);
      vectors.add(
          vector == null
              ? EmptyVectors.absent(column, rows)
              : review
                  .moves()
                  .apply(
                      ValueChecks.reviewed(review, coverage, cells, vector, rows),
                      rows,
                      cells,
                      null));
    }
    if (vectors.size() == 1
        && vectors.get(0) instanceof ColumnVector.Decimals only
        && lookUp(only.states(), only.unscaled(), numbers)) {
      return new Values(numbers, true);
    }
    return convert(vectors, numbers);
  }

  private Values convert(List<ColumnVector> vectors, double[] into) {
    int rows = into.length;
    var batch =
        new ObservationBatch(
            rows, List.of(new StationKey("", "")), new int[rows], new long[rows], vectors);
    return of((ColumnVector.Decimals) channels.apply(batch).columns().get(0), into);
  }

  private static Values of(ColumnVector.Decimals cells, double[] into) {
    byte[] states = cells.states();
    long[] digits = cells.unscaled();
    long magnitudes = 0;
    for (int from = 0, to; from < into.length; from = to) {
      to = RunBounds.end(states, from, into.length);
      if (states[from] < 0) {
        Arrays.fill(into, from, to, Double.NaN);
        continue;
      }
      double divisor = (double) Decimal.pow10(CellState.scale(states[from]));
      for (int row = from; row < to; row++) {
        into[row] = digits[row] / divisor;
        magnitudes |= digits[row] ^ (digits[row] >> (Long.SIZE - 1));
      }
    }
    return new Values(into, magnitudes < DIGITS_END);
  }

  /** Returns false if a cell is beyond the pages. */
  private boolean lookUp(byte[] states, long[] digits, double[] into) {
    for (int row = 0; row < into.length; row++) {
      if (states[row] < 0) {
        into[row] = Double.NaN;
        continue;
      }
      int scale = CellState.scale(states[row]);
      long biased = digits[row] + DIGITS_BIAS;
      if (biased < 0 || biased >= 2 * DIGITS_BIAS || scale > SCALE_MAX) {
        return false;
      }
      int number = scale * PAGES + (int) (biased >> PAGE_BITS);
      double[] page = pages.get(number);
      if (page == null && (page = load(number)) == null) {
        return false;
      }
      into[row] = page[(int) biased & ((1 << PAGE_BITS) - 1)];
    }
    return true;
  }

  /** Null if its values are not exact. */
  private double @Nullable [] load(int page) {
    var states = new byte[1 << PAGE_BITS];
    var digits = new long[states.length];
    Arrays.fill(states, (byte) (page / PAGES));
    Arrays.setAll(digits, i -> ((long) (page % PAGES) << PAGE_BITS) + i - DIGITS_BIAS);
    Values values =
        convert(
            List.of(new ColumnVector.Decimals(stored.get(0), states.length, states, digits)),
            new double[states.length]);
    pages.set(page, values.isExact ? values.numbers : null);
    return pages.get(page);
  }
}
