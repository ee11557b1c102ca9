package org.mesohub.http.wire.mesonet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.StationFilter.Found;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.weather.statistics.AmountNotices;
import org.mesohub.weather.statistics.BasisWords;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRow;

/**
 * The JSON of observations, made of the rows of one answer or of several one after the other: a
 * station is written when its rows are complete. Used by one thread at a time.
 */
public final class MesonetAnswer {
  /** Cells held at once, of 9 bytes each; a query that needs more is refused. */
  private static final long CELLS_MAX = 8_000_000;

  private final MesonetRequest request;
  private final Map<StationKey, Found> sites = new LinkedHashMap<>();

  /** Stations that the request selects for a part of its range only. */
  private final Map<StationKey, StationTimeline> partial;

  private final Set<StationKey> told = new HashSet<>();
  private final Map<String, String> units = new TreeMap<>();
  private final Map<String, Column> named = new HashMap<>();
  private final StationJson json;
  private final QualitySummary quality;
  private final EmptyVariables emptyVariables;
  private final AnswerSources sources = new AnswerSources();
  private final AmountNotices notices = new AmountNotices();
  private final StationFigures figures;
  private int objects;

  /** Selected stations whose turn has not come, in output order. */
  private final Iterator<Found> remaining;

  /** Complete stations that wait for their turn in an ordered response. */
  private final Map<StationKey, StationColumns> waiting = new LinkedHashMap<>();

  private List<Sensor> sensors = List.of();
  private @Nullable Channels channels;
  private @Nullable Channels positions;
  private @Nullable FailedValues failed;
  private @Nullable Inputs inputs;

  /** Whether the stations of the current result may come in any order. */
  private boolean isUnordered;

  private boolean byStation;
  private final Map<StationKey, StationColumns> held = new LinkedHashMap<>();

  /** Whether there is an answer for each variable. */
  private final boolean isOfEach;

  private final Map<StationKey, LatestValues> latest = new LinkedHashMap<>();
  private long latestCells;

  private final Map<StationKey, String[]> places = new LinkedHashMap<>();
  private long cells;

  /**
   * @param found stations that are known to be meant; rows may be of others
   */
  public MesonetAnswer(MesonetRequest request, List<Found> found) {
    this.request = request;
    this.json = new StationJson(request, found);
    this.figures = new StationFigures(request, named);
    this.emptyVariables = new EmptyVariables(request, named);
    this.partial = Sitings.partial(found, request.range());
    this.remaining = found.iterator();
    this.quality = new QualitySummary(request.checks());
    this.isOfEach = request.latestOfEach(found).size() > 1;
    units.putAll(request.product().units(request.units()));
    found.forEach(one -> sites.put(one.site().key(), one));
  }

  /** Appends what comes before the first station. */
  public void head(ByteBuilder out) {
    if (!request.isTable()) {
      out.append(json.head());
    }
  }

  /**
   * An answer begins.
   *
   * @param columns of its header
   * @param together whether all rows of a station come one after the other
   */
  public void begin(List<Column> columns, boolean together) {
    List<Sensor> requested =
        Sensor.of(columns, request.units(), request.wanted(), named).stream()
            .filter(request.product()::shows)
            .toList();
    requested.forEach(sensor -> units.put(sensor.name(), sensor.unitLabel()));

    inputs = new Inputs(request, columns, requested);
    sensors = Stream.concat(requested.stream(), inputs.sensors().stream()).toList();
    channels = Channels.withPlainNames(columns, sensors.stream().map(Sensor::column).toList());
    failed = new FailedValues(columns, sensors, channels, request.checks());
    positions = new Channels(columns, ObservedSites.POSITION);
    byStation = together;
  }

  /** The result of a step begins. */
  public void begin(List<Column> columns, MesonetPlan.Rows step) {
    begin(columns, step.isTogether());
    isUnordered = !step.query().hint().equals(ScanHint.NONE);
  }

  /** Takes rows of statistics. Several results may call it at once. */
  public synchronized void statistics(
      StatisticsRead read, List<Statistic> columns, List<StatisticsRow> rows) {
    List<String> names = columns.stream().map(Statistic::name).toList();
    for (StatisticsRow row : rows) {
      var one = new Figures(read.window(), names, row);
      figures.add(one);
      if (isCounted(read)) {
        quality.add((long) one.get("count"), 0);
      }
    }
  }

  /** A result of statistics has ended. */
  public synchronized void statisticsEnded(
      StatisticsRead read, AnswerSources used, long removedValues) {
    sources.include(used);
    if (isCounted(read)) {
      quality.add(0, removedValues);
    }
  }

  private boolean isCounted(StatisticsRead read) {
    return Objects.requireNonNull(request.aggregate()).isCounted(read.window());
  }

  /** The rows of a batch, with what the service needs of their origins. */
  public ObservationBatch rowsOf(AnswerBatch batch) {
    return request.product().inputs() == Inputs.Kind.ARRIVAL
        ? Inputs.withArrival(batch)
        : batch.rows();
  }

  /**
   * Takes rows from an index on, until about {@code bytesMax} have been appended, or as many cells
   * are newly held.
   *
   * @return the first row that was not taken
   */
  public int rows(
      ObservationBatch batch,
      int from,
      IntFunction<List<Source>> rowSources,
      ByteBuilder out,
      int bytesMax) {
    Channels wanted = channels;
    FailedValues failures = failed;
    Inputs extra = inputs;
    if (wanted == null || extra == null || failures == null) {
      throw new IllegalStateException("no response has begun");
    }
    ObservationBatch cellsOf = extra.fill(wanted.apply(batch), batch);
    Product product = request.product();

    int requested = sensors.size() - extra.sensors().size();
    int start = out.size();
    long cellsBefore = cells;
    int stationEnd = from;
    int row = from;
    while (row < batch.rows() && Math.max(out.size() - start, cells - cellsBefore) < bytesMax) {
      if (row == stationEnd) {
        stationEnd = RunBounds.end(batch.station(), row, batch.rows());
      }
      row = product.find(true, batch.timeMicros(), row, stationEnd);
      int end = row == stationEnd ? row : runEnd(batch, row, stationEnd);
      if (end == row) {
        row = Math.min(row + 1, stationEnd);
        continue;
      }
      StationColumns series = seriesOf(batch, row, out);
      int shift = series.rows - row;
      cells += series.add(cellsOf, row, end, rowSources);

      for (int i = row; !request.options().highFrequency() && i < end; i++) {
        series.evidence.add(HighFrequencyReports.evidence(batch, i));
      }
      failures.mark(series, shift, batch, row, end);
      extra.addRules(series, batch, row, end);
      if (extra.skipsAmounts(row, end, product.range())) {
        notices.add(AmountNotices.Kind.UNKNOWN_PERIOD, batch.stationAt(row));
      }

      row = end;
    }
    // Inputs count against the memory budget, but do not shorten the longest series.
    if (cells > CELLS_MAX * (1 + sensors.size()) / (1 + requested)) {
      throw InvalidQueryException.tooLarge(
          "this response is too large to buffer; request fewer days, stations or vars");
    }
    return row;
  }

  /** The end of the consecutive rows of one station that are buffered. */
  private int runEnd(ObservationBatch batch, int from, int to) {
    StationTimeline timeline = partial.isEmpty() ? null : partial.get(batch.stationAt(from));
    long[] time = batch.timeMicros();
    int end = timeline == null ? to : from;
    while (timeline != null && end < to && isSelected(timeline, time[end])) {
      end++;
    }
    return request.product().find(false, time, from, end);
  }

  /** Where a new station completes the one before, that is appended. */
  private StationColumns seriesOf(ObservationBatch batch, int row, ByteBuilder out) {
    StationKey key = batch.stationAt(row);
    StationColumns series = held.get(key);
    if (series == null) {
      if (byStation) {
        flush(out);
      }
      series = new StationColumns(sensors);
      held.put(key, series);
      if (!sites.containsKey(key) && positions != null) {
        // A station that no list describes is where its first row says.
        places.put(key, ObservedSites.position(positions.apply(batch), row));
      }
    }
    return series;
  }

  /** A row beyond the range goes with its nearest end, or a counter would bridge the gap. */
  private boolean isSelected(StationTimeline timeline, long timeMicros) {
    TimeRange range = request.range();
    return timeline.isSelected(
        Math.max(range.fromMicros(), Math.min(timeMicros, range.toMicros() - 1)));
  }

  /** The stations that have rows and are not written yet. */
  public int heldStations() {
    return held.size() + waiting.size() + latest.size();
  }

  /** The answer's rows are complete; stations are when no other answer tells more of them. */
  public void flush(ByteBuilder out) {
    if (isUnordered) {
      sortHeld();
    }
    held.replaceAll(this::resolve);
    if (isOfEach) {
      held.forEach((key, series) ->
          latestCells += latest.computeIfAbsent(key, any -> new LatestValues()).add(series));
      cells = latestCells;
    } else if (request.isOrdered()) {
      waiting.putAll(held);
    } else {
      held.forEach((key, series) -> write(found(key), series, out));
      places.clear();
      cells = 0;
    }
    held.clear();
  }

  /** Into the key order of their first rows. */
  private void sortHeld() {
    var sorted = new TreeMap<RowKey, StationColumns>();
    held.forEach((key, series) -> sorted.put(new RowKey(key, series.time[0]), series));
    held.clear();
    sorted.forEach((first, series) -> held.put(first.station(), series));
  }

  /** Applies {@code hfmetars}, and derives variables. */
  private StationColumns resolve(StationKey key, StationColumns read) {
    if (!request.options().highFrequency()) {
      HighFrequencyReports.remove(read, request);
    }
    StationColumns series =
        Objects.requireNonNull(inputs).resolve(request, found(key).site(), read);
    for (Sensor sensor : series.sensors) {
      if (sensor.derived()) {
        units.put(sensor.name(), sensor.unitLabel());
      }
    }
    return series;
  }

  /** Appends all stations that are held: no later answer has rows of this group. */
  public void complete(List<Found> group, ByteBuilder out) {
    flush(out);
    if (request.product() instanceof Aggregate) {
      figures.stations().forEach(key -> waiting.put(key, new StationColumns(List.of())));
    }
    if (request.isOrdered() && !group.isEmpty()) {
      writeInOrder(group.get(group.size() - 1), out);
    }
    latest.forEach((key, values) -> write(found(key), values.series(), out));
    waiting.forEach((key, series) -> write(found(key), series, out));
    figures.clear();
    latest.clear();
    waiting.clear();
    places.clear();
    latestCells = 0;
    cells = 0;
  }

  /**
   * @param last null for all that remain
   */
  private void writeInOrder(@Nullable Found last, ByteBuilder out) {
    while (remaining.hasNext() && !isFull()) {
      Found next = remaining.next();
      StationKey key = next.site().key();
      LatestValues values = latest.remove(key);
      StationColumns series = values == null ? waiting.remove(key) : values.series();
      if (series != null) {
        write(next, series, out);
      }
      if (request.showEmpty() && !request.isTable()) {
        write(next, new StationColumns(List.of()), out);
      }
      if (last != null && key.equals(last.site().key())) {
        return;
      }
    }
  }

  /** Appends the remaining stations after the last answer; idempotent. */
  public void finish(ByteBuilder out) {
    flush(out);
    writeInOrder(null, out);
    complete(List.of(), out);
  }

  /** Whether the limit is reached, so that nothing more needs to be read. */
  public boolean isFull() {
    return request.filter().limit() > 0 && objects >= request.filter().limit();
  }

  /** The sources of the rows written so far. */
  public AnswerSources sources() {
    return sources;
  }

  private Found found(StationKey key) {
    Found found = sites.get(key);
    if (found == null) {
      String[] place = places.getOrDefault(key, new String[] {"", "", ""});
      found = new Found(Site.of(key).at(place[0], place[1], place[2]), Double.NaN);
    }
    return found;
  }

  private void write(Found found, StationColumns rows, ByteBuilder out) {
    Site site = found.site();
    if (isFull() || !json.tells(site) || told.contains(site.key())) {
      return;
    }
    rows.number();
    if (request.product() instanceof Product.OfStatistics summary) {
      summarize(summary, found, out);
      return;
    }
    if (request.product() instanceof Product.OfRows summary) {
      summarize(summary, found, rows, out);
      return;
    }
    StationColumns read = request.product().observations(request, site, rows, notices);
    quality.add(read);
    List<Integer> present = StationJson.present(read);
    var reporting = new ArrayList<>(reporting(read));
    if (request.product() instanceof PrecipitationSeries) {
      // The replaced reports still count for quality and for varsoperator.
      quality.add(read.inputs());
      reporting.addAll(reporting(read.inputs()));
    }
    boolean unknown = read.hasUnadjustable();
    if (!(present.isEmpty() ? unknown || request.showEmpty() : request.wanted().isMet(reporting))) {
      return;
    }
    told.add(site.key());
    credit(site.key().network(), read, present);
    StationColumns series = read;
    if (request.options().emptyVariables()) {
      series = emptyVariables.complete(read, site);
      series.sensors.forEach(sensor -> units.putIfAbsent(sensor.name(), sensor.unitLabel()));
    }
    if (request.isTable()) {
      StationTable.requireOne(told);
      new StationTable(request).append(site, series, json.shown(series), out);
    } else {
      out.append(objects == 0 ? "" : ",\n");
      json.station(
          found,
          series.rows == 0 && series.sensors.isEmpty() ? null : series,
          minMax(site, series),
          out);
    }
    objects++;
  }

  private static List<Sensor> reporting(StationColumns series) {
    return StationJson.present(series).stream().map(series.sensors::get).toList();
  }

  private @Nullable String minMax(Site site, StationColumns series) {
    MinMax minMax = request.options().minMax();
    return minMax == null
        ? null
        : minMax.member(
            request,
            site,
            figures.bySensor(site),
            json.shown(series).stream().map(series.sensors::get).toList());
  }

  private void summarize(Product.OfStatistics summary, Found found, ByteBuilder out) {
    Site site = found.site();
    Map<Sensor, List<Figures>> bySensor =
        summary.totals().isEmpty() ? figures.bySensor(site) : Map.of();
    // One row that says which sensors have values, for SENSOR_VARIABLES.
    StationColumns series = StationColumns.at(new long[1], List.copyOf(bySensor.keySet()));
    int position = 0;
    for (Map.Entry<Sensor, List<Figures>> sensor : bySensor.entrySet()) {
      units.put(sensor.getKey().name(), sensor.getKey().unitLabel());
      series.states[position][0] = 0;
      if (sensor.getValue().stream().anyMatch(one -> one.is("adjusted"))) {
        series.fail(position, 0, StationColumns.ADJUSTED, false);
      }
      if (sensor.getValue().stream().anyMatch(one -> one.is(BasisWords.ESTIMATED))) {
        series.fail(position, 0, StationColumns.ESTIMATED, false);
      }
      position++;
    }
    String members = summary.members(request, site, figures.of(site), bySensor);
    if (isShown(members, series)) {
      writeSummary(found, series, members == null ? summary.emptyMembers() : members, out);
    }
  }

  private void summarize(
      Product.OfRows summary, Found found, StationColumns rows, ByteBuilder out) {
    Site site = found.site();
    String members = summary.members(request, site, rows);
    List<Source> used = rows.sources();
    boolean unknown = rows.hasUnadjustable();
    StationColumns series = summary.observations(request, site, rows, notices);
    quality.add(series);
    if (isShown(members, series) || (members == null && unknown)) {
      sources.add(site.key().network(), members == null ? List.of() : used);
      writeSummary(found, series, members == null ? summary.emptyMembers() : members, out);
    }
  }

  private boolean isShown(@Nullable String members, StationColumns series) {
    Sensor.Wanted wanted = request.wanted();
    return members == null ? request.showEmpty() : !wanted.all() || wanted.isMet(reporting(series));
  }

  private void writeSummary(Found found, StationColumns series, String members, ByteBuilder out) {
    told.add(found.site().key());
    out.append(objects == 0 ? "" : ",\n");
    json.station(found, series, members, out);
    objects++;
  }

  private void credit(String network, StationColumns series, List<Integer> present) {
    if (request.kind() == MesonetRequest.Kind.TIMESERIES && !present.isEmpty()) {
      sources.add(network, series.sources());
      return;
    }
    List<Source> previous = List.of();
    for (int sensor : present) {
      List<Source> own = series.sources(series.nearest(sensor, request.attimeMicros()));
      if (!own.equals(previous)) {
        previous = own;
        sources.add(network, own);
      }
    }
  }

  /**
   * Appends what comes after the last row of the last answer.
   *
   * @param notes further members for the summary, such as who did not answer: name → JSON
   */
  public void tail(ByteBuilder out, Map<String, String> notes) {
    finish(out);
    if (request.isTable()) {
      return;
    }
    MesonetText.end(
        out,
        rest -> {
          MesonetText.summary(rest, objects, notes);
          quality.write(rest);
          if (request.product() instanceof Product.Summary summary) {
            summary.writeLegend(rest);
          }
          MesonetText.units(rest, units);
        });
  }

  /** Whether {@link #breakOff} can end it: elsewhere nobody looks for a summary. */
  public boolean hasSummary() {
    return request.output() == Output.JSON;
  }

  /** The same with another {@code RESPONSE_CODE}. */
  public void breakOff(ByteBuilder out, int code, String why) {
    MesonetText.end(out, rest -> MesonetText.incomplete(rest, objects, code, why));
  }

  /** Rows times sensors that are held, or what takes as much memory. */
  public long cells() {
    return cells + figures.cells();
  }

  /** Stations written. */
  public int objects() {
    return objects;
  }

  /** The checks that were omitted, and the stations whose amounts were left out or are in doubt. */
  public List<Notice> notices() {
    return Stream.concat(request.checks().notice().stream(), notices.notices().stream()).toList();
  }
}
