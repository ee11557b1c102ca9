package org.mesohub.query.series;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.quality.Bounds;
import org.mesohub.quality.Coverage;
import org.mesohub.query.Quality;
import org.mesohub.query.Query;
import org.mesohub.query.ScanHint;
import org.mesohub.query.result.Projection;
import org.mesohub.query.result.Review;
import org.mesohub.query.result.Vectors;
import org.mesohub.query.scan.ScanContext;
import org.mesohub.query.tile.Tile;
import org.mesohub.query.tile.TileBlock;
import org.mesohub.query.tile.TileIndex;
import org.mesohub.query.tile.TileReader;

/**
 * Drops rows that cannot have their station's extreme. The bounds of blocks that lie wholly in the
 * query's range give each station a value that it surely reaches; only rows near or beyond it pass.
 * Where rules cover parts of blocks, a station's most promising one is decoded for such a value.
 * The consumer still compares the rows, so ties and rounding are as without the filter.
 * Thread-safe.
 */
final class ExtremeFilter {
  /** Converted values have at least two decimals, so rounding reorders only closer ones. */
  private static final double ROUNDING = 0.011;

  /** Above the relative error of a bound, which is a float. */
  private static final double FLOAT_ERROR = 1e-6;

  /** A larger value may not survive conversion, and so proves nothing. */
  private static final double MAGNITUDE_MAX = 1e9;

  /** Rows strictly between the two are dropped. */
  private static final class Limits {
    double low = Double.POSITIVE_INFINITY;
    double high = Double.NEGATIVE_INFINITY;
    @Nullable Candidate lowest;
    @Nullable Candidate highest;

    void consider(Candidate one) {
      lowest = lowest == null || one.bounds.min() < lowest.bounds.min() ? one : lowest;
      highest = highest == null || one.bounds.max() > highest.bounds.max() ? one : highest;
    }
  }

  /** A block whose values after its rules are known only to lie within some bounds. */
  private record Candidate(PeriodRead read, int tile, int block, Bounds bounds) {}

  private static final Limits UNKNOWN = new Limits();

  private final ScanHint.Extreme wanted;
  private final Column column;
  private final Review review;
  private final double margin;
  private final List<PeriodRead> reads;
  private volatile @Nullable Map<StationKey, Limits> limits;

  private ExtremeFilter(
      ScanHint.Extreme wanted, Column column, Review review, List<PeriodRead> reads) {
    Units.Conversion conversion = Units.conversion(column.unit(), wanted.quantity().unit());
    this.wanted = wanted;
    this.column = column;
    this.review = review.covering(List.of(column));
    this.margin = ROUNDING / (conversion.apply(1) - conversion.apply(0));
    this.reads = reads;
  }

  /** Null unless the compared values are exactly those of one stored decimal column. */
  static @Nullable ExtremeFilter of(
      Query query, Review review, ScanContext scan, List<PeriodRead> reads) {
    if (!(query.hint() instanceof ScanHint.Extreme wanted)
        || !scan.predicate().isTrue()
        || query.quality() != Quality.KEEP
        || !query.units().equals("source")) {
      return null;
    }
    Set<Column> stored = Projection.named(List.of(wanted.quantity().variable()), scan.columns());
    Column only = stored.size() == 1 ? stored.iterator().next() : null;
    return only != null && only.kind() == ValueKind.DECIMAL && only.supersedes(wanted.quantity())
        ? new ExtremeFilter(wanted, only, review, reads)
        : null;
  }

  boolean mayMatch(SeriesBlock block) {
    Limits own = limitsOf(block);
    Bounds bounds = Bounds.of(block.min(column), block.max(column));
    if (!review.rules().isEmpty() && !Double.isNaN(bounds.min())) {
      bounds = block.reviewed(bounds, column, review.rules());
    }
    return passes(own, bounds.lower(), bounds.upper());
  }

  private boolean passes(Limits own, double min, double max) {
    return (wanted.maximum() && max >= own.high) || (wanted.minimum() && min <= own.low);
  }

  /** Sets {@code keep} for the passing rows of a block that {@link #mayMatch}. */
  void mark(SeriesBlock block, boolean[] keep) {
    Limits own = limitsOf(block);
    Coverage coverage = block.cover(review);
    if (coverage.isEmpty()) {
      TileBlock cells = Objects.requireNonNull(block.cells(block.tile.columns.indexOf(column)));
      for (int from = 0, run = 0; from < keep.length; from = cells.runEnd(run++)) {
        mark(own, cells.values(), cells.runState(run), from, cells.runEnd(run), keep);
      }
      return;
    }
    ColumnVector.Decimals cells = reviewed(block, coverage);
    for (int from = 0, to; from < keep.length; from = to) {
      to = Vectors.runEnd(cells.states(), from, keep.length);
      mark(own, cells.unscaled(), cells.states()[from], from, to, keep);
    }
  }

  private void mark(Limits own, long[] digits, byte state, int from, int to, boolean[] keep) {
    if (state < 0) {
      return;
    }
    double factor = (double) Decimal.pow10(CellState.scale(state));
    long low = wanted.minimum() ? (long) Math.ceil(own.low * factor) : Long.MIN_VALUE;
    long high = wanted.maximum() ? (long) Math.floor(own.high * factor) : Long.MAX_VALUE;
    for (int row = from; row < to; row++) {
      if (digits[row] >= high || digits[row] <= low) {
        keep[row] = true;
      }
    }
  }

  private Limits limitsOf(SeriesBlock block) {
    Map<StationKey, Limits> known = limits;
    return (known == null ? load() : known).getOrDefault(block.key(), UNKNOWN);
  }

  private synchronized Map<StationKey, Limits> load() {
    Map<StationKey, Limits> found = limits;
    if (found == null) {
      found = new LinkedHashMap<>(); // in the order of tiles
      for (PeriodRead read : reads) {
        tighten(read, found);
      }
      for (Limits own : found.values()) {
        decode(own, wanted.minimum() ? own.lowest : null);
        decode(own, wanted.maximum() ? own.highest : null);
      }
      limits = found;
    }
    return found;
  }

  private void tighten(PeriodRead read, Map<StationKey, Limits> found) {
    TileReader reader = read.reader();
    try {
      TileIndex keys = reader.index(read.keyFile());
      TileIndex cells = reader.index(read.files().get(read.scan().columns().indexOf(column)));
      for (int tile : read.tiles()) {
        tighten(read, tile, reader.tile(keys, tile), reader.tile(cells, tile), found);
      }
    } catch (IOException discarded) {
      // Looser limits only let more rows pass.
    }
  }

  private void tighten(
      PeriodRead read, int tile, Tile keys, Tile cells, Map<StationKey, Limits> found) {
    TimeRange range = read.range();
    for (int block = 0; block < keys.blocks(); block++) {
      Bounds bounds = Bounds.of(cells.min(block), cells.max(block));
      if (Double.isNaN(bounds.min())
          || !range.contains(keys.firstMicros(block))
          || !range.contains(keys.lastMicros(block))) {
        continue;
      }
      if (!review.rules().isEmpty()) {
        bounds = SeriesBlock.reviewed(bounds, column, review.rules(), keys, block);
      }
      Limits own = found.computeIfAbsent(keys.station(block), absent -> new Limits());
      if (bounds.attained()) {
        reach(own, bounds.min() + bounds.error(), bounds.max() - bounds.error());
      } else {
        own.consider(new Candidate(read, tile, block, bounds));
      }
    }
  }

  private void decode(Limits own, @Nullable Candidate one) {
    if (one != null && passes(own, one.bounds.lower(), one.bounds.upper())) {
      try {
        reach(own, new SeriesBlock(one.read.open(one.tile), one.block));
      } catch (IOException discarded) {
        // Looser limits only let more rows pass.
      }
    }
  }

  /** Notes that a station has two values. */
  private void reach(Limits own, double min, double max) {
    if (min > -MAGNITUDE_MAX && max < MAGNITUDE_MAX) {
      own.low = Math.min(own.low, min + margin + FLOAT_ERROR * Math.abs(min));
      own.high = Math.max(own.high, max - margin - FLOAT_ERROR * Math.abs(max));
    }
  }

  private void reach(Limits own, SeriesBlock block) {
    ColumnVector.Decimals cells = reviewed(block, block.cover(review));
    byte[] states = cells.states();
    long[] digits = cells.unscaled();
    for (int from = 0, to; from < cells.size(); from = to) {
      to = Vectors.runEnd(states, from, cells.size());
      long min = Long.MAX_VALUE;
      long max = Long.MIN_VALUE;
      for (int row = from; row < to; row++) {
        min = Math.min(min, digits[row]);
        max = Math.max(max, digits[row]);
      }
      if (states[from] >= 0) {
        reach(own, Decimal.toDouble(min, states[from]), Decimal.toDouble(max, states[from]));
      }
    }
  }

  /** Of a block that has values. */
  private ColumnVector.Decimals reviewed(SeriesBlock block, Coverage coverage) {
    return Objects.requireNonNull(block.reviewed(column, review, coverage));
  }
}
