package org.mesohub.format.records;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.profile.Profile;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.TableSections;
import org.mesohub.format.text.FieldText;

/**
 * Reads JSON whose rows are objects, or arrays under an array of names: in an array, in a sequence
 * such as NDJSON, or in one member of an enclosing object.
 */
final class JsonRowsReader extends JsonPartsReader {
  /** Where the rows are. */
  enum Shape {
    SEQUENCE,
    ARRAY,
    MEMBER
  }

  private final Shape shape;
  private final String member;

  /** The depth of the object that has the member. */
  private final int memberDepth;

  private final ReaderOptions options;
  private final RecordTable table;

  /** Null from the first row on that is not as Mesohub writes it, so that rows keep their order. */
  private @Nullable LabelledRows labelled;

  /** Takes all rows if the first is a record of a {@link Sender}. */
  private @Nullable SenderTable sent;

  /** The name of the selected profile; empty for none. */
  private String selected = "";

  private @Nullable List<String> heading;
  private boolean hasRadioEvents;
  private boolean sawRow;
  private boolean sawEnclosing;

  /** Whether the header of a streamed query response was read, and its end was not. */
  private boolean inResponse;

  /**
   * @param member the name of the rows in {@link Shape#MEMBER}
   */
  JsonRowsReader(Shape shape, String member, ReaderOptions options, RowSink sink) {
    this(shape, member, 1, options, sink);
  }

  private JsonRowsReader(
      Shape shape, String member, int memberDepth, ReaderOptions options, RowSink sink) {
    super(sink);
    this.shape = shape;
    this.member = member;
    this.memberDepth = memberDepth;
    this.options = options;
    this.table = new RecordTable(options, sink);
    this.labelled = LabelledRows.allows(options.hints()) ? new LabelledRows(options, sink) : null;
    Profile profile =
        options.hints().mapping().isEmpty() ? options.profiles().selectedProfile() : null;
    if (profile != null) {
      table.profile(names -> profile);
      selected = profile.name();
      labelled = null;
    }
  }

  /** Reads {@code observations.data} of Australia's Bureau of Meteorology like its CSV form. */
  static JsonRowsReader ofBom(ReaderOptions options, RowSink sink) {
    var reader = new JsonRowsReader(Shape.MEMBER, "data", 2, options, sink);
    if (options.hints().mapping().isEmpty()) {
      Profile bom = options.profiles().named("bom");
      reader.table.profile(names -> bom);
    }
    return reader;
  }

  @Override
  public String format() {
    if (sent != null) {
      return sent.format();
    }
    if (!selected.isEmpty()) {
      return selected;
    }
    if (table.isStationList()) {
      return TableSections.STATION_LIST;
    }
    return shape == Shape.SEQUENCE ? "ndjson" : "json";
  }

  @Override
  public void finish() {
    if (!parts.ended() || inResponse) {
      throw JsonReaders.truncated();
    }
    if (labelled != null) {
      labelled.flush();
    }
    if (sent != null) {
      sent.finish();
    }
    table.finish();
  }

  @Override
  public boolean splits(int depth, String name, char bracket) {
    if (shape != Shape.MEMBER) {
      return shape == Shape.ARRAY && depth == 1 && bracket == '[';
    }
    if (depth == 1 && sawEnclosing) {
      throw JsonReaders.severalDocuments();
    }
    sawEnclosing = true;
    return depth <= memberDepth
        || (depth == memberDepth + 1 && bracket == '[' && name.equals(member));
  }

  @Override
  public void part(String name, JsonCursor json) {
    if (shape == Shape.MEMBER && parts.depth() <= memberDepth) {
      String skipped =
          "the rows are in %s; %s is not read"
              .formatted(FieldText.quote(member), FieldText.quote(name));
      if (json.peek() == '[' && memberDepth == 1) {
        sink.warn(skipped);
      } else {
        sink.note(skipped);
      }
      return;
    }
    var row = new JsonRecord(parts.line());
    if (json.peek() == '{') {
      row.addMembers(json);
      if (!isResponsePart(json.at(0))) {
        read(row, json);
      }
    } else if (json.peek() == '[' && (heading != null || !sawRow)) {
      array(row, json);
    } else {
      reject(json, "the row is not a JSON object");
    }
  }

  /** Follows the lines that the HTTP form of a query has before and after its rows. */
  private boolean isResponsePart(JsonCursor json) {
    json.enter('{');
    String name = json.name();
    if (shape != Shape.SEQUENCE || name == null || json.peek() != '{') {
      return false;
    }
    json.skip();
    boolean isPart = !json.element() && name.equals(inResponse ? "end" : "header");
    inResponse ^= isPart;
    return isPart;
  }

  private void array(JsonRecord row, JsonCursor json) {
    List<JsonRecord.Value> values = JsonRecord.elements(json);
    List<String> texts = values.stream().map(JsonRecord.Value::text).toList();
    boolean isHeading = values.stream().allMatch(JsonRecord.Value::isString);
    List<String> names = heading;
    if (names == null) {
      if (!isHeading || texts.stream().anyMatch(CellKinds::isValue)) {
        throw new FormatException(
            "the JSON has arrays of values without the names of their columns, as ERDDAP's"
                + " .jsonlCSV has; request .json, .csvp or .nccsv instead");
      }
      heading = checked(texts);
    } else if (isHeading
        && texts.contains("time")
        && texts.stream().noneMatch(CellKinds::isValue)) {
      heading = checked(texts);
    } else if (values.size() != names.size()) {
      reject(json, "row has " + values.size() + " fields, expected " + names.size());
    } else {
      for (int i = 0; i < names.size(); i++) {
        row.put(names.get(i), values.get(i));
      }
      read(row, json);
    }
  }

  private static List<String> checked(List<String> names) {
    if (Set.copyOf(names).size() < names.size()) {
      throw new FormatException("the JSON heading names a column twice; name each once");
    }
    return names;
  }

  private void read(JsonRecord row, JsonCursor json) {
    if (row.values.isEmpty()) {
      return;
    }
    if (!sawRow) {
      recognize(row);
    }
    sawRow = true;
    if (sent != null) {
      sent.add(row);
      return;
    }
    if (hasRadioEvents) {
      table.add(RadioEvents.withLabelledCounter(row, options.hints().mapping()));
      return;
    }
    if (labelled != null) {
      if (labelled.read(row, json)) {
        return;
      }
      labelled.flush();
      labelled = null;
    }
    table.add(row);
  }

  private void recognize(JsonRecord first) {
    Sender sender = Sender.ofFile(first, options);
    if (sender != null) {
      sent = new SenderTable(sender, options, sink);
    } else if (selected.isEmpty() && !SenderTable.mapsTime(options.hints().mapping())) {
      Sender likely = Sender.recognized(first);
      hasRadioEvents = likely == Sender.RTL_433;
      if (likely != null && likely != Sender.TTS) {
        table.advise(
            "the records seem to be of %1$s; --format %1$s reads them as an MQTT subscription does"
                .formatted(likely.format));
      }
    } else {
      hasRadioEvents =
          RadioEvents.namesLabelledCounter(options.hints().mapping())
              && Sender.recognized(first) == Sender.RTL_433;
    }
  }
}
