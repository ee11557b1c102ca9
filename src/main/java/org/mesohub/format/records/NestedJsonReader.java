package org.mesohub.format.records;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.records.JsonRecord.Value;
import org.mesohub.format.records.NestedSeries.Series;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.text.FieldText;

/** Reads the series inside one JSON object as a table, unless the object is itself a row. */
final class NestedJsonReader extends JsonPartsReader {
  private static final Pattern NOT_OBSERVED =
      Pattern.compile("(?i)forecast|predict|alert|alarm|indoor|inside");
  private static final Pattern SUMMARY = Pattern.compile("(?i)(^|\\.)(daily|monthly|summary)$");
  private static final int NAMES_SHOWN_MAX = 10;

  private final Outline outline;
  private final ReaderOptions options;
  private @Nullable JsonRowsReader flat;
  private boolean isRead;

  NestedJsonReader(Outline outline, ReaderOptions options, RowSink sink) {
    super(sink);
    this.outline = outline;
    this.options = options;
  }

  @Override
  public String format() {
    return flat == null ? "json" : flat.format();
  }

  @Override
  public void part(String name, JsonCursor json) {
    if (isRead) {
      throw JsonReaders.severalDocuments();
    }
    if (flat == null) {
      var series = new NestedSeries(json, sink);
      if (!series.found.isEmpty() && !isRow(series.numbers)) {
        read(series.found);
        isRead = true;
        return;
      }
      if (!outline.hasTime() && options.hints().mapping().isEmpty()) {
        throw JsonReaders.unknown(outline);
      }
      flat = new JsonRowsReader(JsonRowsReader.Shape.SEQUENCE, "", options, sink);
      if (!series.found.isEmpty()) {
        sink.warn(
            "the object is read as one row; to store the rows in %s, put them separately"
                .formatted(list(series.found.stream().map(Series::path))));
      }
    }
    flat.parts.feed(json.bytes, 0, json.length());
    flat.parts.feed(new byte[] {'\n'}, 0, 1);
  }

  private boolean isRow(Set<String> numbers) {
    Set<String> mapped = ColumnMapping.parse(options.hints().mapping()).values().keySet();
    return numbers.stream()
        .anyMatch(path ->
            mapped.contains(path)
                || (outline.hasTime()
                    && KeyHeadings.describesValues(path.substring(path.lastIndexOf('.') + 1))));
  }

  private void read(List<Series> found) {
    List<Series> series = new ArrayList<>(found);
    series.removeIf(one -> NOT_OBSERVED.matcher(one.path()).find());
    if (series.isEmpty()) {
      throw unread("only forecasts, alerts or indoor values", found.stream().map(Series::path));
    }
    if (!series.stream().map(Series::path).allMatch(SUMMARY.asPredicate())) {
      series.removeIf(one -> SUMMARY.matcher(one.path()).find());
    }
    Set<String> paths =
        series.stream().map(Series::path).collect(Collectors.toCollection(LinkedHashSet::new));
    if (series.stream().map(one -> List.of(one.path(), one.keys())).distinct().count()
        < series.size()) {
      throw unread("several series that no station id distinguishes", paths.stream());
    }
    boolean isJoined = series.stream().allMatch(NestedJsonReader::isVariable);
    if (paths.size() > 1 && !isJoined) {
      throw unread("several tables", paths.stream());
    }
    if (series.size() < found.size()) {
      sink.warn(
          "the rows are in %s; not read: %s"
              .formatted(
                  list(paths.stream()),
                  list(found.stream().map(Series::path).filter(path -> !paths.contains(path)))));
    }
    var table = new RecordTable(options, sink);
    if (paths.size() > 1) {
      joined(series).forEach(table::add);
    } else {
      series.forEach(one -> one.rows().forEach(row -> table.add(withKeys(row, one))));
    }
    table.finish();
  }

  private static JsonRecord withKeys(JsonRecord row, Series series) {
    series
        .keys()
        .forEach((name, key) -> {
          Value own = row.values.put(name, key);
          if (own != null && !own.equals(key)) {
            throw unread("different values of one key in a record and around it", Stream.of(name));
          }
        });
    return row;
  }

  private static boolean isVariable(Series series) {
    return series.rows().stream().anyMatch(row -> row.values.containsKey(NestedSeries.VALUE));
  }

  /** Makes a column of each series, named by its path. */
  private Collection<JsonRecord> joined(List<Series> series) {
    Map<Map<String, Value>, JsonRecord> rows = new LinkedHashMap<>();
    Set<String> others = new LinkedHashSet<>();
    for (Series one : series) {
      for (JsonRecord cell : one.rows()) {
        String time = NestedSeries.timeOf(withKeys(cell, one));
        String heading = NestedSeries.heading(one.path(), cell.cell("unit") + cell.cell("units"));
        var value = new Value(cell.cell(NestedSeries.VALUE), false);
        Map<String, Value> keys = new LinkedHashMap<>();
        keys.put(NestedSeries.TIME, new Value(cell.cell(time), true));
        cell.values.keySet().removeAll(List.of(time, NestedSeries.VALUE, "unit", "units"));
        cell.values.forEach((name, member) -> {
          if (NestedSeries.isKey(name, one.keys().containsKey(name))) {
            keys.put(name, member);
          } else {
            others.add(name);
          }
        });
        JsonRecord row = rows.computeIfAbsent(keys, any -> new JsonRecord(cell.line));
        keys.forEach(row::put);
        if (!row.values.getOrDefault(heading, value).equals(value)) {
          throw unread("a series with several values for one time", Stream.of(one.path()));
        }
        row.put(heading, value);
      }
    }
    if (!others.isEmpty()) {
      sink.warn("each series is read as one column, without its members " + list(others.stream()));
    }
    return rows.values();
  }

  static FormatException unread(String shape, Stream<String> paths) {
    return new FormatException(
        "the JSON has %s (%s), a shape that cannot be read; nothing was stored: convert the observations to one flat object per row"
            .formatted(shape, list(paths)));
  }

  private static String list(Stream<String> names) {
    return names
        .distinct()
        .limit(NAMES_SHOWN_MAX)
        .map(FieldText::quote)
        .collect(Collectors.joining(", "));
  }

  @Override
  public void finish() {
    if (!parts.ended()) {
      throw JsonReaders.truncated();
    }
    if (flat != null) {
      flat.finish();
    }
  }
}
