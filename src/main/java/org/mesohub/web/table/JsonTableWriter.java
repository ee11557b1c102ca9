package org.mesohub.web.table;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;

/** One JSON object with names, types, units and rows. */
public final class JsonTableWriter implements TableWriter {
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
    out.append(list(TableColumn::name));
    out.append(",\n    \"columnTypes\": ");
    out.append(list(column -> type(column)));
    if (units) {
      out.append(",\n    \"columnUnits\": ");
      out.append(
          list(
              column ->
                  SeparatedWriter.units(column).isEmpty() ? null : SeparatedWriter.units(column)));
    }
    out.append(",\n    \"rows\": [");
  }

  private static String type(TableColumn column) {
    return column.type() == TableColumn.Type.NUMBER ? "double" : "String";
  }

  private String list(Function<TableColumn, @Nullable String> part) {
    return columns.stream()
        .map(
            column -> {
              String text = part.apply(column);
              return text == null ? "null" : JsonText.quote(text);
            })
        .collect(Collectors.joining(", ", "[", "]"));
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
    out.append("\n    ]\n  }\n}\n");
  }
}
