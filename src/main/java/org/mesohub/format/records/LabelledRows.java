package org.mesohub.format.records;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReadOption;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.SourceHints;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.read.Sentinels;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.OwnNames;
import org.mesohub.format.text.DecimalParser;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/**
 * Stores the JSON objects that {@code mesohub get} writes, whose keys are column labels. Unlike a
 * CSV file they distinguish missing (null) from absent cells, and any string is a text.
 */
final class LabelledRows {
  private static final int SKIPPED = -1;
  private static final int KEYS_MAX = 2 * CellLimits.PUT_COLUMNS_MAX;
  private static final int NUMBER_CHARS_MAX = 64;
  private static final MathContext DOUBLE_DIGITS = new MathContext(17, RoundingMode.HALF_EVEN);

  private final RowSink sink;
  private final String givenStation;
  private final BatchFiller filler;
  private final RejectReporter rejects;
  private final DecimalParser number = new DecimalParser();
  private final Map<String, Integer> slots = new HashMap<>();
  private final Map<Integer, ValueKind> kinds = new HashMap<>();
  private final List<String> faults = new ArrayList<>();
  private boolean sawRow;

  LabelledRows(ReaderOptions options, RowSink sink) {
    this.sink = sink;
    this.givenStation = options.hints().settings().station();
    this.filler = new BatchFiller(options, sink);
    this.rejects = new RejectReporter(sink);
    OwnNames.KEYS.forEach(key -> slots.put(key, SKIPPED));
    OwnNames.NOT_STORED.forEach(key -> slots.put(key, SKIPPED));
  }

  /** Whether the sender's options leave the meaning of such rows as it is. */
  static boolean allows(SourceHints hints) {
    return hints.mapping().isEmpty() && hints.settings().timeFormat().isEmpty();
  }

  /**
   * Stores or rejects a row. Returns false, and does neither, for a row in another form.
   *
   * @param source the row as it was written
   */
  boolean read(JsonRecord row, JsonCursor source) {
    String station = row.cell("station");
    String network = row.cell("network");
    String time = row.cell("time");
    long micros = time.endsWith("Z") ? Timestamps.parse(time) : Timestamps.INVALID;
    boolean hasOtherTime = micros == Timestamps.INVALID && (!sawRow || CellKinds.isValue(time));
    boolean hasOtherIds =
        (network.isEmpty() && !sawRow)
            || (station.isEmpty() && !(sawRow && givenStation.isEmpty()))
            || station.contains(" ")
            || network.contains(" ");
    if (hasOtherTime || hasOtherIds || !row.values.keySet().stream().allMatch(this::isKnown)) {
      return false;
    }
    sawRow = true;
    String fault =
        TimeRange.ALL.contains(micros)
            ? store(row, station, network, micros)
            : "time " + FieldText.quote(time) + " is not a timestamp within 1800 to 2199";
    if (fault != null) {
      rejects.add(row.line, fault, source.bytes, 0, source.length());
    } else {
      faults.forEach(cell -> rejects.addCell(row.line, cell, source.bytes, 0, source.length()));
    }
    return true;
  }

  private boolean isKnown(String key) {
    if (slots.containsKey(key)) {
      return true;
    }
    Column column = VariableDictionary.byLabel(key).filter(c -> isAsWritten(key, c)).orElse(null);
    if (column == null || slots.size() == KEYS_MAX) {
      return false;
    }
    boolean isAdded = column.unit().isEmpty() && OwnNames.NOT_STORED.contains(column.variable());
    int slot = isAdded ? SKIPPED : filler.column(column);
    slots.put(key, slot);
    kinds.put(slot, column.kind());
    return true;
  }

  /** Not a label that the table reader would correct, such as {@code Air_Temperature[cel]}. */
  private static boolean isAsWritten(String key, Column column) {
    return ColumnNames.label(key).orElse(column).equals(column);
  }

  /** Returns why the row is unreadable, or null. */
  private @Nullable String store(JsonRecord row, String station, String network, long micros) {
    filler.startRow();
    faults.clear();
    int values = 0;
    for (Map.Entry<String, JsonRecord.Value> member : row.values.entrySet()) {
      int slot = slots.getOrDefault(member.getKey(), SKIPPED);
      if (slot != SKIPPED && member.getValue().isNull()) {
        filler.missing(slot);
      } else if (slot != SKIPPED) {
        String text = member.getValue().text();
        String fault = kinds.get(slot) == ValueKind.TEXT ? text(slot, text) : number(slot, text);
        if (fault == null) {
          values++;
        } else {
          faults.add(member.getKey() + " " + FieldText.quote(text) + " " + fault);
        }
      }
    }
    if (values == 0 && !faults.isEmpty()) {
      return faults.get(0);
    }
    byte[] ids = (station + network).getBytes(StandardCharsets.UTF_8);
    int cut = station.getBytes(StandardCharsets.UTF_8).length;
    int index = filler.stations.intern(ids, 0, Math.min(cut, ids.length), cut, ids.length);
    if (index < 0) {
      return filler.stations.error();
    }
    if (station.equals(givenStation)) {
      sink.applied(ReadOption.STATION);
    }
    filler.endRow(index, micros);
    return null;
  }

  private @Nullable String text(int slot, String text) {
    if (text.getBytes(StandardCharsets.UTF_8).length > TableCellParser.TEXT_BYTES_MAX) {
      return "is longer than " + TableCellParser.TEXT_BYTES_MAX + " bytes";
    }
    filler.text(slot, text);
    return null;
  }

  private @Nullable String number(int slot, String text) {
    if (text.isEmpty()) {
      return null;
    }
    int state = parse(text);
    boolean isNumber =
        state >= 0 || (state == DecimalParser.TOO_MANY_DIGITS && text.length() <= NUMBER_CHARS_MAX);
    if (state >= 0
        ? Sentinels.isMesoWestMissing(number.unscaled, state)
        : CellKinds.isMissingWord(text)) {
      filler.missing(slot);
      return null;
    }
    if (!isNumber) {
      return "is not a number";
    }
    try {
      return kinds.get(slot) == ValueKind.FLOAT32
          ? float32(slot, text)
          : decimal(slot, text, state);
    } catch (NumberFormatException | ArithmeticException e) {
      return "is not a number";
    }
  }

  private @Nullable String float32(int slot, String text) {
    float value = Float.parseFloat(text);
    if (!Float.isFinite(value)) {
      return "is too large for float32";
    }
    filler.float32(slot, value);
    return null;
  }

  private @Nullable String decimal(int slot, String text, int parsed) {
    int state =
        parsed >= 0
            ? parsed
            : parse(new BigDecimal(text).round(DOUBLE_DIGITS).stripTrailingZeros().toString());
    if (state < 0) {
      return "has more than 18 digits";
    }
    filler.decimal(slot, number.unscaled, state);
    return null;
  }

  private int parse(String text) {
    byte[] b = text.getBytes(StandardCharsets.UTF_8);
    return number.parse(b, 0, b.length);
  }

  /** Delivers the rows so far. */
  void flush() {
    filler.flush();
  }
}
