package org.mesohub.http.wire.pages;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.table.XlsxWriter;
import org.mesohub.storage.scan.InvalidQueryException;

/**
 * Converts a table that a page has drawn to a workbook, piece by piece. Used by one thread at a
 * time.
 *
 * <pre>
 * {"headings": [TEXT], "times": [INDEX], "rows": [[NUMBER | TEXT | null]], "about": {NAME: TEXT}}
 * </pre>
 */
public final class DrawnTable {
  /** The limit of all but the rows, in characters, with {@link #ITEM_CHARS} more for each item. */
  private static final int FRAME_CHARS_MAX = 1 << 20;

  /** The time that a cell takes grows with the width of its sheet. */
  private static final int COLUMNS_MAX = 2_000;

  private static final int ITEM_CHARS = 16;
  private static final int PIECE_CHARS = 256 << 10;

  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxStringLength(FRAME_CHARS_MAX).build())
          .build();

  private final ByteBuilder json;
  private final List<String> headings = new ArrayList<>();
  private final Set<Integer> times = new HashSet<>();
  private final Map<String, String> about = new LinkedHashMap<>();
  private int frameChars;
  private @Nullable JsonParser rows;
  private @Nullable XlsxWriter writer;

  public DrawnTable(ByteBuilder json) {
    this.json = json;
  }

  /** Appends the next bytes of the workbook, and returns whether more follow. */
  public boolean next(ByteBuilder out) {
    try {
      if (writer == null || rows == null) {
        readFrame();
        writer = new XlsxWriter(headings, times);
        writer.head(out);
        rows = openRows();
      }
      long end = rows.currentLocation().getCharOffset() + PIECE_CHARS;
      while (rows.nextToken() != JsonToken.END_ARRAY) {
        writer.row(row(rows), out);
        if (rows.currentLocation().getCharOffset() >= end) {
          return true;
        }
      }
      writer.tail(out, about);
      return false;
    } catch (IOException e) {
      throw invalid("it is not valid JSON, or one of its texts is too long");
    }
  }

  private JsonParser open() throws IOException {
    JsonParser parser =
        FACTORY.createParser(
            new InputStreamReader(
                new ByteArrayInputStream(json.array(), 0, json.size()), StandardCharsets.UTF_8));
    require(parser.nextToken() == JsonToken.START_OBJECT, "it is not a JSON object");
    return parser;
  }

  /** Reads all but the rows, which may come first. */
  private void readFrame() throws IOException {
    JsonParser parser = open();
    for (String name; (name = parser.nextFieldName()) != null; ) {
      JsonToken start = name.equals("about") ? JsonToken.START_OBJECT : JsonToken.START_ARRAY;
      require(parser.nextToken() == start, "'" + name + "' has the wrong type");
      switch (name) {
        case "headings" -> {
          while (parser.nextToken() != JsonToken.END_ARRAY) {
            headings.add(text(parser));
          }
        }
        case "times" -> {
          while (parser.nextToken() != JsonToken.END_ARRAY) {
            require(parser.hasToken(JsonToken.VALUE_NUMBER_INT), "'times' must list numbers");
            count("");
            times.add(parser.getIntValue());
          }
        }
        case "about" -> {
          for (String topic; (topic = parser.nextFieldName()) != null; ) {
            parser.nextToken();
            about.put(count(topic), text(parser));
          }
        }
        case "rows" -> parser.skipChildren();
        default -> throw invalid("'" + name + "' is not one of headings, times, rows and about");
      }
    }
    require(!headings.isEmpty(), "it has no headings");
    require(headings.size() <= COLUMNS_MAX, "it has more than " + COLUMNS_MAX + " columns");
    require(
        times.stream().allMatch(column -> column >= 0 && column < headings.size()),
        "'times' names a column that has no heading");
  }

  private JsonParser openRows() throws IOException {
    JsonParser parser = open();
    for (String name; (name = parser.nextFieldName()) != null; parser.skipChildren()) {
      parser.nextToken();
      if (name.equals("rows")) {
        return parser;
      }
    }
    throw invalid("it has no 'rows'");
  }

  private String text(JsonParser parser) throws IOException {
    require(parser.hasToken(JsonToken.VALUE_STRING), "a heading or a note is not a text");
    return count(parser.getText());
  }

  private String count(String text) {
    frameChars += ITEM_CHARS + text.length();
    require(frameChars <= FRAME_CHARS_MAX, "its headings and notes exceed 1 MiB");
    return text;
  }

  private List<@Nullable Object> row(JsonParser parser) throws IOException {
    require(parser.hasToken(JsonToken.START_ARRAY), "a row is not an array");
    var cells = new ArrayList<@Nullable Object>();
    for (JsonToken token; (token = parser.nextToken()) != JsonToken.END_ARRAY; ) {
      require(cells.size() < headings.size(), "a row has more cells than headings");
      if (token.isNumeric() && Double.isFinite(parser.getDoubleValue())) {
        cells.add(parser.getDoubleValue());
      } else if (token == JsonToken.VALUE_STRING) {
        cells.add(parser.getText());
      } else {
        require(token == JsonToken.VALUE_NULL, "a cell is neither a number, a text nor null");
        cells.add(null);
      }
    }
    return cells;
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw invalid(otherwise);
    }
  }

  private static InvalidQueryException invalid(String cause) {
    return new InvalidQueryException(
        "the table cannot become a workbook: " + cause + "; save it as CSV instead");
  }
}
