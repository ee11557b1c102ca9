package org.mesohub.http.wire.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.JsonText;

/** A row a line: as an array, with or without a line of names before, or as an object. */
public final class JsonLinesWriter implements TableWriter {
  private final List<TableColumn> columns;
  private final boolean objects;
  private final boolean heading;
  private final JsonRowTemplate lines;

  public JsonLinesWriter(List<TableColumn> columns, boolean objects, boolean heading) {
    this.columns = columns;
    this.objects = objects;
    this.heading = heading;
    var before = new ArrayList<String>();
    for (int i = 0; i < columns.size(); i++) {
      String open = i > 0 ? ", " : objects ? "{" : "[";
      String name = objects ? JsonText.quote(columns.get(i).name()) + ":" : "";
      before.add(open + name);
    }
    this.lines = new JsonRowTemplate(before, objects ? "}\n" : "]\n");
  }

  @Override
  public String mediaType() {
    return "application/x-jsonlines;charset=UTF-8";
  }

  @Override
  public boolean repeatsNames() {
    return objects;
  }

  @Override
  public void head(ByteBuilder out) {
    if (heading) {
      out.append(JsonTableWriter.names(columns) + "\n");
    }
  }

  @Override
  public void rows(Rows rows, ByteBuilder out) {
    lines.write(rows, out);
  }

  @Override
  public void tail(ByteBuilder out, Map<String, String> notes) {}
}
