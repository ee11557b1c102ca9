package org.mesohub.storage.scan.result;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.ValueKind;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.aggregate.RunBounds;

/**
 * Applies {@link ScanHint.Sums} on the threads that scan, while a batch is still in their CPU
 * cache. Values are converted before they are added, so the totals are exactly those of the rows.
 * Thread-safe.
 */
public final class PartialSums {
  private final ScanHint.Sums hint;
  private final Projection projection;
  private final Channels values;
  private final List<Column> columns;

  private PartialSums(ScanHint.Sums hint, Projection projection) {
    this.hint = hint;
    this.projection = projection;
    this.values = Channels.withPlainNames(projection.columns(), hint.quantities());
    this.columns = hint.columns();
  }

  /** Null if a query returns single rows. */
  public static @Nullable PartialSums of(Query query, Projection projection) {
    boolean folded = !query.history() && !query.stamped() && query.versions() == null;
    return query.hint() instanceof ScanHint.Sums hint
            && folded
            && query.limit() == 0
            && !(hint.marksAdjusted() && projection.columns().contains(Quality.ADJUSTED))
        ? new PartialSums(hint, projection)
        : null;
  }

  public ScanHint.Sums hint() {
    return hint;
  }

  /**
   * For each quantity the one stored decimal column that has its values; null unless all have one.
   */
  public @Nullable List<Column> storedColumns() {
    var stored = new ArrayList<Column>();
    for (int i = 0; i < hint.quantities().size(); i++) {
      int source = values.onlySource(i);
      Column column = source < 0 ? null : projection.columns().get(source);
      if (column == null
          || column.kind() != ValueKind.DECIMAL
          || !projection.sources().get(source).equals(List.of(column))) {
        return null;
      }
      stored.add(column);
    }
    return stored;
  }

  /** Projects and sums hits, except those that a scan has summed itself. */
  public List<AnswerBatch> apply(List<Hits> hits) {
    var batches = new ArrayList<AnswerBatch>();
    var rows = new ArrayList<Hits>();
    for (Hits some : hits) {
      if (some.isSummed()) {
        batches.add(Projection.identity(columns).apply(some));
      } else {
        rows.add(some);
      }
    }
    ResultBatches.of(rows, projection).forEach(batch -> batches.add(sum(batch)));
    return batches;
  }

  /** Sums rows that are projected. */
  public AnswerBatch sum(AnswerBatch batch) {
    ObservationBatch rows = values.apply(batch.rows());
    RowSources sources = batch.sources();
    int[] source = sources == null ? null : sources.index();
    ColumnVector.Decimals[] cells = rows.columns().toArray(new ColumnVector.Decimals[0]);
    var sums = new SumRows(hint);
    for (int from = 0, to; from < rows.rows(); from = to) {
      to = RunBounds.end(rows.station(), from, rows.rows());
      sums.add(rows.stationAt(from), rows.timeMicros(), source, cells, from, to);
    }
    SumRows.Summed summed = sums.finish();
    return new AnswerBatch(
        summed.rows(),
        null,
        List.of(),
        null,
        sources == null || source == null
            ? sources
            : new RowSources(sources.sets(), summed.source()));
  }
}
