package org.mesohub.cli.read;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.mesohub.cli.Console;
import org.mesohub.cli.terminal.ListOutput;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.StuckValues;
import org.mesohub.query.StuckValues.Span;
import org.mesohub.web.statistics.StatisticsFormats;
import org.mesohub.web.table.Cells;
import org.mesohub.web.table.Rows;
import org.mesohub.web.table.TableColumn;
import org.mesohub.web.table.TableWriter;

/** Renders the findings of {@code check}. */
record SpanListing(List<Span> spans, RowStyle style) {
  private static final List<String> HEADING =
      List.of("network", "station", "variable", "check", "from", "to", "rows", "value", "next");
  private static final int TEXTS = 4;
  private static final int FIRST_NUMBER = 6;

  byte[] render(Console console, ResultFormat format, FormulaGuard guard) {
    List<String[]> lines = spans.stream().map(this::cells).toList();
    if (format == ResultFormat.table || format == ResultFormat.csv) {
      var listing = new ListOutput(console, format.name(), HEADING.toArray(String[]::new));
      lines.forEach(listing::row);
      return listing.render(guard).getBytes(StandardCharsets.UTF_8);
    }
    var table = new TypedTable(format, style);
    List<TableColumn> columns =
        IntStream.range(0, HEADING.size()).mapToObj(at -> column(table, at)).toList();
    TableWriter writer = StatisticsFormats.writer(format.name(), columns, guard);
    var out = new ByteBuilder(1 << 12);
    writer.head(out);
    if (!spans.isEmpty()) {
      List<Cells> cells =
          IntStream.range(0, HEADING.size()).mapToObj(at -> cells(table, lines, at)).toList();
      writer.rows(new Rows(spans.size(), cells), out);
    }
    writer.tail(out, Map.of());
    return out.toBytes();
  }

  private static TableColumn column(TypedTable table, int at) {
    return at >= TEXTS && at < FIRST_NUMBER
        ? table.timeColumn(HEADING.get(at))
        : TypedTable.column(HEADING.get(at), at < TEXTS ? ValueKind.TEXT : ValueKind.DECIMAL);
  }

  private Cells cells(TypedTable table, List<String[]> lines, int at) {
    if (at < TEXTS) {
      return TypedTable.texts(lines.size(), row -> lines.get(row)[at]);
    }
    if (at < FIRST_NUMBER) {
      return table.times(
          spans.size(),
          spans.stream().mapToLong(at == TEXTS ? Span::fromMicros : Span::toMicros).toArray());
    }
    return TypedTable.numbers(
        lines.size(), row -> lines.get(row)[at].isEmpty() ? null : lines.get(row)[at]);
  }

  private String[] cells(Span span) {
    return new String[] {
      span.station().network(),
      span.station().station(),
      style.heading(span.column()),
      span.check().name().toLowerCase(Locale.ROOT),
      style.time(span.fromMicros()),
      style.time(span.toMicros()),
      Long.toString(span.rows()),
      value(span, span.from()),
      span.check() == StuckValues.Check.STEP ? value(span, span.to()) : ""
    };
  }

  /** A span's values are in the dictionary's unit, and are shown in that of its column. */
  private static String value(Span span, double value) {
    String unit = VariableDictionary.variable(span.column().variable()).orElseThrow().unit();
    if (unit.equals(span.column().unit())) {
      return Double.toString(value);
    }
    double converted = Units.convert(value, unit, span.column().unit());
    return Double.toString(Math.rint(converted * 1e6) / 1e6);
  }
}
