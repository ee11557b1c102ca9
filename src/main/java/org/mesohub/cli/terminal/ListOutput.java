package org.mesohub.cli.terminal;

import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.ControlCodes;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.OutputFormat.Trait;
import org.mesohub.http.wire.table.TypedTable;
import org.mesohub.observation.Timestamps;

/** Renders a list in any output format. JSON has an object for each row; an empty cell is null. */
public final class ListOutput {
  private enum Type {
    text,
    number,
    time,
    bool
  }

  private final OutputFormat format;
  private final String heading;
  private final RowStyle style;
  private final List<String> names = new ArrayList<>();
  private final List<Type> types = new ArrayList<>();
  private final List<String[]> rows = new ArrayList<>();
  private List<String> preferred = List.of();

  /**
   * @param heading the columns, as in {@code id,rows:number,first:time,complete:bool}
   */
  public ListOutput(OutputFormat format, String heading) {
    this(format, heading, ZoneOffset.UTC);
  }

  /** Shows the columns of times in a zone. */
  public ListOutput(OutputFormat format, String heading, ZoneId zone) {
    this.style = new RowStyle(RowStyle.DEFAULT.headings(), zone);
    this.format = format;
    this.heading = heading;
    for (String column : heading.split(",", -1)) {
      String[] parts = column.split(":", -1);
      names.add(parts[0]);
      types.add(parts.length == 1 ? Type.text : Type.valueOf(parts[1]));
    }
  }

  public boolean isTable() {
    return format == OutputFormat.table;
  }

  public boolean isJson() {
    return format == OutputFormat.json || format == OutputFormat.ndjson;
  }

  public boolean isEmpty() {
    return rows.isEmpty();
  }

  /** Adds a row. Times are in ISO 8601; cells beyond the heading are ignored. */
  public void row(String... cells) {
    String[] row = Arrays.copyOf(cells, names.size());
    for (int at = 0; at < row.length && !style.isUtc(); at++) {
      if (types.get(at) == Type.time && !row[at].isEmpty()) {
        row[at] = time(Timestamps.parse(row[at]));
      }
    }
    rows.add(row);
  }

  /** A time as the columns show it. */
  public String time(long micros) {
    return style.time(micros);
  }

  /** Names the columns that a narrow terminal keeps before the others, in order. */
  public void prefer(String... columns) {
    preferred = Stream.of(columns).map(ListOutput::title).toList();
  }

  /**
   * @param width that of a table
   */
  public byte[] render(FormulaGuard guard, int width) {
    return switch (format) {
      case table -> table(width).getBytes(StandardCharsets.UTF_8);
      case csv -> csv(guard).getBytes(StandardCharsets.UTF_8);
      case json, ndjson -> json(rows.stream().map(this::object)).getBytes(StandardCharsets.UTF_8);
      default -> write(format.has(Trait.UNTYPED) ? String.join(",", names) : heading, style, guard);
    };
  }

  /** Renders with the layout that statistics have in this format, unless it is a table or CSV. */
  public byte[] renderLikeStatistics(RowStyle style, FormulaGuard guard, int width) {
    return isTable() || format == OutputFormat.csv
        ? render(guard, width)
        : write(heading, style, guard);
  }

  /** Renders objects in place of the rows, if {@link #isJson}. */
  public String json(Stream<JsonObject> objects) {
    Stream<String> lines = objects.map(JsonObject::encode).map(ControlCodes::inLine);
    return format == OutputFormat.json
        ? lines.collect(Collectors.joining(",\n", "[", "]\n"))
        : lines.map(line -> line + "\n").collect(Collectors.joining());
  }

  private static String title(String column) {
    return column.toUpperCase(Locale.ROOT);
  }

  private String table(int width) {
    var text = new TextTable(true);
    text.row(names.stream().map(ListOutput::title).toArray(String[]::new));
    rows.forEach(text::row);
    text.prefer(preferred);
    return text.render(width);
  }

  private String csv(FormulaGuard guard) {
    var csv = new Csv(guard, names.toArray(String[]::new));
    rows.forEach(csv::row);
    return csv.toString();
  }

  private JsonObject object(String[] row) {
    var object = new JsonObject();
    for (int at = 0; at < row.length; at++) {
      String cell = row[at];
      switch (cell.isEmpty() ? Type.text : types.get(at)) {
        case number -> object.put(names.get(at), new BigDecimal(cell));
        case bool -> object.put(names.get(at), Boolean.valueOf(cell));
        case text, time -> object.put(names.get(at), cell.isEmpty() ? null : cell);
      }
    }
    return object;
  }

  private byte[] write(String columns, RowStyle style, FormulaGuard guard) {
    return new TypedTable(format, style).write(columns, rows, guard, Map.of()).toBytes();
  }
}
