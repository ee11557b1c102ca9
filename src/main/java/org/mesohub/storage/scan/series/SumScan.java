package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.rules.RuleCoverage;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.decode.ScanTask;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.result.CellConversion;
import org.mesohub.storage.scan.result.HitCursor;
import org.mesohub.storage.scan.result.Hits;
import org.mesohub.storage.scan.result.PartialSums;
import org.mesohub.storage.scan.result.Review;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.scan.result.SumRows;
import org.mesohub.storage.scan.result.ValueChecks;
import org.mesohub.storage.scan.result.Vectors;

/**
 * Adds the {@link PartialSums} of tiles straight from their decoded blocks, so that no batch of
 * rows is made. An unreadable tile is read from chunks.
 */
final class SumScan implements HitCursor {
  /**
   * What the scans of one query share.
   *
   * @param stored for each quantity, the only column that has its values
   */
  record Plan(ScanHint.Sums hint, List<Column> stored, Review review) {
    /** Null unless blocks can be summed as they are stored. */
    static @Nullable Plan of(@Nullable PartialSums sums, Review review) {
      List<Column> stored = sums == null ? null : sums.storedColumns();
      return sums == null || stored == null || !review.moves().isEmpty()
          ? null
          : new Plan(sums.hint(), stored, review);
    }
  }

  private final List<PeriodRead> parts;
  private final Plan plan;
  private final SeriesScan.Shared shared;
  private final ColumnVector.@Nullable Decimals[] cells;
  private final CellConversion[] conversions;
  private int[] source = {};
  private HitCursor fromChunks = () -> null;
  private @Nullable OpenTile tile;
  private int nextPart;
  private int nextBlock;

  /**
   * @param parts one tile each, all of one period
   */
  SumScan(List<PeriodRead> parts, Plan plan, SeriesScan.Shared shared) {
    this.parts = parts;
    this.plan = plan;
    this.shared = shared;
    this.cells = new ColumnVector.Decimals[plan.stored.size()];
    this.conversions = new CellConversion[cells.length];
    Arrays.setAll(
        conversions,
        i ->
            new CellConversion(
                plan.stored.get(i), plan.hint.quantities().get(i), /* missing= */ true));
  }

  @Override
  public @Nullable Hits next() {
    Hits hits;
    while ((hits = fromChunks.next()) == null && nextPart < parts.size()) {
      var rows = new SumRows(plan.hint);
      var sources = new SeriesSources(parts.get(nextPart).index().sources(), shared.returned());
      addTiles(rows, sources);
      if (rows.groups() > 0) {
        return hits(rows.finish(), sources);
      }
    }
    return hits;
  }

  /** Stops after the last tile, at an unreadable one, or when the rows are full. */
  private void addTiles(SumRows rows, SeriesSources sources) {
    for (; nextPart < parts.size(); nextPart++, nextBlock = 0, tile = null) {
      PeriodRead read = parts.get(nextPart);
      try {
        // A tile is opened once, so that no failure can follow some of its sums.
        tile = tile == null ? read.open(read.tiles().get(0)) : tile;
      } catch (IOException discarded) {
        fromChunks = ScanTask.chain(shared.fromChunks().apply(read.fallback(read.range())));
        nextPart++;
        return;
      }
      for (; nextBlock < tile.keys.blocks(); nextBlock++) {
        if (rows.groups() > shared.rowsMax()) {
          return;
        }
        if (read.selects(tile.keys, nextBlock, read.range())) {
          add(read, new SeriesBlock(tile, nextBlock), rows, sources);
        }
      }
    }
  }

  private void add(PeriodRead read, SeriesBlock block, SumRows rows, SeriesSources sources) {
    RowPredicate predicate = read.scan().predicate();
    if (!predicate.valuesMayMatch(block)) {
      return;
    }
    long[] times = block.timeMicros();
    int from = block.rowAt(read.range().fromMicros());
    int to = block.rowAt(read.range().toMicros());
    int[] picks =
        predicate.isTrue()
            ? null
            : SelectionVector.of(block.matches(read.range(), predicate), times.length);
    if (from == to || (picks != null && picks.length == 0)) {
      return;
    }
    source = source.length < times.length ? new int[times.length] : source;
    sources.copy(block, from, to, source, from);
    readCells(block, picks);
    if (picks == null) {
      rows.add(block.key(), times, source, cells, from, to);
    } else {
      rows.add(
          block.key(),
          SelectionVector.gather(times, picks),
          SelectionVector.gather(source, picks),
          cells,
          0,
          picks.length);
    }
  }

  /** Sets {@link #cells} to the reviewed and converted values of some rows; null picks all. */
  private void readCells(SeriesBlock block, int @Nullable [] picks) {
    RuleCoverage coverage = block.cover(plan.review);
    for (int i = 0; i < cells.length; i++) {
      Column stored = plan.stored.get(i);
      Column shown = plan.hint.quantities().get(i);
      // Trailing zeros would change how an adjusted or converted value is rounded.
      ColumnVector values =
          stored.unit().equals(shown.unit()) && !coverage.covers(stored)
              ? block.numbers(stored)
              : block.column(stored);
      if (values != null) {
        values = ValueChecks.reviewed(plan.review, coverage, block, values, block.rows());
        values =
            picks == null
                ? conversions[i].apply(values, block.rows())
                : conversions[i].apply(Vectors.gather(values, picks), picks.length);
      }
      cells[i] = (ColumnVector.Decimals) values;
    }
  }

  private static Hits hits(SumRows.Summed summed, SeriesSources sources) {
    ObservationBatch rows = summed.rows();
    var vectors = new HashMap<Column, ColumnVector>();
    rows.columns().forEach(vector -> vectors.put(vector.column(), vector));
    return new SeriesHits(
        rows.rows(),
        null,
        rows.stations(),
        rows.station(),
        rows.timeMicros(),
        null,
        vectors,
        sources.of(summed.source()),
        true,
        Map.of());
  }
}
