package org.mesohub.http.wire.table;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;

/** One JSON object with names, types, units and rows. */
public final class JsonTableWriter implements TableWriter {
  /** The note whose value, a JSON object, is written as the member {@code summary}. */
  public static final String SUMMARY = "json_summary";

  private final List<TableColumn> columns;
  private final boolean units;
  private final JsonRowTemplate lines;
  private boolean first = true;

  /**
   * @param units whether there is a list of units
   */
  public JsonTableWriter(List<TableColumn> columns, boolean units) {
    this.columns = columns;
    this.units = units;
    this.lines =
        new JsonRowTemplate(
            IntStream.range(0, columns.size()).mapToObj(i -> i == 0 ? ",\n      [" : ", ").toList(),
            "]");
  }

  @Override
  public String mediaType() {
    return "application/json;charset=UTF-8";
  }

  @Override
  public void head(ByteBuilder out) {
    out.append("{\n  \"table\": {\n    \"columnNames\": ");
    out.append(names(columns));
    out.append(",\n    \"columnTypes\": ");
    out.append(list(columns.stream().map(JsonTableWriter::type).map(JsonText::quote)));
    if (units) {
      out.append(",\n    \"columnUnits\": ");
      out.append(units(columns));
    }
    out.append(",\n    \"rows\": [");
  }

  private static String type(TableColumn column) {
    return column.type() == TableColumn.Type.NUMBER ? "double" : "String";
  }

  static String names(List<TableColumn> columns) {
    return list(columns.stream().map(TableColumn::name).map(JsonText::quote));
  }

  static String units(List<TableColumn> columns) {
    Stream<String> units = columns.stream().map(SeparatedWriter::units);
    return list(units.map(unit -> unit.isEmpty() ? "null" : JsonText.quote(unit)));
  }

  private static String list(Stream<String> json) {
    return json.collect(Collectors.joining(", ", "[", "]"));
  }

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    int start = out.size();
    lines.write(rows, out);
    if (first && rows.count() > 0) { // no comma precedes the first row
      System.arraycopy(out.array(), start + 1, out.array(), start, out.size() - start - 1);
      out.advance(out.size() - 1);
      first = false;
    }
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {
    String summary = notes.containsKey(SUMMARY) ? ",\n  \"summary\": " + notes.get(SUMMARY) : "";
    out.append("\n    ]\n  }" + summary + "\n}\n");
  }
}
