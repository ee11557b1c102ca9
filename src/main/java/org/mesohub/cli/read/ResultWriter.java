package org.mesohub.cli.read;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.cli.terminal.TerminalWidth;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.http.wire.table.ObservationWriter;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.Provenance;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.HistoryColumns;
import org.mesohub.storage.scan.Quality;

/**
 * Writes a query result in an output format. Decoding and formatting run on the calling thread
 * while the event loop receives.
 */
public final class ResultWriter {
  /** A batch of 8,192 wide rows fits without growing. */
  private static final int BUFFER_BYTES = 2 << 20;

  private final OutputFormat format;
  private final FormulaGuard guard;
  private final boolean history;
  private final OutputStream out;
  private final ByteBuilder buffer = new ByteBuilder(BUFFER_BYTES);
  private final RowStyle style;
  private final int width;
  private final ResultContents contents;
  private final Function<StationKey, RecordHistory> stations;

  /** With the default headings, in UTC. */
  public ResultWriter(OutputFormat format, FormulaGuard guard, boolean history, OutputStream out) {
    this(
        format,
        guard,
        RowStyle.DEFAULT,
        TerminalWidth.UNLIMITED,
        history,
        new ResultContents(QueryRequest.getDefaultInstance()),
        key -> RecordHistory.NONE,
        out);
  }

  /**
   * @param width that of a table
   * @param contents receives the rows that were written
   * @param stations see {@link StationTimelines}
   */
  ResultWriter(
      OutputFormat format,
      FormulaGuard guard,
      RowStyle style,
      int width,
      boolean history,
      ResultContents contents,
      Function<StationKey, RecordHistory> stations,
      OutputStream out) {
    this.format = format;
    this.guard = guard;
    this.style = style;
    this.width = width;
    this.history = history;
    this.contents = contents;
    this.stations = stations;
    this.out = out;
  }

  /**
   * Writes the whole answer.
   *
   * @throws IOException when the output does not take it
   */
  public void write(QueryResultReader answer) throws IOException {
    write(answer, null);
  }

  void write(QueryResultReader answer, @Nullable PrincipalColumns principals) throws IOException {
    List<Column> columns = new ArrayList<>(principals == null ? List.of() : principals.columns());
    columns.addAll(answer.columns());
    ResultTableWriter table =
        format == OutputFormat.table ? new ResultTableWriter(shown(columns), style, width) : null;
    ObservationWriter writer =
        table != null
            ? new ObservationWriter(format, style, table)
            : ObservationWriter.of(format, shown(columns), guard, style, stations);
    contents.isTable = format == OutputFormat.table;
    try {
      writer.head(buffer);
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        AnswerBatch named = principals == null ? batch : principals.addTo(batch);
        writer.rows(inZone(HistoryColumns.with(named)), buffer);
        if (table != null) {
          table.pause(answer, buffer);
        }
        flush();
        contents.add(batch.rows());
        contents.hidesAdjustments |= format.has(Trait.FIXED) && isAdjusted(batch.rows());
      }
      writer.tail(buffer);
      flush();
      contents.losses.addAll(writer.notes());
    } catch (CallException e) {
      if (format == OutputFormat.table) {
        writer.tail(buffer);
        flush();
      }
      throw e;
    } catch (FormatException e) {
      throw CliException.refused(
          "--format " + format + ": " + e.getMessage() + "; try --format csv");
    }
  }

  private static boolean isAdjusted(ObservationBatch rows) {
    return rows.indexOf(Quality.ADJUSTED).stream()
        .mapToObj(rows.columns()::get)
        .anyMatch(marks -> IntStream.range(0, rows.rows()).anyMatch(marks::isPresent));
  }

  /** The commit times of a history are texts, so the writers do not convert them. */
  private ObservationBatch inZone(ObservationBatch rows) {
    int index = history && !style.isUtc() ? rows.indexOf(Provenance.COMMIT_TIME).orElse(-1) : -1;
    return index < 0
        ? rows
        : ObservationWriter.withTexts(rows, index, time -> style.time(Timestamps.parse(time)));
  }

  private List<Column> shown(List<Column> columns) {
    if (!history) {
      return columns;
    }
    var all = new ArrayList<>(Provenance.COLUMNS);
    all.addAll(columns);
    return all;
  }

  private void flush() throws IOException {
    out.write(buffer.array(), 0, buffer.size());
    buffer.clear();
  }
}
