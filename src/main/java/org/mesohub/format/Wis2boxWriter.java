package org.mesohub.format;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.Wis2boxTemplate.Entry;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;
import org.mesohub.observation.Trace;
import org.mesohub.observation.Units;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Change.Sensor;
import org.mesohub.observation.station.Identifiers;
import org.mesohub.observation.station.Period;
import org.mesohub.observation.station.RecordHistory;

/**
 * Writes the {@link Wis2boxTemplate}. Identifiers, positions and sensor heights that a row lacks
 * come from the station's record of that time. Rows must come in key order.
 *
 * <p>A trace is written as BUFR's -0.1, or -0.01 for snow. The template has no seconds, so two rows
 * of a station in one minute are an error.
 */
public final class Wis2boxWriter implements BatchWriter {
  /** The longest mean that stands for an instantaneous value, as in WMO-No. 8. */
  private static final int MEAN_SECONDS_MAX = 600;

  /** In percent. A higher one fails the range check, and is not saturation. */
  private static final int HUMIDITY_MAX = 110;

  private static final long MINUTE_MICROS = 60_000_000;
  private static final int BEFORE_TIME = 3;
  private static final String WIND_PERIOD = "time_period_of_wind";

  /** More digits than any instrument has, and too few to show the error of a conversion. */
  private static final MathContext CONVERTED = new MathContext(8);

  /** By variable, the heading of its sensor's height. Variables with one heading share a level. */
  private static final Map<String, String> HEIGHTS =
      Map.of(
          "air_temperature",
          "thermometer_height",
          "dew_point_temperature",
          "thermometer_height",
          "relative_humidity",
          "thermometer_height",
          "wind_speed",
          "anemometer_height",
          "wind_from_direction",
          "anemometer_height",
          "wind_speed_of_gust",
          "anemometer_height",
          "wind_gust_from_direction",
          "anemometer_height",
          PlainNames.PRECIPITATION,
          "rain_sensor_height");

  /** The variables whose recorded sensors give those heights. */
  private static final List<String> SENSORS =
      List.of("air_temperature", "wind_speed", PlainNames.PRECIPITATION);

  /** The usual height first, then the lowest; at each, the shortest interval. */
  private static final Comparator<Column> PREFERENCE =
      Comparator.<Column>comparingDouble(
              column -> column.level().isEmpty() ? -1 : Double.parseDouble(column.level()))
          .thenComparingInt(Column::intervalSeconds)
          .thenComparing(Comparator.naturalOrder());

  /** Stored cells that can fill a column of the template. */
  private record Feed(ColumnVector cells, Entry entry) {}

  private final Function<StationKey, RecordHistory> stations;
  private final SortedSet<Column> omitted = new TreeSet<>();
  private final SortedSet<Column> means = new TreeSet<>();
  private final SortedSet<StationKey> unplaced = new TreeSet<>();
  private boolean droppedSeconds;
  private boolean cappedHumidity;
  private StationKey lastStation = new StationKey("", "");
  private long lastMinute;

  public Wis2boxWriter(Function<StationKey, RecordHistory> stations) {
    this.stations = stations;
  }

  @Override
  public void head(ByteBuilder out) {
    line(Wis2boxTemplate.STATION, Wis2boxTemplate.TIME, heading -> heading, out);
  }

  private static void line(
      List<String> id, List<String> time, Function<String, String> cell, ByteBuilder out) {
    var cells = new ArrayList<>(id);
    Wis2boxTemplate.VALUES.forEach(entry -> cells.add(cell.apply(entry.heading())));
    cells.addAll(id.size() + BEFORE_TIME, time);
    out.append(String.join(",", cells) + "\n");
  }

  @Override
  public void rows(ObservationBatch batch, int from, int to, ByteBuilder out) {
    List<Feed> feeds =
        batch.columns().stream()
            .flatMap(cells ->
                Wis2boxTemplate.VALUES.stream()
                    .filter(entry -> fits(cells.column(), entry.column()))
                    .map(entry -> new Feed(cells, entry)))
            .sorted(Comparator.comparing(feed -> feed.cells.column(), PREFERENCE))
            .toList();
    for (int row = from; row < to; row++) {
      StationKey station = batch.stationAt(row);
      long micros = batch.timeMicros()[row];
      Period period = stations.apply(station).at(micros);
      Map<String, String> cells = values(batch, feeds, row);
      addRecorded(cells, period);
      if (!cells.containsKey("latitude") || !cells.containsKey("longitude")) {
        unplaced.add(station);
      }
      line(id(station, period), time(station, micros), name -> cells.getOrDefault(name, ""), out);
    }
  }

  private static boolean fits(Column stored, Column wanted) {
    String variable = wanted.variable();
    boolean isShortMean =
        wanted.intervalSeconds() == 0 && stored.intervalSeconds() <= MEAN_SECONDS_MAX;
    return stored.variable().equals(variable)
        && stored.kind() != ValueKind.TEXT
        && stored.sensor() == 0
        && Units.convertible(stored.unit(), wanted.unit())
        && (stored.intervalSeconds() == wanted.intervalSeconds() || isShortMean)
        && (stored.level().isEmpty()
            || (HEIGHTS.containsKey(variable) && !stored.level().startsWith("-")));
  }

  /** The cells that a row's own values fill, by heading. */
  private Map<String, String> values(ObservationBatch batch, List<Feed> feeds, int row) {
    Map<String, String> cells = new HashMap<>();
    Map<String, String> levels = new HashMap<>();
    Set<Column> written = new HashSet<>();
    for (Feed feed : feeds) {
      Column stored = feed.cells.column();
      String height = HEIGHTS.get(stored.variable());
      if (!feed.cells.isPresent(row)
          || cells.containsKey(feed.entry.heading())
          || (height != null
              && !levels.computeIfAbsent(height, first -> stored.level()).equals(stored.level()))) {
        continue;
      }
      cells.put(feed.entry.heading(), inRange(stored, text(feed, row)));
      written.add(stored);
      if (stored.intervalSeconds() != feed.entry.column().intervalSeconds()) {
        if (stored.variable().equals("wind_speed") && stored.intervalSeconds() % 60 == 0) {
          cells.putIfAbsent(WIND_PERIOD, Integer.toString(-stored.intervalSeconds() / 60));
        } else if (!stored.variable().equals("wind_from_direction")) {
          means.add(stored);
        }
      }
    }
    levels.values().removeIf(String::isEmpty);
    cells.putAll(levels);
    for (ColumnVector other : batch.columns()) {
      // Adjustments are reported for every format that cannot mark them.
      if (other.isPresent(row)
          && !written.contains(other.column())
          && !other.column().variable().equals("adjusted")) {
        omitted.add(other.column());
      }
    }
    return cells;
  }

  private static String text(Feed feed, int row) {
    Column stored = feed.cells.column();
    Trace trace = Trace.of(stored);
    if (trace != null && trace.matches(feed.cells, row) && !feed.entry.trace().isEmpty()) {
      return feed.entry.trace();
    }
    BigDecimal value =
        feed.cells instanceof ColumnVector.Decimals decimals
            ? BigDecimal.valueOf(decimals.unscaled()[row], CellState.scale(decimals.states()[row]))
            : new BigDecimal(Float.toString(((ColumnVector.Floats) feed.cells).values()[row]));
    String unit = feed.entry.column().unit();
    if (stored.unit().equals(unit) && feed.entry.factor().equals(BigDecimal.ONE)) {
      return value.toPlainString();
    }
    return BigDecimal.valueOf(Units.convert(value.doubleValue(), stored.unit(), unit))
        .divide(feed.entry.factor(), CONVERTED)
        .stripTrailingZeros()
        .toPlainString();
  }

  /**
   * csv2bufr drops a humidity above 100%, which sensors report in fog. It rounds a direction just
   * east of north to 0, which means calm or variable.
   */
  private String inRange(Column stored, String text) {
    double value = Double.parseDouble(text);
    if (stored.variable().equals("relative_humidity") && value > 100 && value <= HUMIDITY_MAX) {
      cappedHumidity = true;
      return "100";
    }
    return stored.variable().endsWith("_from_direction") && value > 0 && value <= 0.5
        ? "360"
        : text;
  }

  private static void addRecorded(Map<String, String> cells, Period period) {
    cells.putIfAbsent("latitude", period.latitude());
    cells.putIfAbsent("longitude", period.longitude());
    cells.putIfAbsent("station_height_above_msl", period.elevation());
    String wmo = period.identifiers().getOrDefault(Identifiers.WMO, "");
    if (wmo.matches("[0-9]{5}")) {
      cells.putIfAbsent("wmo_block_number", Integer.toString(Integer.parseInt(wmo) / 1000));
      cells.putIfAbsent("wmo_station_number", Integer.toString(Integer.parseInt(wmo) % 1000));
    }
    for (String variable : SENSORS) {
      List<Sensor> sensors =
          period.sensors().stream().filter(one -> one.variable().equals(variable)).toList();
      if (sensors.size() == 1) {
        cells.putIfAbsent(HEIGHTS.get(variable), sensors.get(0).height());
      }
    }
    cells.values().removeIf(String::isEmpty);
  }

  private static List<String> id(StationKey station, Period period) {
    String id = period.identifiers().getOrDefault(Identifiers.WIGOS, station.station());
    if (Identifiers.fault(Identifiers.WIGOS, id) != null) {
      throw new FormatException(
          ("station %s has no WIGOS identifier; record it with 'mesohub station set %s --wigos"
                  + " 0-ISSUER-NUMBER-ID', or select other stations")
              .formatted(station, station));
    }
    return List.of(id.split("-", -1));
  }

  private List<String> time(StationKey station, long micros) {
    long minute = Math.floorDiv(micros, MINUTE_MICROS);
    if (station.equals(lastStation) && minute == lastMinute) {
      throw new FormatException(
          "station %s has several rows in the minute of %s, and the template has no seconds"
              .formatted(station, Timestamps.format(micros)));
    }
    lastStation = station;
    lastMinute = minute;
    droppedSeconds |= micros != minute * MINUTE_MICROS;
    var time = LocalDateTime.ofEpochSecond(minute * 60, 0, ZoneOffset.UTC);
    return Stream.of(
            time.getYear(),
            time.getMonthValue(),
            time.getDayOfMonth(),
            time.getHour(),
            time.getMinute())
        .map(String::valueOf)
        .toList();
  }

  @Override
  public void tail(ByteBuilder out) {}

  /** What was left out or assumed so far, as lines for the user. */
  public List<String> notes() {
    var notes = new ArrayList<String>();
    if (!omitted.isEmpty()) {
      notes.add("the wis2box template cannot hold these values: " + labels(omitted));
    }
    if (!means.isEmpty()) {
      notes.add("means were written as instantaneous values: " + labels(means));
    }
    if (cappedHumidity) {
      notes.add("relative humidity above 100% was written as 100%, the limit of the template");
    }
    if (droppedSeconds) {
      notes.add("the wis2box template has no seconds: times were rounded down to the minute");
    }
    if (!unplaced.isEmpty()) {
      notes.add(
          "%s%s no position; record it with 'mesohub station set --lat N --lon E'"
              .formatted(
                  unplaced.first(),
                  unplaced.size() == 1 ? " has" : " and " + (unplaced.size() - 1) + " more have"));
    }
    return notes;
  }

  private static String labels(Set<Column> columns) {
    return columns.stream().map(VariableDictionary::label).collect(Collectors.joining(", "));
  }
}
