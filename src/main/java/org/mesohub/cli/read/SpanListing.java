package org.mesohub.cli.read;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.quality.check.Check;
import org.mesohub.quality.check.Finding;
import org.mesohub.quality.check.Unchecked;
import org.mesohub.web.statistics.StatisticsFormats;
import org.mesohub.web.table.Cells;
import org.mesohub.web.table.Rows;
import org.mesohub.web.table.TableColumn;
import org.mesohub.web.table.TableWriter;

/**
 * Renders the outcomes of {@code check}.
 *
 * @param kinds a letter for each column: t for text, n for a number, and i for an instant
 */
record SpanListing(List<String> heading, String kinds, List<Line> lines, RowStyle style) {
  /** The cells of a span; its two times are also in the cells, as text. */
  record Line(long fromMicros, long toMicros, List<String> cells) {}

  private static final String SPAN_HEADING = "network,station,variable,check,from,to,rows,";
  private static final String SPAN_KINDS = "ttttiin";

  static SpanListing ofFindings(List<Finding> findings, RowStyle style) {
    List<Line> lines = new ArrayList<>();
    for (Finding one : findings) {
      boolean isMean = one.check() == Check.OFFSET || one.check() == Check.LEVEL;
      lines.add(
          line(
              style,
              one.station(),
              one.column(),
              one.check(),
              one.fromMicros(),
              one.toMicros(),
              one.rows(),
              number(one.value(), isMean ? 1e2 : 1e6),
              number(one.next(), 1e6),
              number(one.expected(), 1e2),
              one.neighbours().stream().map(StationKey::toString).collect(Collectors.joining(" ")),
              one.evidence()));
    }
    return of("value,next,expected,neighbours,evidence", "nnntt", lines, style);
  }

  static SpanListing ofUnchecked(List<Unchecked> unchecked, RowStyle style) {
    List<Line> lines = new ArrayList<>();
    for (Unchecked one : unchecked) {
      lines.add(
          line(
              style,
              one.station(),
              one.column(),
              one.check(),
              one.fromMicros(),
              one.toMicros(),
              one.rows(),
              one.reason().toString()));
    }
    return of("reason", "t", lines, style);
  }

  /** The cells of {@link #SPAN_HEADING}, then the further ones. */
  private static Line line(
      RowStyle style,
      StationKey station,
      Column column,
      Check check,
      long from,
      long to,
      long rows,
      String... further) {
    var cells =
        new ArrayList<>(
            List.of(
                station.network(),
                station.station(),
                style.heading(column),
                check.toString(),
                style.time(from),
                style.time(to),
                Long.toString(rows)));
    cells.addAll(List.of(further));
    return new Line(from, to, cells);
  }

  private static SpanListing of(String heading, String kinds, List<Line> lines, RowStyle style) {
    return new SpanListing(
        List.of((SPAN_HEADING + heading).split(",")), SPAN_KINDS + kinds, lines, style);
  }

  private static String number(double value, double steps) {
    return Double.isNaN(value) ? "" : Double.toString(Math.rint(value * steps) / steps + 0.0);
  }

  byte[] render(Console console, ResultFormat format, FormulaGuard guard) {
    if (format == ResultFormat.table || format == ResultFormat.csv) {
      var listing = new ListOutput(console, format.name(), heading.toArray(String[]::new));
      for (Line line : lines) {
        listing.row(line.cells.toArray(String[]::new));
      }
      return listing.render(guard).getBytes(StandardCharsets.UTF_8);
    }
    var table = new TypedTable(format, style);
    List<TableColumn> columns =
        IntStream.range(0, heading.size()).mapToObj(at -> column(table, at)).toList();
    TableWriter writer = StatisticsFormats.writer(format.name(), columns, guard);
    var out = new ByteBuilder(1 << 12);
    writer.head(out);
    if (!lines.isEmpty()) {
      List<Cells> cells =
          IntStream.range(0, heading.size()).mapToObj(at -> cells(table, at)).toList();
      writer.rows(new Rows(lines.size(), cells), out);
    }
    writer.tail(out, Map.of());
    return out.toBytes();
  }

  private TableColumn column(TypedTable table, int at) {
    char kind = kinds.charAt(at);
    return kind == 'i'
        ? table.timeColumn(heading.get(at))
        : TypedTable.column(heading.get(at), kind == 't' ? ValueKind.TEXT : ValueKind.DECIMAL);
  }

  private Cells cells(TypedTable table, int at) {
    IntFunction<String> text = row -> lines.get(row).cells.get(at);
    return switch (kinds.charAt(at)) {
      case 't' -> TypedTable.texts(lines.size(), text);
      case 'i' ->
          table.times(
              lines.size(),
              lines.stream()
                  .mapToLong(at == kinds.indexOf('i') ? Line::fromMicros : Line::toMicros)
                  .toArray());
      default ->
          TypedTable.numbers(
              lines.size(), row -> text.apply(row).isEmpty() ? null : text.apply(row));
    };
  }
}
