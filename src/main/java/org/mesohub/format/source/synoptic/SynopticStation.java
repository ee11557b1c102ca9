package org.mesohub.format.source.synoptic;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.RowSink;
import org.mesohub.format.StationRecord;
import org.mesohub.format.json.JsonCursor;
import org.mesohub.format.read.AdjustedMark;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.format.text.DecimalParser;
import org.mesohub.format.text.FieldText;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.Verdict;
import org.mesohub.observation.rules.EditCheck;

/**
 * Parses one station of a response of Synoptic's API: its metadata and its values, one array per
 * variable, parallel to the array of times. Values are parsed in place.
 */
final class SynopticStation {
  /** air_temp_set_1, dew_point_temperature_set_1d, air_temp_value_2. */
  private static final Pattern SENSOR = Pattern.compile("(.+)_(?:set|value)_([0-9]{1,3})(d?)");

  private static final String SOURCE = "synoptic";
  private static final String TIME = "date_time";
  private static final int NUMBER_DIGITS_MAX = 9;

  /** Members of OBSERVATIONS or QC: each column may be given as measured and as derived. */
  private static final int MEMBERS_MAX = 2 * CellLimits.PUT_COLUMNS_MAX + 1;

  /** The values of a station up to this size are indexed all at once, bytes. */
  private static final int INDEXED_BYTES_MAX = 1 << 20;

  /** Values of a variable that are indexed at a time in a larger station. */
  private static final int WINDOW_VALUES = 128;

  /**
   * Values of one variable, read in ascending order. The index of where each begins and ends can be
   * four times as large as the values, so it may cover only a window of them.
   */
  private static final class Series {
    private final int window;
    private int[] bounds = new int[32];

    /** Number of the first value in {@link #bounds}, and of the first one after them. */
    private int first;

    private int indexed;
    private int count;
    private boolean hasText;
    private boolean hasNumber;

    /** Reads the array again for later windows. */
    private @Nullable JsonCursor again;

    Series(int window) {
      this.window = window;
    }

    void add(byte[] b, int from, int to) {
      hasText |= b[from] == '"' || b[from] == '{' || b[from] == '[';
      hasNumber |= b[from] == '-' || (b[from] >= '0' && b[from] <= '9');
      if (count++ < window) {
        index(from, to);
      }
    }

    boolean hasValue() {
      return hasText || hasNumber;
    }

    private void index(int from, int to) {
      int at = 2 * (indexed++ - first);
      if (at == bounds.length) {
        bounds = Arrays.copyOf(bounds, bounds.length * 2);
      }
      bounds[at] = from;
      bounds[at + 1] = to;
    }

    /** Prepares the later windows; the cursor stands before the array. */
    void continueWith(JsonCursor json) {
      json.enter('[');
      for (int i = 0; i < indexed && json.element(); i++) {
        json.skip();
      }
      again = json;
    }

    int from(int i) {
      int at = slot(i);
      return bounds[at];
    }

    int to(int i) {
      int at = slot(i);
      return bounds[at + 1];
    }

    private int slot(int i) {
      while (i >= indexed) {
        JsonCursor json = Objects.requireNonNull(again, "a value beyond the first window");
        first = indexed;
        while (indexed < count && indexed - first < window && json.element()) {
          index(skipped(json), json.position());
        }
      }
      return 2 * (i - first);
    }
  }

  /**
   * @param cell null for a variable without a unit, whose values are rejected
   * @param isChecks whether each value lists the numbers of the checks that failed
   */
  private record Filled(
      String name, TableCellParser.@Nullable Cell cell, Series values, boolean isChecks) {}

  /** What is the same for all rows. */
  private record Placed(TableCellParser.Cell cell, byte[] text) {}

  private final byte[] b;
  private final JsonCursor source;
  private final BatchFiller filler;
  private final TableCellParser cells;
  private final SynopticTimes clock;
  private final RowSink sink;
  private final Map<String, String> facts = new LinkedHashMap<>();

  /** Where the values of the remaining members begin; one more than a list can store. */
  private final Map<String, Integer> others = new LinkedHashMap<>();

  private SynopticUnits units;
  private int observations = -1;
  private int flags = -1;
  private List<Placed> place = List.of();
  private byte[] key = new byte[0];
  private int stationEnd;
  private Consumer<String> rejectRow = reason -> {};
  private Consumer<String> rejectCell = reason -> {};

  SynopticStation(
      JsonCursor json,
      SynopticUnits responseUnits,
      SynopticTimes clock,
      BatchFiller filler,
      TableCellParser cells,
      RowSink sink) {
    this.b = json.bytes;
    this.source = json;
    this.filler = filler;
    this.cells = cells;
    this.clock = clock;
    this.sink = sink;
    this.units = responseUnits;
    if (json.enter('{')) {
      for (String name = json.name(); name != null; name = json.name()) {
        switch (name) {
          case "OBSERVATIONS" -> observations = skipped(json);
          case "QC" -> flags = skipped(json);
          case "UNITS" -> units = responseUnits.plus(json);
          case "STID",
              "MNET_ID",
              "MNET_SHORTNAME",
              "NAME",
              "STATE",
              "COUNTRY",
              "STATUS",
              "TIMEZONE",
              "LATITUDE",
              "LONGITUDE",
              "ELEVATION" ->
              facts.put(name, json.text());
          default -> addOther(name, skipped(json));
        }
      }
    }
    Integer sensors = others.get("SENSOR_VARIABLES");
    if (sensors != null) {
      requireUnadjusted(source.at(sensors), "", 0);
    }
  }

  /** Refuses a response of Mesohub whose sensors are marked; the cursor is at SENSOR_VARIABLES. */
  private static void requireUnadjusted(JsonCursor json, String parent, int depth) {
    if (depth > 2 || json.peek() != '{' || !json.enter('{')) {
      json.skip();
      return;
    }
    for (String name = json.name(); name != null; name = json.name()) {
      if (name.equals("adjusted") && json.peek() == 't') {
        throw AdjustedMark.refusal("the member 'adjusted'", parent);
      }
      requireUnadjusted(json, name, depth + 1);
    }
  }

  private void addOther(String name, int offset) {
    if (others.size() <= EditCheck.ATTRIBUTES_MAX) {
      others.put(name, offset);
    }
  }

  private static int skipped(JsonCursor json) {
    int from = json.start();
    json.skip();
    return from;
  }

  /** Whether it is there for its rows, and not as one of a list. */
  boolean hasObservations() {
    return observations >= 0;
  }

  /** What the answer says of the station itself. */
  StationRecord described(String defaultNetwork) {
    String network = network();
    String zone = fact("TIMEZONE");
    var record =
        new StationRecord(
            new StationKey(network.isEmpty() ? defaultNetwork : network, id()),
            fact("NAME"),
            fact("STATE"),
            fact("COUNTRY"),
            number("LATITUDE"),
            number("LONGITUDE"),
            elevation(),
            "",
            fact("STATUS"),
            TimeExpression.zone(zone).orElse(null) == null ? "" : zone);
    Map<String, String> attributes = new HashMap<>();
    addAttribute(attributes, "MNET_SHORTNAME", fact("MNET_SHORTNAME"));
    if (record.timeZone().isEmpty()) {
      addAttribute(attributes, "TIMEZONE", zone);
    }
    others.forEach((name, offset) -> addAttributes(attributes, name, source.at(offset)));
    return new StationRecord(
        record.key(),
        record.description(),
        new StationRecord.Details(TimeRange.ALL, false, Map.of(), attributes, List.of()));
  }

  /** The period of record has an attribute for each end; other objects stay JSON. */
  private void addAttributes(Map<String, String> attributes, String name, JsonCursor json) {
    if (name.equals("PERIOD_OF_RECORD") && json.peek() == '{' && json.enter('{')) {
      for (String end = json.name(); end != null; end = json.name()) {
        addAttribute(attributes, name + "." + end, json.text());
      }
    } else {
      addAttribute(attributes, name, json.text());
    }
  }

  private void addAttribute(Map<String, String> attributes, String name, String value) {
    if (name.isBlank()
        || attributes.size() == EditCheck.ATTRIBUTES_MAX
        || Stream.of(name, value)
            .anyMatch(
                text -> text.getBytes(StandardCharsets.UTF_8).length > EditCheck.TEXT_BYTES_MAX)) {
      sink.warn(
          "'%.80s' is not stored for some stations: they have at most %d attributes of %d bytes"
              .formatted(name, EditCheck.ATTRIBUTES_MAX, EditCheck.TEXT_BYTES_MAX));
    } else if (!List.of("", "null", "{}", "[]").contains(value)) {
      attributes.put(name, value);
    }
  }

  /** Without the network that nodes of Mesohub put before an ambiguous id: {@code 153/WBB}. */
  private String id() {
    String id = fact("STID");
    int slash = id.indexOf('/');
    boolean qualified =
        slash > 0 && List.of(network(), fact("MNET_ID")).contains(id.substring(0, slash));
    if (!qualified) {
      return id;
    }
    sink.warn(
        "station ids that begin with their network and a slash are stored without that prefix");
    return id.substring(slash + 1);
  }

  /** Its number; nodes of Mesohub make numbers of more digits for networks that have a name. */
  private String network() {
    String number = fact("MNET_ID");
    String name = fact("MNET_SHORTNAME");
    return number.length() > NUMBER_DIGITS_MAX && !name.isEmpty() ? name : number;
  }

  private String fact(String name) {
    String text = facts.getOrDefault(name, "");
    return text.equals("null") ? "" : text;
  }

  private @Nullable Decimal number(String fact) {
    byte[] text = fact(fact).getBytes(StandardCharsets.UTF_8);
    var number = new DecimalParser();
    int state = text.length == 0 ? -1 : number.parse(text, 0, text.length);
    return state < 0 ? null : new Decimal(number.unscaled, state);
  }

  /** In metres; in feet unless the answer says otherwise. */
  private @Nullable Decimal elevation() {
    Decimal told = number("ELEVATION");
    String unit = Objects.requireNonNull(column("elevation", 0, ValueKind.DECIMAL)).unit();
    if (told == null || !Units.convertible(unit, "m")) {
      return null;
    }
    try {
      return Units.convert(told, unit, "m");
    } catch (ArithmeticException e) {
      return null; // in no unit that high
    }
  }

  /** Delivers the rows, and reports why a row or a cell cannot be read. */
  void read(Consumer<String> badRow, Consumer<String> badCell) {
    rejectRow = badRow;
    rejectCell = badCell;
    String id = id();
    key = (id + network()).getBytes(StandardCharsets.UTF_8);
    stationEnd = id.getBytes(StandardCharsets.UTF_8).length;
    if (observations < 0) {
      return;
    }
    place = new ArrayList<>();
    place("LATITUDE", "latitude");
    place("LONGITUDE", "longitude");
    place("ELEVATION", "elevation");
    JsonCursor json = source.at(observations);
    if (!json.enter('{')) {
      return;
    }
    Map<String, Series> series = new LinkedHashMap<>();
    Map<String, List<Filled>> latest = new LinkedHashMap<>();
    int members = 0;
    for (String name = json.name(); name != null; name = json.name()) {
      checkMembers(++members);
      if (json.peek() == '{') {
        latest(name, json, latest);
      } else {
        series.put(name, series(json));
      }
    }
    latest.forEach((time, values) -> row(time, values, 0));
    Series times = series.remove(TIME);
    int rows = times == null ? 0 : times.count;
    if (rows == 0 && series.values().stream().anyMatch(Series::hasValue)) {
      rejectRow.accept("OBSERVATIONS has values, but no date_time");
    } else if (times != null) {
      series.entrySet().removeIf(named -> !isAligned(named.getKey(), named.getValue(), rows));
      List<Filled> filled = filled(series);
      for (int i = 0; i < rows; i++) {
        row(text(times, i), filled, i);
      }
    }
  }

  /** Whether a series has values, and one for each time: otherwise their times are unknown. */
  private boolean isAligned(String name, Series values, int times) {
    if (values.hasValue() && values.count != times) {
      rejectCell.accept(
          "%s has %d values for %d times, so none of them was stored"
              .formatted(FieldText.quote(name), values.count, times));
    }
    return values.count == times;
  }

  /** A variable's latest value has a time of its own. */
  private void latest(String name, JsonCursor json, Map<String, List<Filled>> rows) {
    json.enter('{');
    String time = "";
    var value = new Series(1);
    var failed = new Series(1);
    for (String member = json.name(); member != null; member = json.name()) {
      if (member.equals(TIME)) {
        time = json.text();
      } else if (member.equals("value")) {
        value.add(b, skipped(json), json.position());
      } else if (member.equals("qc") && json.peek() == '{') {
        failedChecks(json, failed);
      } else {
        json.skip();
      }
    }
    if (value.count == 1 && !time.isEmpty()) {
      List<Filled> row = rows.computeIfAbsent(time, t -> new ArrayList<>());
      // What was measured goes over what was derived for the same column.
      Column column = column(name, value);
      row.add(name.endsWith("d") ? 0 : row.size(), filled(name, column, value));
      if (failed.count == 1 && column != null) {
        row.add(checks(name, column, failed));
      }
    } else if (value.hasValue()) {
      rejectCell.accept(FieldText.quote(name) + " has a value, but no date_time");
    }
  }

  private void failedChecks(JsonCursor json, Series into) {
    json.enter('{');
    for (String member = json.name(); member != null; member = json.name()) {
      int from = skipped(json);
      if (member.equals("qc_flags")) {
        into.add(b, from, json.position());
      }
    }
  }

  private static void checkMembers(int count) {
    if (count > MEMBERS_MAX) {
      throw new FormatException(CellLimits.tooManyPutColumns(count - 1));
    }
  }

  private Series series(JsonCursor json) {
    var series =
        new Series(source.length() <= INDEXED_BYTES_MAX ? Integer.MAX_VALUE : WINDOW_VALUES);
    int start = json.start();
    if (json.enter('[')) {
      while (json.element()) {
        series.add(b, skipped(json), json.position());
      }
    }
    if (series.indexed < series.count) {
      series.continueWith(source.at(start));
    }
    return series;
  }

  /** Derived values first, so that measured ones of the same variable replace them. */
  private List<Filled> filled(Map<String, Series> series) {
    List<Filled> filled = new ArrayList<>();
    Map<String, Series> ofFlags = flags();
    for (boolean derived : new boolean[] {true, false}) {
      series.forEach((name, values) -> {
        if (name.endsWith("d") == derived) {
          Column column = column(name, values);
          filled.add(filled(name, column, values));
          Series found = ofFlags.get(name);
          if (found != null && column != null) {
            filled.add(checks(name, column, found));
          }
        }
      });
    }
    return filled;
  }

  private Filled filled(String name, @Nullable Column column, Series values) {
    return new Filled(name, column == null ? null : cells.cell(name, column), values, false);
  }

  private Filled checks(String name, Column flagged, Series lists) {
    return new Filled(name, cells.cell(name, VariableDictionary.flags(flagged)), lists, true);
  }

  private Map<String, Series> flags() {
    Map<String, Series> all = new LinkedHashMap<>();
    if (flags >= 0) {
      JsonCursor json = source.at(flags);
      if (json.enter('{')) {
        for (String name = json.name(); name != null; name = json.name()) {
          all.put(name, series(json));
          checkMembers(all.size());
        }
      }
    }
    return all;
  }

  private @Nullable Column column(String name, Series values) {
    Matcher m = SENSOR.matcher(name);
    boolean numbered = m.matches();
    String variable = numbered ? m.group(1) : name;
    // A stray text among measurements is a bad cell; it does not turn the series into texts.
    boolean text = values.hasText && !(values.hasNumber && units.isMeasured(variable));
    return column(
        variable,
        numbered ? Math.max(0, Integer.parseInt(m.group(2)) - 1) : 0,
        text ? ValueKind.TEXT : ValueKind.DECIMAL);
  }

  /** Null for a variable that needs a unit and has none. */
  private @Nullable Column column(String variable, int sensor, ValueKind otherKind) {
    Column stated = units.column(variable, otherKind);
    if (stated == null) {
      return null;
    }
    var column = stated.withSensor(sensor);
    String usual = TableCellParser.column(SOURCE, variable, "", otherKind).unit();
    if (!usual.isEmpty() && !Units.convertible(usual, column.unit())) {
      sink.warn(
          "%s is not a known unit of %s: its values are stored with that unit, and are not converted or compared"
              .formatted(FieldText.quote(column.unit()), variable));
    }
    return column;
  }

  private void row(String time, List<Filled> values, int i) {
    long micros = clock.parse(time);
    if (micros == Timestamps.INVALID) {
      rejectRow.accept(clock.error());
      return;
    }
    if (!values.isEmpty() && values.stream().allMatch(filled -> filled.cell == null)) {
      rejectRow.accept(withoutUnit(values.get(0)) + " at " + time);
      return;
    }
    int station = filler.stations.intern(key, 0, stationEnd, stationEnd, key.length);
    if (station < 0) {
      rejectRow.accept(filler.stations.error());
      return;
    }
    filler.startRow();
    for (Placed placed : place) {
      report(cells.put(placed.cell, placed.text, 0, placed.text.length), time);
    }
    for (Filled filled : values) {
      if (i < filled.values.count) {
        report(value(filled, i), time);
      }
    }
    // Interned again, because starting a row may begin a batch with a new station dictionary.
    filler.endRow(filler.stations.intern(key, 0, stationEnd, stationEnd, key.length), micros);
  }

  private void report(@Nullable String badCell, String time) {
    if (badCell != null) {
      rejectCell.accept(badCell + " at " + time);
    }
  }

  private static String withoutUnit(Filled filled) {
    return "UNITS has no unit for " + filled.name + " (add it, and put the file again)";
  }

  private void place(String fact, String name) {
    byte[] text = facts.getOrDefault(fact, "null").getBytes(StandardCharsets.UTF_8);
    if (!isNull(text, 0, text.length) && !fact(fact).equals("NaN")) {
      Column column = Objects.requireNonNull(column(name, 0, ValueKind.DECIMAL));
      place.add(new Placed(cells.cell(name, column), text));
    }
  }

  /** Puts a value into the current row; returns what is wrong with it, if anything. */
  private @Nullable String value(Filled filled, int i) {
    int from = filled.values.from(i);
    int to = filled.values.to(i);
    if (isNull(b, from, to)) {
      return null;
    }
    TableCellParser.Cell cell = filled.cell;
    if (cell == null) {
      return withoutUnit(filled);
    }
    if (filled.isChecks) {
      String checks =
          new String(b, from, to - from, StandardCharsets.UTF_8)
              .replaceAll("[\\[\\]\"]", "")
              .strip();
      boolean failed = Verdict.of(checks, true) == Verdict.FAILED;
      byte[] flag =
          (failed ? Verdict.FAILED.flag(checks) : checks).getBytes(StandardCharsets.UTF_8);
      return cells.put(cell, flag, 0, flag.length);
    }
    if (b[from] == '"') {
      byte[] text = text(filled.values, i).getBytes(StandardCharsets.UTF_8);
      return cells.put(cell, text, 0, text.length);
    }
    return b[from] == '[' ? cells.put(cell, b, from + 1, to - 1) : cells.put(cell, b, from, to);
  }

  private static boolean isNull(byte[] b, int from, int to) {
    return to - from == 4 && b[from] == 'n' && b[from + 1] == 'u' && b[from + 2] == 'l';
  }

  private String text(Series series, int i) {
    return source.at(series.from(i)).text();
  }
}
