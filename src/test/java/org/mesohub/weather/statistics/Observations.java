package org.mesohub.weather.statistics;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnBuilder;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.index.IndexRequest;
import org.mesohub.weather.statistics.precipitation.EarlierReadings;
import org.mesohub.weather.statistics.precipitation.ExcursionSearch;

/** Rows for tests, aggregated in batches of any size and with any buffer. */
final class Observations {
  record Row(StationKey station, long time, Map<Column, String> cells) {}

  static final StationKey STATION = new StationKey("n", "S");

  final List<Row> rows = new ArrayList<>();
  final List<StationFacts> stations = new ArrayList<>();
  final List<IndexRequest.Site> sites = new ArrayList<>();
  int batchRows = 50;
  int pageRows = 7;

  /** Chooses the days that come from stored tables; null for none. */
  Random tables;

  /** How often a station has taken days from a table. */
  int storedSpans;

  long bufferBytes = 1 << 20;
  int threads = 1;
  boolean byStation;

  /** Whether rows keep the bases and the cap of degree days. */
  boolean showsBases;

  long heldMax;
  int spills;
  long nowMicros;

  long removedValues;
  List<String> notices = List.of();

  static long micros(String time) {
    return Timestamps.parse(time);
  }

  /**
   * Reports as {@code TIME=VALUE}, where a time is {@code DAY HH:MM} without its space: {@code
   * 2T07:00} in March 2020.
   */
  Observations add(String label, String reports) {
    for (String report : reports.split(" ", -1)) {
      String[] parts = report.split("=", -1);
      add(
          STATION,
          micros("2020-03-" + "0".repeat(8 - parts[0].length()) + parts[0] + ":00Z"),
          label,
          parts[1]);
    }
    return this;
  }

  void add(StationKey station, long time, String label, String value) {
    rows.add(
        new Row(station, time, Map.of(VariableDictionary.byLabel(label).orElseThrow(), value)));
  }

  static StatisticsRequest request(String query) {
    return new StatisticsRequest(StatisticsParams.options(StatisticsParams.parse(query)), 0);
  }

  List<StatisticsRow> run(String query) {
    StatisticsOptions options = StatisticsParams.options(StatisticsParams.parse(query));
    if (!options.indices.isEmpty()) {
      var indices = new IndexRequest(options, nowMicros);
      indices.check(sites);
      return staged(
          indices.stage(sites, new Workers(ForkJoinPool.commonPool(), threads), bufferBytes),
          run(new StatisticsRequest(indices.statistics(), nowMicros)));
    }
    var request = new StatisticsRequest(options, nowMicros);
    return options.by.isEmpty()
        ? run(request)
        : staged(new OverStations(request, options.by), run(request));
  }

  private List<StatisticsRow> staged(Stage stage, List<StatisticsRow> rows) {
    var result = new ArrayList<StatisticsRow>();
    for (int from = 0; from < rows.size(); from += 100) {
      stage
          .add(rows.subList(from, Math.min(rows.size(), from + 100)))
          .forEachRemaining(result::add);
    }
    stage.add(List.of()).forEachRemaining(result::add);
    return result;
  }

  private List<StatisticsRow> run(StatisticsRequest request) {
    List<Column> columns =
        rows.stream().flatMap(row -> row.cells.keySet().stream()).distinct().toList();
    var earlier = new EarlierReadings(request.query());
    earlier.probes().forEach(step -> step.rows().accept(readGauge(step.latest(), true)));
    earlier.searches().forEach(step -> step.rows().accept(readGauge(step.latest(), true)));
    var search = new ExcursionSearch(earlier);
    for (List<ExcursionSearch.Read> reads; !(reads = search.next()).isEmpty(); ) {
      reads.forEach(read -> read.rows().accept(readGauge(read.query(), read.isLatest())));
    }
    List<Row> sorted = sorted(Selection.ALL.withRange(request.query().selection().range()));
    var workers = new Workers(ForkJoinPool.commonPool(), threads);
    var aggregation = new Aggregation(request, columns, stations, new Heap(), workers);
    search.before().forEach(one -> aggregation.add(one.alignedWith(columns).rows()));
    if (tables == null) {
      add(aggregation, columns, sorted);
    } else {
      addWithTables(aggregation, request.query(), columns, sorted);
    }
    search.after().forEach(one -> aggregation.add(one.alignedWith(columns).rows()));
    var result = new ArrayList<StatisticsRow>();
    for (List<StatisticsRow> page; !(page = aggregation.next(pageRows)).isEmpty(); ) {
      page.forEach(row -> result.add(showsBases ? row : withoutBases(request, row)));
    }
    removedValues = aggregation.removedValues();
    notices = Notice.texts(aggregation.notices());
    return result;
  }

  private void add(Aggregation aggregation, List<Column> columns, List<Row> sorted) {
    for (int from = 0; from < sorted.size(); from += batchRows) {
      aggregation.add(
          batch(columns, sorted.subList(from, Math.min(sorted.size(), from + batchRows))));
    }
  }

  /** Divides the range into spans of whole UTC days, and offers a table for most of them. */
  private void addWithTables(
      Aggregation aggregation, Query query, List<Column> columns, List<Row> sorted) {
    DaySummaries.Reader reader = aggregation.summaries();
    List<DaySummaries.Recipe> recipes = reader.recipes(query);
    TimeRange range = query.selection().range();
    for (StationKey station : sorted.stream().map(Row::station).distinct().toList()) {
      List<Row> own = sorted.stream().filter(row -> row.station.equals(station)).toList();
      long first = Math.max(range.fromMicros(), own.get(0).time - 20 * Day.MICROS);
      long last = Math.min(range.toMicros(), own.get(own.size() - 1).time + 4 * Day.MICROS);
      long delivered = Long.MIN_VALUE;
      for (long from = first, to; from < last; from = to) {
        long days = 1 + tables.nextLong(Math.max(15, (last - first) / Day.MICROS / 4));
        to = Math.min(last, Day.of(from).startMicros() + days * Day.MICROS);
        var span = new TimeRange(from, to);
        boolean isOffered =
            !recipes.isEmpty()
                && reader.replaceable().intersect(span).equals(span)
                && tables.nextInt(4) > 0;
        var blocks = new ArrayList<Map<String, DayBlock>>();
        for (DaySummaries.Recipe recipe : isOffered ? recipes : List.<DaySummaries.Recipe>of()) {
          blocks.add(blocks(recipe, station, span));
        }
        if (isOffered
            && blocks.stream().noneMatch(Map::isEmpty)
            && reader.skip(station, span, blocks)) {
          storedSpans++;
          delivered = Long.MIN_VALUE;
        } else {
          TimeRange needed =
              reader.rowsFor(span).intersect(new TimeRange(delivered, Long.MAX_VALUE));
          add(aggregation, columns, own.stream().filter(row -> needed.contains(row.time)).toList());
          delivered = needed.toMicros();
        }
      }
    }
  }

  /** Empty if the station needs its rows. */
  private Map<String, DayBlock> blocks(
      DaySummaries.Recipe recipe, StationKey station, TimeRange span) {
    var period =
        new TimeRange(
            Day.of(span.fromMicros()).startMicros(), Day.of(span.toMicros() - 1).endMicros());
    var read =
        new TimeRange(
            period.fromMicros() - DaySummaries.DAYS_BEFORE * Day.MICROS,
            period.toMicros() + DaySummaries.DAYS_AFTER * Day.MICROS);
    List<Row> own =
        sorted(Selection.ALL.withRange(read)).stream()
            .filter(row -> row.station.equals(station))
            .toList();
    List<Column> columns =
        own.stream().flatMap(row -> row.cells.keySet().stream()).distinct().toList();
    if (own.isEmpty()) {
      return Map.of();
    }
    try {
      var recorder =
          new DayRecorder(DayRecipes.request(recipe, TimeRange.ALL), period, columns, stations);
      for (int from = 0; from < own.size(); from += 200) {
        recorder.add(batch(columns, own.subList(from, Math.min(own.size(), from + 200))));
      }
      return recorder.blocks(station);
    } catch (InvalidQueryException unfit) {
      return Map.of();
    }
  }

  /** All that rows say. */
  static List<String> texts(List<StatisticsRow> rows) {
    return rows.stream()
        .map(row ->
            List.of(
                    row.station(),
                    row.period(),
                    row.range(),
                    row.variable(),
                    row.unit(),
                    Arrays.toString(row.values()),
                    row.coverage(),
                    row.basis())
                .toString())
        .toList();
  }

  private AnswerBatch readGauge(Query query, boolean isLatest) {
    Selection selection = query.selection();
    var found = new ArrayList<Row>();
    for (Row row : rows) {
      row.cells.forEach((column, value) -> {
        if (column.variable().equals("precipitation_gauge_total")
            && selection.range().contains(row.time)
            && selection.covers(row.station)
            && holds(
                selection.where().get(0),
                Units.convert(Double.parseDouble(value), column.unit(), "mm"))) {
          found.add(new Row(row.station, row.time, Map.of(column, value)));
        }
      });
    }
    found.sort(Comparator.comparingLong(Row::time));
    var latest = new TreeMap<StationKey, Row>();
    found.forEach(row -> latest.put(row.station, row));
    List<Row> result =
        isLatest
            ? List.copyOf(latest.values())
            : found.stream().limit(query.limit() == 0 ? found.size() : query.limit()).toList();
    List<Column> columns =
        result.stream().flatMap(row -> row.cells.keySet().stream()).distinct().toList();
    return new AnswerBatch(batch(columns, result), null, List.of(), null, null);
  }

  private static boolean holds(Condition condition, double value) {
    double bound = Double.parseDouble(condition.values().get(0));
    return switch (condition.op()) {
      case LT -> value < bound;
      case GT -> value > bound;
      case GE -> value >= bound;
      default -> throw new IllegalArgumentException(condition.toString());
    };
  }

  private List<Row> sorted(Selection selection) {
    var merged =
        new TreeMap<Row, Map<Column, String>>(
            Comparator.<Row>comparingInt(row -> byStation ? 0 : Day.epochDayOf(row.time))
                .thenComparing(Row::station)
                .thenComparingLong(Row::time));
    rows.stream()
        .filter(row -> selection.range().contains(row.time) && selection.covers(row.station))
        .forEach(row -> merged.computeIfAbsent(row, absent -> new HashMap<>()).putAll(row.cells));
    return merged.entrySet().stream()
        .map(e -> new Row(e.getKey().station, e.getKey().time, e.getValue()))
        .toList();
  }

  private static StatisticsRow withoutBases(StatisticsRequest request, StatisticsRow row) {
    return new StatisticsRow(
        row.station(),
        row.period(),
        row.zone(),
        row.range(),
        row.variable(),
        row.unit(),
        IntStream.range(0, row.values().length)
            .filter(i -> !request.columns().get(i).isParameter())
            .mapToDouble(i -> row.values()[i])
            .toArray(),
        row.coverage(),
        row.basis());
  }

  /** Each row as its period, its values and its coverage. */
  List<String> lines(String query) {
    return run(query).stream()
        .map(row -> row.period() + " " + Arrays.toString(row.values()) + " " + row.coverage())
        .toList();
  }

  private static ObservationBatch batch(List<Column> columns, List<Row> rows) {
    List<StationKey> keys = rows.stream().map(Row::station).distinct().toList();
    var vectors = new ArrayList<ColumnVector>();
    for (Column column : columns) {
      var cells = new ColumnBuilder(column, rows.size());
      for (int row = 0; row < rows.size(); row++) {
        String text = rows.get(row).cells.get(column);
        if (text != null) {
          switch (column.kind()) {
            case TEXT -> cells.text(row, text.replace('_', ' '));
            case FLOAT32 -> cells.float32(row, Float.parseFloat(text));
            case DECIMAL ->
                cells.decimal(
                    row,
                    new BigDecimal(text).unscaledValue().longValue(),
                    new BigDecimal(text).scale());
          }
        }
      }
      vectors.add(cells.vector(rows.size()));
    }
    return new ObservationBatch(
        rows.size(),
        keys,
        rows.stream().mapToInt(row -> keys.indexOf(row.station)).toArray(),
        rows.stream().mapToLong(Row::time).toArray(),
        vectors);
  }

  private final class Heap extends ByteArrayOutputStream implements Workspace {
    @Override
    public long bufferBytes() {
      return bufferBytes;
    }

    @Override
    public void hold(long bytes) {
      heldMax = Math.max(heldMax, bytes);
    }

    @Override
    public void append(byte[] bytes) {
      spills++;
      writeBytes(bytes);
    }

    @Override
    public byte[] read(long offset, int length) {
      return Arrays.copyOfRange(buf, (int) offset, (int) offset + length);
    }

    @Override
    public void close() {}
  }
}
