package org.mesohub.web.mesonet;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.query.AnswerSources;
import org.mesohub.query.AnswerSources.Source;
import org.mesohub.query.Channels;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.web.Site;
import org.mesohub.web.mesonet.StationFilter.Found;

/**
 * The JSON of observations, made of the rows of one answer or of several one after the other: a
 * station is written when its rows are complete. Used by one thread at a time.
 */
public final class MesonetAnswer {
  /** Cells held at once, of 9 bytes each; a query that needs more is refused. */
  private static final long CELLS_MAX = 8_000_000;

  private final MesonetRequest request;
  private final Map<StationKey, Found> sites = new LinkedHashMap<>();
  private final Set<StationKey> told = new HashSet<>();
  private final Map<String, String> units = new TreeMap<>();
  private final Map<String, Column> named = new HashMap<>();
  private final StationJson json;
  private final QualitySummary quality;
  private final EmptyVariables emptyVariables;
  private final AnswerSources sources = new AnswerSources();
  private int objects;

  /** Selected stations whose turn has not come, in output order. */
  private final Iterator<Found> remaining;

  /** Complete stations that wait for their turn in an ordered response. */
  private final Map<StationKey, Series> waiting = new LinkedHashMap<>();

  private List<Sensor> sensors = List.of();
  private @Nullable Channels channels;
  private @Nullable Channels positions;
  private @Nullable FailedValues failed;
  private boolean byStation;
  private final Map<StationKey, Series> held = new LinkedHashMap<>();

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
    this.emptyVariables = new EmptyVariables(request, named);
    this.remaining = found.iterator();
    this.quality = new QualitySummary(request.checks());
    this.isOfEach = request.latestOfEach(found).size() > 1;
    found.forEach(one -> sites.put(one.site().key(), one));
  }

  /** Appends what comes before the first station. */
  public void head(ByteBuilder out) {
    if (request.isTable()) {
      return;
    }
    out.append(json.head());
  }

  /**
   * An answer begins.
   *
   * @param columns of its header
   * @param together whether all rows of a station come one after the other
   */
  public void begin(List<Column> columns, boolean together) {
    sensors = Sensor.of(columns, request.units(), request.wanted(), named);
    sensors.forEach(sensor -> units.put(sensor.name(), sensor.unitLabel()));
    channels = Channels.withPlainNames(columns, sensors.stream().map(Sensor::column).toList());
    failed = new FailedValues(columns, sensors, channels, request.checks());
    positions = new Channels(columns, ObservedSites.POSITION);
    byStation = together;
  }

  /** Takes rows, and appends the stations that they complete. */
  public void rows(ObservationBatch batch, ByteBuilder out) {
    rows(batch, row -> List.of(), out);
  }

  /** The same with the sources of each row, for {@link #sources}. */
  public void rows(ObservationBatch batch, IntFunction<List<Source>> rowSources, ByteBuilder out) {
    rows(batch, 0, rowSources, out, Integer.MAX_VALUE);
  }

  /**
   * Takes rows from an index on, until about {@code bytesMax} have been appended.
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
    if (wanted == null || failures == null) {
      throw new IllegalStateException("no response has begun");
    }
    ObservationBatch cellsOf = wanted.apply(batch);
    int start = out.size();
    int row = from;
    for (; row < batch.rows() && out.size() - start < bytesMax; row++) {
      StationKey key = batch.stationAt(row);
      Series series = held.get(key);
      if (series == null) {
        if (byStation) {
          flush(out);
        }
        series = new Series(sensors);
        held.put(key, series);
        if (!sites.containsKey(key)) {
          place(key, batch, row);
        }
      }
      cells += series.add(cellsOf, row, rowSources.apply(row));
      if (!request.options().highFrequency()) {
        series.evidence.add(HighFrequencyReports.evidence(batch, row));
      }
      failures.mark(series, batch, row);
    }
    if (cells > CELLS_MAX) {
      throw InvalidQueryException.tooLarge(
          "this response is too large to buffer; request fewer days, stations or vars");
    }
    return row;
  }

  /** The stations that have rows and are not written yet. */
  public int heldStations() {
    return held.size() + waiting.size() + latest.size();
  }

  /** The answer's rows are complete; stations are when no other answer tells more of them. */
  public void flush(ByteBuilder out) {
    if (!request.options().highFrequency()) {
      held.values().forEach(series -> HighFrequencyReports.remove(series, request));
    }
    if (isOfEach) {
      held.forEach(
          (key, series) ->
              latestCells += latest.computeIfAbsent(key, any -> new LatestValues()).add(series));
      cells = latestCells;
    } else if (request.isOrdered()) {
      waiting.putAll(held);
    } else {
      held.forEach((key, series) -> write(key, series, out));
      places.clear();
      cells = 0;
    }
    held.clear();
  }

  /** Appends all stations that are held: no later answer has rows of this group. */
  public void complete(List<Found> group, ByteBuilder out) {
    flush(out);
    if (request.isOrdered() && !group.isEmpty()) {
      writeInOrder(group.get(group.size() - 1), out);
    }
    latest.forEach((key, values) -> write(key, values.series(), out));
    waiting.forEach((key, series) -> write(key, series, out));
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
      Series series = values == null ? waiting.remove(key) : values.series();
      if (series != null) {
        write(next, series, out);
      }
      if (request.showEmpty() && !request.isTable()) {
        write(next, new Series(List.of()), out);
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

  private void write(StationKey key, Series series, ByteBuilder out) {
    Found found = sites.get(key);
    if (found == null) {
      String[] place = places.getOrDefault(key, new String[] {"", "", ""});
      found = new Found(Site.of(key).at(place[0], place[1], place[2]), Double.NaN);
    }
    write(found, series, out);
  }

  private void write(Found found, Series read, ByteBuilder out) {
    Site site = found.site();
    if (isFull() || !json.tells(site) || told.contains(site.key())) {
      return;
    }
    read.number();
    quality.add(read);
    List<Integer> present = StationJson.present(read);
    List<Sensor> reporting = present.stream().map(read.sensors::get).toList();
    if (!(present.isEmpty() ? request.showEmpty() : request.wanted().isMet(reporting))) {
      return;
    }
    told.add(site.key());
    credit(site.key().network(), read, present);
    Series series = read;
    if (request.options().emptyVariables()) {
      series = emptyVariables.complete(read, site);
      series.sensors.forEach(sensor -> units.putIfAbsent(sensor.name(), sensor.unitLabel()));
    }
    if (request.isTable()) {
      StationTable.requireOne(told);
      new StationTable(request).append(site, series, json.shown(series), out);
    } else {
      out.append(objects == 0 ? "" : ",\n");
      json.station(found, series.rows == 0 && series.sensors.isEmpty() ? null : series, out);
    }
    objects++;
  }

  private void credit(String network, Series series, List<Integer> present) {
    boolean everyRow = request.kind() == MesonetRequest.Kind.TIMESERIES && !present.isEmpty();
    List<Source> previous = List.of();
    for (int i = 0; i < (everyRow ? series.rows : present.size()); i++) {
      int row = everyRow ? i : series.nearest(present.get(i), request.attimeMicros());
      if (!series.sources.get(row).equals(previous)) {
        previous = series.sources.get(row);
        sources.add(network, previous);
      }
    }
  }

  /** Where a station is that no list describes: as its first row says. */
  private void place(StationKey key, ObservationBatch batch, int row) {
    Channels from = positions;
    if (from == null) {
      return;
    }
    places.put(key, ObservedSites.position(from.apply(batch), row));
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
    out.append("],");
    MesonetText.summary(out, objects, notes);
    out.append(',');
    quality.append(out);
    out.append(",\"UNITS\":");
    MesonetText.units(out, units);
    out.append("}\n");
  }

  /** Whether {@link #breakOff} can end it: elsewhere nobody looks for a summary. */
  public boolean hasSummary() {
    return request.output() == Output.JSON;
  }

  /**
   * Appends what comes after the last station when the others cannot be told.
   *
   * @param why what to do about it
   */
  public void breakOff(ByteBuilder out, String why) {
    breakOff(out, MesonetText.REFUSED, why);
  }

  /** The same with another {@code RESPONSE_CODE}. */
  public void breakOff(ByteBuilder out, int code, String why) {
    out.append("],");
    MesonetText.incomplete(out, objects, code, why);
    out.append("}\n");
  }

  /** Rows times sensors that are held, or what takes as much memory. */
  public long cells() {
    return cells;
  }

  /** Stations written. */
  public int objects() {
    return objects;
  }
}
