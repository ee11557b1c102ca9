package org.mesohub.cli.read;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.terminal.TextTable;
import org.mesohub.format.BatchWriter;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Provenance;
import org.mesohub.storage.scan.HistoryColumns;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.derived.Derivation;

/**
 * Writes rows as a human-readable table, omitting empty columns. A long or slow result is split
 * into several tables, so that it is neither buffered in full nor waited for.
 */
final class ResultTableWriter implements BatchWriter {
  static final int ROWS_MAX = 10_000;
  private static final int KEY_CELLS = 3;
  private static final long HELD_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

  /** Without these, a value would seem to be a plain and current observation. */
  private static final List<Column> MARKS =
      List.of(
          HistoryColumns.DELETED,
          Provenance.COMMIT,
          Quality.FAILED_CHECKS,
          Quality.ADJUSTED,
          Derivation.MARKS);

  private final List<Column> columns;
  private final RowStyle style;
  private final int width;
  private final List<String[]> rows = new ArrayList<>();
  private boolean begun;
  private long heldSinceNanos;

  ResultTableWriter(List<Column> columns, RowStyle style, int width) {
    this.width = width;
    this.columns = columns;
    this.style = style;
  }

  @Override
  public void head(ByteBuilder out) {
    // Which columns it names is known after the rows.
  }

  @Override
  public void rows(ObservationBatch batch, int from, int to, ByteBuilder out) {
    var vectors = new @Nullable ColumnVector[columns.size()];
    for (int c = 0; c < vectors.length; c++) {
      int index = batch.indexOf(columns.get(c)).orElse(-1);
      vectors[c] = index < 0 ? null : batch.columns().get(index);
    }
    if (rows.isEmpty()) {
      heldSinceNanos = System.nanoTime();
    }
    for (int i = from; i < to; i++) {
      var cells = new String[KEY_CELLS + vectors.length];
      cells[0] = batch.stationAt(i).network();
      cells[1] = batch.stationAt(i).station();
      cells[2] = style.time(batch.timeMicros()[i]);
      for (int c = 0; c < vectors.length; c++) {
        cells[KEY_CELLS + c] = cell(vectors[c], i);
      }
      rows.add(cells);
      if (rows.size() == ROWS_MAX) {
        table(out);
      }
    }
  }

  @Override
  public void tail(ByteBuilder out) {
    if (!begun || !rows.isEmpty()) {
      table(out);
    }
  }

  /** Writes the rows held, if any, unless the answer goes on before they were held too long. */
  void pause(QueryResultReader answer, ByteBuilder out) {
    long left = HELD_NANOS_MAX - (System.nanoTime() - heldSinceNanos);
    if (!rows.isEmpty() && (left <= 0 || !answer.goesOnWithin(left))) {
      table(out);
    }
  }

  private void table(ByteBuilder out) {
    var heading = new String[KEY_CELLS + columns.size()];
    heading[0] = "NETWORK";
    heading[1] = "STATION";
    heading[2] = "TIME";
    for (int c = 0; c < columns.size(); c++) {
      heading[KEY_CELLS + c] = style.heading(columns.get(c));
    }
    int[] kept = withValues(heading.length);
    var table = new TextTable(true);
    table.row(pick(heading, kept));
    rows.forEach(row -> table.row(pick(row, kept)));
    table.prefer(
        Stream.concat(Stream.of(heading).limit(KEY_CELLS), MARKS.stream().map(style::heading))
            .toList());
    out.append((begun ? "\n" : "") + table.render(width));
    begun = true;
    rows.clear();
  }

  private static String cell(@Nullable ColumnVector vector, int row) {
    if (vector == null || !vector.isPresent(row)) {
      return "";
    }
    if (vector instanceof ColumnVector.Decimals decimals) {
      return new Decimal(decimals.unscaled()[row], decimals.states()[row]).toString();
    }
    if (vector instanceof ColumnVector.Texts texts) {
      return texts.dictionary()[texts.codes()[row]];
    }
    return Float.toString(((ColumnVector.Floats) vector).values()[row]);
  }

  private int[] withValues(int cells) {
    boolean[] used = new boolean[cells];
    Arrays.fill(used, 0, KEY_CELLS, true);
    for (String[] row : rows) {
      for (int c = KEY_CELLS; c < cells; c++) {
        used[c] |= !row[c].isEmpty();
      }
    }
    return IntStream.range(0, cells).filter(c -> used[c]).toArray();
  }

  private static String[] pick(String[] row, int[] kept) {
    return Arrays.stream(kept).mapToObj(c -> row[c]).toArray(String[]::new);
  }
}
