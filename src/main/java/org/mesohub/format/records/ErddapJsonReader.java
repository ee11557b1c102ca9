package org.mesohub.format.records;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.table.TableSections;

/** Reads ERDDAP's {@code .json}: a table with column names, types, units and rows. */
final class ErddapJsonReader extends JsonPartsReader {
  static final String TABLE = "table";

  private static final int ROW_DEPTH = 3;

  private final ReaderOptions options;
  private final Map<String, List<String>> header = new HashMap<>();
  private @Nullable NamedColumns feed;
  private boolean isStationList;

  ErddapJsonReader(ReaderOptions options, RowSink sink) {
    super(sink);
    this.options = options;
  }

  @Override
  public String format() {
    return isStationList ? TableSections.STATION_LIST : "erddap-json";
  }

  @Override
  public void finish() {
    if (!parts.ended()) {
      throw JsonReaders.truncated();
    }
    endTable();
  }

  private void endTable() {
    NamedColumns last = feed;
    if (last == null) {
      throw new FormatException(
          "the JSON table has no rows under columnNames, as ERDDAP's has; check that it is the right file");
    }
    last.finish();
    isStationList = last.isStationList();
    feed = null;
    header.clear();
  }

  @Override
  public boolean splits(int depth, String name, char bracket) {
    if (depth == 1 && !header.isEmpty()) {
      endTable();
    }
    if (depth == ROW_DEPTH && bracket == '[' && name.equals("rows")) {
      feed = feed == null ? open() : feed;
      return true;
    }
    return bracket == '{' && (depth == 1 || (depth == 2 && name.equals(TABLE)));
  }

  private NamedColumns open() {
    List<String> names = header.get("columnNames");
    if (names == null) {
      throw late("columnNames");
    }
    List<String> units = described("columnUnits", names.size());
    List<String> types = described("columnTypes", names.size());
    List<NamedColumns.Source> columns =
        IntStream.range(0, names.size())
            .mapToObj(i ->
                new NamedColumns.Source(names.get(i), units.get(i), types.get(i).equals("String")))
            .toList();
    return new NamedColumns("JSON", columns, parts.line(), options, sink);
  }

  private List<String> described(String name, int count) {
    List<String> list = header.getOrDefault(name, Collections.nCopies(count, ""));
    if (list.size() != count) {
      throw new FormatException(
          "the JSON table has %d columnNames but %d %s; correct the file"
              .formatted(count, list.size(), name));
    }
    return list;
  }

  private static FormatException late(String name) {
    return new FormatException(
        "the JSON table does not have its " + name + " before its rows; move them there");
  }

  @Override
  public void part(String name, JsonCursor json) {
    if (parts.depth() == 0) {
      throw JsonReaders.severalDocuments();
    }
    if (parts.depth() == ROW_DEPTH && feed != null) {
      if (json.peek() == '[') {
        feed.row(cells(json), parts.line());
      } else {
        reject(json, "the row is not a JSON array");
      }
    } else if (parts.depth() == 2 && name.matches("column(Names|Units|Types)")) {
      if (feed != null) {
        throw late(name);
      }
      header.put(name, cells(json));
    }
  }
}
