package org.mesohub.format.source.influx;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ColumnWriters.Writer;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.FieldNames;
import org.mesohub.format.HeldField;
import org.mesohub.format.ReadOption;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.SourceHints;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.LineReader;
import org.mesohub.format.read.Sentinels;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.format.source.influx.FieldColumns.Destination;
import org.mesohub.format.text.FieldText;
import org.mesohub.format.text.LineSplitter;
import org.mesohub.observation.ClockReading;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.ValueKind;
import org.mesohub.support.heap.HeapPlan;

/**
 * Reads InfluxDB's line protocol, also as {@code influx_inspect export} writes it. The time format
 * is the precision, and the mapping names the {@link StationTags}.
 *
 * <p>A row has no place for a measurement or for other tags. So where two series have a value of
 * one quantity, station and time, the later value is rejected rather than taken for a correction.
 * In a later request the two cases cannot be distinguished, so the value is stored with a warning.
 */
public final class LineProtocolReader extends LineReader {
  public static final String FORMAT = "influx";

  private static final String DDL = "# DDL";
  private static final String DATABASE = "# CONTEXT-DATABASE:";

  /** Rows whose series are remembered. */
  private static final int ROWS_MAX = 100_000;

  /** Heap of a remembered row, or of a field or tag of a shape, apart from its characters. */
  private static final int ENTRY_BYTES = 200;

  /** Longer numbers are rounded: a double has no more, and a cell holds 18 digits. */
  private static final int DIGITS_MAX = 17;

  private static final int NUMBER_CHARS_MAX = 64;

  /** Valid in the protocol, such as a time in nanoseconds, but too long for a cell. */
  private static final Pattern LONG_INTEGER = Pattern.compile("-?[1-9][0-9]{18,19}");

  /** A string that is still open after so many lines lacks its quote. */
  private static final int STRING_LINES_MAX = 64;

  /** What lines with equal names have in common. */
  private record Shape(
      Series series,
      String station,
      Map<String, Destination> columns,
      FieldColumns.@Nullable Context context,
      Map<FieldChanges, Shape> changed) {}

  /** What a row remembers of a shape: its measurement and other tags, and what it has values of. */
  private record Series(String name, Set<Column> quantities) {
    long heapBytes() {
      return ENTRY_BYTES / 2 + name.length();
    }
  }

  /** What the fields of a line mean. */
  private record Fields(Map<String, Destination> columns, Set<Column> quantities) {}

  private record Row(String network, String station, long micros) {}

  private final ReaderOptions options;
  private final SourceHints hints;
  private final StationTags stationTags;
  private final Precision precision;
  private final BatchFiller filler;
  private final TableCellParser cells;
  private final Map<List<Object>, Shape> shapes = new HashMap<>();
  private final Map<Row, List<Series>> rows = new LinkedHashMap<>();
  private final Map<List<Object>, Writer> firstSeries = new HashMap<>();
  private final Map<Set<Column>, Set<Column>> quantitySets = new HashMap<>();
  private final Map<List<Object>, Fields> meanings = new HashMap<>();

  /** The heap of {@link #shapes} and {@link #meanings}. */
  private long shapeBytes;

  /** The heap of {@link #firstSeries} and {@link #quantitySets}. */
  private long tableBytes;

  /** The heap of the series in {@link #rows}, if none were shared. */
  private long seriesBytes;

  private boolean hasDroppedShapes;
  private boolean hasSeveralSeries;
  private boolean inDefinitions;
  private String network = "";
  private FieldColumns fieldColumns;

  /** The lines of a point whose string is still open, and the number of the first. */
  private final List<String> held = new ArrayList<>();

  private long heldFrom;

  public LineProtocolReader(ReaderOptions options, RowSink sink) {
    super(sink);
    this.options = options;
    this.hints = options.hints();
    this.stationTags = new StationTags(hints.mapping());
    this.precision = Precision.of(hints.settings().timeFormat());
    this.filler = new BatchFiller(options, sink);
    this.cells = new TableCellParser(filler);
    List.of(ReadOption.MAPPING, ReadOption.TIME_FORMAT, ReadOption.NETWORK).forEach(sink::applied);
    this.fieldColumns = fieldColumns(options.defaultNetwork());
  }

  private FieldColumns fieldColumns(String of) {
    return new FieldColumns(options.answers(), stationTags.fieldLines, of, sink);
  }

  /** Whether most of the first lines of a text are points. */
  public static boolean recognizes(List<String> lines) {
    int votes = lines.contains(DDL) && lines.contains("# DML") ? lines.size() : 0;
    for (String line : lines) {
      if (!line.startsWith("#")) {
        votes += line.indexOf('=') > 0 && isPoint(line) ? 1 : -1;
      }
    }
    return votes > 0;
  }

  private static boolean isPoint(String line) {
    try {
      return !LinePoint.parse(line.strip()).measurement().contains("=");
    } catch (LinePoint.Invalid e) {
      return false;
    }
  }

  @Override
  public String format() {
    return FORMAT;
  }

  @Override
  public void finish() {
    readHeldApart();
    filler.flush();
  }

  @Override
  public void line(byte[] b, int off, int len, long line) {
    String text = new String(b, off, len, UTF_8);
    if (!held.isEmpty()) {
      String joined = String.join("\n", held) + "\n" + text;
      try {
        LinePoint.parse(joined.strip());
        held.clear();
        read(joined, heldFrom, false);
        return;
      } catch (LinePoint.Invalid e) {
        if (e.isInString
            && held.size() < STRING_LINES_MAX
            && joined.length() < LineSplitter.LINE_BYTES_MAX) {
          held.add(text);
          return;
        }
        readHeldApart();
      }
    }
    read(text, line, true);
  }

  /** A missing quote costs only its own line. */
  private void readHeldApart() {
    held.forEach(text -> read(text, heldFrom++, false));
    held.clear();
  }

  private void read(String whole, long line, boolean mayContinue) {
    String text = whole.strip();
    if (text.startsWith("#")) {
      comment(text);
    } else if (!text.isEmpty() && !(inDefinitions && text.startsWith("CREATE "))) {
      try {
        for (String reason : add(LinePoint.parse(text))) {
          byte[] bytes = whole.getBytes(UTF_8);
          rejects.addCell(line, reason, bytes, 0, bytes.length);
        }
      } catch (LinePoint.Invalid e) {
        if (e.isInString && mayContinue) {
          held.add(whole);
          heldFrom = line;
        } else {
          rejects.add(line, String.valueOf(e.getMessage()), whole);
        }
      }
    }
  }

  private void comment(String text) {
    inDefinitions |= text.equals(DDL);
    if (text.startsWith(DATABASE) && !hints.networkGiven()) {
      network = text.substring(DATABASE.length()).strip();
      fieldColumns = fieldColumns(network);
    }
  }

  /** Adds a row, and returns why cells of it were rejected. */
  private List<String> add(LinePoint point) throws LinePoint.Invalid {
    long micros = micros(point);
    Shape shape = changed(shape(point), micros);
    if (shape.columns.isEmpty()) {
      return List.of();
    }
    // Columns first: a new one may end the batch, and with it the station's index.
    shape.columns.forEach((field, to) -> cells.cell(field, to.column()));
    byte[] ids = (shape.station + network).getBytes(UTF_8);
    int cut = shape.station.getBytes(UTF_8).length;
    filler.startRow();
    int station = filler.stations.intern(ids, 0, cut, cut, ids.length);
    if (station < 0) {
      throw new LinePoint.Invalid(filler.stations.error());
    }
    List<Series> earlier = remember(new Row(network, shape.station, micros), shape.series);
    List<String> reasons = new ArrayList<>();
    shape.columns.forEach((field, to) -> {
      Column column = to.column();
      String reason = conflict(field, to, shape.series, earlier);
      if (reason == null) {
        reason = put(field, Objects.requireNonNull(point.fields().get(field)), to);
      }
      if (reason != null) {
        reasons.add(reason);
      }
    });
    filler.endRow(station, micros);
    return reasons;
  }

  /** Returns why the value was rejected; null if it was not. */
  private @Nullable String put(String field, LinePoint.Value value, Destination to) {
    byte[] text = cell(value, to);
    if (text.length > DIGITS_MAX
        && to.column().kind() != ValueKind.TEXT
        && LONG_INTEGER.matcher(new String(text, UTF_8)).matches()) {
      sink.warn(
          "values of %s with more than 18 digits are not stored; send them in a larger unit"
              .formatted(FieldText.quote(field)));
      return null;
    }
    return cells.put(cells.cell(field, to.column()), text, 0, text.length);
  }

  /** A shape as the records of its station read it at a time. */
  private Shape changed(Shape read, long micros) {
    FieldColumns.Context context = read.context;
    if (context == null) {
      return read;
    }
    return read.changed.computeIfAbsent(
        fieldColumns.changes.at(read.station, micros),
        changes -> {
          Map<String, Destination> columns = fieldColumns.changed(read.columns, changes, context);
          reportHeld(context, read.station, columns);
          return new Shape(
              new Series(read.series.name, quantities(columns)),
              read.station,
              columns,
              null,
              Map.of());
        });
  }

  private static Set<Column> quantities(Map<String, Destination> columns) {
    return columns.values().stream()
        .map(to -> FieldColumns.quantity(to.column()))
        .collect(Collectors.toSet());
  }

  private long micros(LinePoint point) throws LinePoint.Invalid {
    if (!point.time().isEmpty()) {
      return precision.micros(point.time());
    }
    if (!hints.isArrivalKnown()) {
      throw new LinePoint.Invalid(ClockReading.NO_TIME);
    }
    sink.note("lines without a timestamp have the time of their arrival");
    return hints.arrivalMicros();
  }

  private Shape shape(LinePoint point) throws LinePoint.Invalid {
    List<Object> key = new ArrayList<>(List.of(network, point.measurement(), point.tags()));
    point.fields().forEach((field, value) -> key.add((value.isString() ? '"' : '=') + field));
    key.add(HomeAssistant.statedUnit(point));
    key.add(point.text("usUnits"));
    key.add(point.text("sensor_type"));
    Shape shape = shapes.get(key);
    if (shape == null) {
      // A tag that differs in every line makes as many shapes as lines.
      if (shapeBytes > HeapPlan.READERS.bytes() / 2) {
        shapes.clear();
        meanings.clear();
        shapeBytes = 0;
        hasDroppedShapes = true;
      }
      shape = newShape(point, key);
      shapes.put(key, shape);
      shapeBytes += ENTRY_BYTES * (key.size() + point.tags().size()) + 4L * key.toString().length();
      reserve(rows.size());
    }
    return shape;
  }

  private Shape newShape(LinePoint point, List<Object> key) throws LinePoint.Invalid {
    if (SensorTags.isAppliance(point)) {
      sink.applied(ReadOption.STATION);
      sink.warn(
          "lines of %s are not stored: this device of rtl_433 is no weather sensor"
              .formatted(FieldText.quote(SensorTags.model(point))));
      return new Shape(new Series("", Set.of()), "", Map.of(), null, Map.of());
    }
    List<String> naming = stationTags.in(point);
    String given = hints.settings().station();
    String station = naming.isEmpty() ? given : StationTags.station(point, naming);
    if (station.isEmpty()) {
      throw new LinePoint.Invalid(
          "the line has no tag '%s': add it, or name the station with station=ID in the URL or with --station, or its tag with senders.influx.stationTag"
              .formatted(stationTags));
    }
    // Beside a mapping, the given station is a fallback, which a batch need not use.
    if (station.equals(given) || !hints.mapping().isEmpty()) {
      sink.applied(ReadOption.STATION);
    }
    FieldColumns.Context context = fieldColumns.context(point, naming);
    Fields fields = fields(point, context, station, key);
    var series = new StringBuilder(point.measurement());
    point
        .tags()
        .forEach((tag, value) -> {
          if (!naming.contains(tag)) {
            series.append(',').append(tag).append('=').append(value);
            sink.note("tag " + FieldText.quote(tag) + " is not stored");
          }
        });
    String name = series.toString();
    var writer = new Writer(name, context.sensor().prefix());
    fields.columns.values().forEach(to -> warnIfShared(station, writer, to));
    reportHeld(context, station, fields.columns);
    fields.columns.values().forEach(to -> sink.reads(fieldColumns.described(to, context, station)));
    return new Shape(
        new Series(name, fields.quantities),
        station,
        fields.columns,
        fieldColumns.changes.isEmpty() ? null : context,
        fieldColumns.changes.isEmpty() ? Map.of() : new HashMap<>());
  }

  /** Home Assistant sends an entity only when it changes. */
  private void reportHeld(
      FieldColumns.Context context, String station, Map<String, Destination> columns) {
    String entity = context.entity().name();
    if (!entity.isEmpty()) {
      var key = new StationKey(fieldColumns.network, station);
      columns.values().forEach(to -> sink.held(new HeldField(key, entity, to.column())));
    }
  }

  /** Warns once if several series of a station fill one column, in this put or in earlier ones. */
  private void warnIfShared(String station, Writer series, Destination to) {
    Column column = FieldColumns.quantity(to.column());
    Writer last = fieldColumns.writers.put(fieldColumns.network, station, column, series);
    if (hasSeveralSeries) {
      return;
    }
    Writer first = firstSeries.putIfAbsent(List.of(network, station, column), series);
    tableBytes += first == null ? ENTRY_BYTES + station.length() + series.quoted().length() : 0;
    Writer other = first == null ? last : first;
    hasSeveralSeries = !other.equals(series);
    if (hasSeveralSeries) {
      sink.warn(
          "%s and %s of station %s are both stored as %s; if they are two sensors, %s"
              .formatted(
                  other.quoted(),
                  series.quoted(),
                  FieldText.quote(station),
                  column.variable(),
                  separation("TAGVALUE", to)));
    }
  }

  /**
   * Interpreting names is slow, so shapes that differ only in meaningless tags share the result.
   */
  private Fields fields(
      LinePoint point, FieldColumns.Context context, String station, List<Object> shapeKey) {
    var key = new ArrayList<>(shapeKey);
    key.set(key.indexOf(point.tags()), context);
    List<Object> ofStation = List.of(key, station);
    Fields fields = meanings.getOrDefault(key, meanings.get(ofStation));
    if (fields != null) {
      return fields;
    }
    Map<String, Destination> columns = fieldColumns.of(point, context, station);
    Set<Column> quantities = quantities(columns);
    Set<Column> known = quantitySets.putIfAbsent(quantities, quantities);
    tableBytes += known == null ? (long) ENTRY_BYTES * quantities.size() : 0;
    fields = new Fields(columns, known == null ? quantities : known);
    meanings.put(fieldColumns.dependsOnStation ? ofStation : key, fields);
    return fields;
  }

  private void reserve(long rowCount) {
    sink.reserve(
        shapeBytes + tableBytes + ENTRY_BYTES * rowCount + (hasDroppedShapes ? seriesBytes : 0));
  }

  /** The series that were the first of a row to have a quantity, in order of arrival. */
  private List<Series> remember(Row row, Series series) {
    List<Series> known = rows.computeIfAbsent(row, any -> new ArrayList<>(1));
    if (series.quantities.stream().anyMatch(quantity -> first(known, quantity) == null)) {
      known.add(series);
      seriesBytes += series.heapBytes();
    }
    if (rows.size() > ROWS_MAX) {
      var oldest = rows.values().iterator();
      oldest.next().forEach(one -> seriesBytes -= one.heapBytes());
      oldest.remove();
      if (hasSeveralSeries) {
        sink.warn(
            "a station has several measurements or tag sets, and lines more than %d rows apart were not compared: of two values of one variable and time, the later one counts"
                .formatted(ROWS_MAX));
      }
    } else if (Integer.bitCount(rows.size()) == 1) {
      reserve(2L * rows.size());
    }
    return known;
  }

  private static @Nullable Series first(List<Series> ofRow, Column quantity) {
    for (Series series : ofRow) {
      if (series.quantities.contains(quantity)) {
        return series;
      }
    }
    return null;
  }

  /** Why a value would replace that of another series; null if it would not. */
  private @Nullable String conflict(
      String field, Destination to, Series series, List<Series> ofRow) {
    Series first = first(ofRow, FieldColumns.quantity(to.column()));
    return first == null || first.name.equals(series.name)
        ? null
        : "field %s of %s would replace the value that %s has for this station and time: %s"
            .formatted(
                FieldText.quote(field),
                FieldText.quote(series.name),
                FieldText.quote(first.name),
                separation(difference(series, first), to));
  }

  /** The measurement or tag value that only the first series has. */
  private static String difference(Series series, Series other) {
    List<String> parts = new ArrayList<>(List.of(series.name.split(",")));
    parts.removeAll(List.of(other.name.split(",")));
    return parts.isEmpty() ? "TAGVALUE" : parts.get(0).replaceFirst("[^=]*=", "");
  }

  private String separation(String sensor, Destination to) {
    return "give one another station, or another column with "
        + FieldNames.command(
            fieldColumns.network,
            FieldColumns.reference(sensor + "." + to.name()),
            "VARIABLE[UNIT]");
  }

  private static byte[] cell(LinePoint.Value value, Destination to) {
    String text = value.text();
    boolean isScaled = !to.factor().equals(BigDecimal.ONE);
    if (to.column().kind() != ValueKind.TEXT
        && (isScaled || text.length() > DIGITS_MAX || text.lastIndexOf('-') > 0)
        && text.length() <= NUMBER_CHARS_MAX
        && (!value.isString() || LinePoint.NUMBER.matcher(text).matches())
        && !(isScaled && Sentinels.of(to.column()).isMissing(Double.parseDouble(text)))) {
      var exact = new BigDecimal(text).multiply(to.factor());
      BigDecimal number = exact.scale() > 0 ? exact.round(new MathContext(DIGITS_MAX)) : exact;
      text =
          number.setScale(Math.min(number.scale(), DIGITS_MAX), RoundingMode.HALF_EVEN).toString();
    }
    return text.getBytes(UTF_8);
  }
}
