package org.mesohub.format.binary.container;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.CsvText;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.LineReader;
import org.mesohub.format.table.CellRow;
import org.mesohub.format.table.DelimitedReader;
import org.mesohub.format.text.LineSplitter;

/**
 * Gives the cells of a binary table to the reader that a CSV file with its first rows would get. A
 * text of another format that was opened in a spreadsheet program is joined into its lines again.
 * The cells count as unpacked bytes.
 */
public final class BinaryTable {
  /** The row that {@link #endRow} passes on. */
  public final CellRow row = new CellRow();

  private final Layer layer;
  private final String format;
  private final ReaderOptions options;
  private final RowSink sink;
  private final UnaryOperator<FormatException> refusal;

  /** The first rows, until the reader is chosen. */
  private final List<List<String>> head = new ArrayList<>();

  private @Nullable LineReader reader;
  private boolean takesCells;
  private long lines;
  private int uncounted;

  /**
   * @param format name of the binary format, for messages
   */
  public BinaryTable(Layer layer, String format, ReaderOptions options, RowSink sink) {
    this(layer, format, options, sink, UnaryOperator.identity());
  }

  /**
   * @param refusal gives the exception to throw if the table's reader refuses it
   */
  public BinaryTable(
      Layer layer,
      String format,
      ReaderOptions options,
      RowSink sink,
      UnaryOperator<FormatException> refusal) {
    this.layer = layer;
    this.format = format;
    this.options = options;
    this.sink = sink;
    this.refusal = refusal;
  }

  /** A heading as ERDDAP's csvp has it: {@code air_temperature (degree_C)}. */
  public static String heading(String name, String units) {
    return units.isEmpty() ? name : name + " (" + units + ")";
  }

  public void endRow() {
    uncounted += Math.max(1, row.size());
    boolean isFull = uncounted >= ArrayInput.PIECE_BYTES;
    if (isFull) {
      layer.countUnpacked(format, uncounted);
      uncounted = 0;
    }
    try {
      if (reader != null) {
        pass(reader);
      } else {
        head.add(row.texts());
        reader = isFull ? open() : null;
      }
    } catch (FormatException e) {
      throw refusal.apply(e);
    }
    row.clear();
  }

  /**
   * Ends the table, and returns the format that its reader has found.
   *
   * @throws FormatException if the reader refuses the table
   */
  public String finish() {
    layer.countUnpacked(format, uncounted);
    try {
      LineReader last = reader == null ? open() : reader;
      last.finish();
      return last.format();
    } catch (FormatException e) {
      throw refusal.apply(e);
    }
  }

  private LineReader open() {
    List<byte[]> first = head.stream().map(BinaryTable::line).toList();
    var text = new ByteBuilder(1024);
    for (byte[] line : first) {
      text.append(line);
      text.append('\n');
    }
    LineReader chosen = layer.openLines(text.toBytes(), options, sink);
    takesCells = chosen instanceof DelimitedReader table && table.splitsAtCommas(first);
    for (List<String> cells : head) {
      row.clear();
      cells.forEach(row::text);
      pass(chosen);
    }
    head.clear();
    return chosen;
  }

  private void pass(LineReader to) {
    lines++;
    if (takesCells && row.size() <= LineSplitter.LINE_BYTES_MAX) {
      ((DelimitedReader) to).cells(row, lines);
      return;
    }
    byte[] line = line(row.texts());
    if (row.size() > LineSplitter.LINE_BYTES_MAX) {
      to.tooLong(line, 0, LineSplitter.LINE_BYTES_MAX, lines);
    } else {
      to.line(line, 0, line.length, lines);
    }
  }

  private static byte[] line(List<String> cells) {
    var line = new ByteBuilder(16 * cells.size());
    for (int i = 0; i < cells.size(); i++) {
      if (i > 0) {
        line.append(',');
      }
      line.append(CsvText.field(cells.get(i)));
    }
    return line.toBytes();
  }
}
