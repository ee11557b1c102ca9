package org.mesohub.format.generate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.generate.PlantedFault.Kind;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.Timestamps;

/**
 * A synthetic regional network, written as CSV.
 *
 * <p>A sound value depends only on the seed, the station and the time. Faulty values begin at times
 * that are counted back from the end's UTC day, so a later end on that day only adds rows. An end
 * on the next day changes none of the nine hours before that midnight.
 */
public final class Mesonet {
  public static final String NETWORK = "demo";

  private static final long MINUTE = 60_000_000L;
  private static final long HOUR = 60 * MINUTE;
  private static final int MINUTES_PER_DAY = 1440;
  private static final int BUFFER_CHARS = 1 << 16;

  private static final double OFFSET_KELVIN = 3;
  private static final double SPIKE_KELVIN = 18;
  private static final double STUCK_PERCENT = 63.4;
  private static final double BATTERY_LOSS_VOLTS = 1.9;
  private static final long BATTERY_DECLINE_MICROS = 18 * Day.MICROS;

  /** A gauge is blocked for as long as it takes to miss this much, so that it can be noticed. */
  private static final double MISSED_MILLIMETRES = 60;

  private final Noise noise;
  private final int intervalMinutes;
  private final long endMicros;
  private final List<MesonetStation> stations;
  private final List<PlantedFault> faults = new ArrayList<>();

  /**
   * @param intervalMinutes between reports; 0 for 10 at every tenth station and 60 at the others
   * @param endMicros exclusive
   * @throws IllegalArgumentException if the interval does not divide a day
   */
  public Mesonet(long seed, int stationCount, int intervalMinutes, long endMicros) {
    if (intervalMinutes < 0 || (intervalMinutes > 0 && MINUTES_PER_DAY % intervalMinutes != 0)) {
      throw new IllegalArgumentException("expected minutes that divide a day, such as 5, 15 or 60");
    }
    this.noise = new Noise(new SeededRandom(seed).next());
    this.intervalMinutes = intervalMinutes;
    this.endMicros = endMicros;
    stations = IntStream.range(0, stationCount).mapToObj(i -> MesonetStation.of(noise, i)).toList();
    for (Kind kind : Kind.values()) {
      if (faults.size() + 1 < stationCount) {
        MesonetStation station = stations.get(faults.size() + 1);
        faults.add(new PlantedFault(kind, station, onset(kind, station)));
      }
    }
  }

  public List<MesonetStation> stations() {
    return stations;
  }

  /**
   * The faults that show from a time on. The first station is sound, and each of the next seven has
   * one.
   */
  public List<PlantedFault> faultsSince(long micros) {
    return faults.stream().filter(f -> f.kind() != Kind.SPIKE || f.fromMicros() >= micros).toList();
  }

  /** The minutes between reports that occur, ascending. */
  public int[] intervals() {
    return stations.stream().mapToInt(this::interval).distinct().sorted().toArray();
  }

  public void writeStations(OutputStream out) throws IOException {
    var text = new StringBuilder();
    text.append("network,station,name,latitude,longitude,elevation_m,country,time_zone,note\n");
    for (MesonetStation station : stations) {
      text.append(NETWORK).append(',').append(station.id()).append(',').append(station.name());
      cell(text, station.latitude(), 4);
      cell(text, station.longitude(), 4);
      cell(text, station.elevation(), 0);
      text.append(",ES,").append(MesonetStation.ZONE).append(",Synthetic station and data\n");
    }
    out.write(text.toString().getBytes(UTF_8));
  }

  /**
   * Writes the reports of the stations that have an interval, in time order.
   *
   * @return the number of rows
   */
  public long writeReports(int minutes, long fromMicros, OutputStream out) throws IOException {
    List<MesonetStation> reporting = stations.stream().filter(s -> interval(s) == minutes).toList();
    List<Weather> weather = reporting.stream().map(s -> new Weather(noise, s)).toList();
    var text = new StringBuilder(header(minutes));
    long step = minutes * MINUTE;
    long rows = 0;
    for (long micros = -floor(-fromMicros, step); micros < endMicros; micros += step) {
      String time = Timestamps.format(micros);
      for (int i = 0; i < reporting.size(); i++) {
        MesonetStation station = reporting.get(i);
        PlantedFault fault = faultAt(station, micros);
        if (fault != null && (fault.kind() == Kind.LATE || fault.kind() == Kind.SILENT)) {
          continue;
        }
        text.append(NETWORK).append(',').append(station.id()).append(',').append(time);
        values(text, weather.get(i), micros, minutes, fault);
        rows++;
        if (text.length() > BUFFER_CHARS) {
          out.write(text.toString().getBytes(UTF_8));
          text.setLength(0);
        }
      }
    }
    out.write(text.toString().getBytes(UTF_8));
    return rows;
  }

  private static String header(int minutes) {
    return "network,station,time,air_temperature[Cel],dew_point_temperature[Cel],"
        + "relative_humidity[%],wind_speed[m/s],wind_speed_of_gust[m/s],wind_from_direction[deg],"
        + "air_pressure_at_mean_sea_level[hPa],surface_downwelling_shortwave_flux_in_air[W/m2],"
        + "lwe_thickness_of_precipitation_amount[mm]/"
        + minutes * 60
        + "s,battery_voltage[V]\n";
  }

  private static void values(
      StringBuilder text, Weather weather, long micros, int minutes, @Nullable PlantedFault fault) {
    Kind kind = fault == null ? null : fault.kind();
    long since = fault == null ? 0 : micros - fault.fromMicros();
    Weather.Reading now = weather.at(micros);
    double error =
        kind == Kind.OFFSET ? OFFSET_KELVIN : kind == Kind.SPIKE && since == 0 ? SPIKE_KELVIN : 0;
    double decline =
        kind == Kind.BATTERY ? Math.min(1, since / (double) BATTERY_DECLINE_MICROS) : 0;
    cell(text, now.celsius() + error, 1);
    cell(text, now.dewPoint(), 1);
    cell(text, kind == Kind.STUCK ? STUCK_PERCENT : now.humidity(), 1);
    cell(text, now.speed(), 1);
    cell(text, now.gust(), 1);
    cell(text, now.speed() == 0 ? 0 : (Math.round(now.direction()) + 359) % 360 + 1, 0);
    cell(text, now.pressure(), 1);
    cell(text, now.radiation(), 0);
    cell(text, kind == Kind.BLOCKED ? 0 : weather.precipitation(micros, minutes), 1);
    cell(text, now.batteryVolts() - BATTERY_LOSS_VOLTS * decline * decline, 2);
    text.append('\n');
  }

  private int interval(MesonetStation station) {
    return intervalMinutes > 0 ? intervalMinutes : station.index() % 10 == 1 ? 10 : 60;
  }

  private @Nullable PlantedFault faultAt(MesonetStation station, long micros) {
    int position = station.index() - 1;
    PlantedFault fault = position >= 0 && position < faults.size() ? faults.get(position) : null;
    return fault != null && micros >= fault.fromMicros() ? fault : null;
  }

  private long onset(Kind kind, MesonetStation station) {
    long step = interval(station) * MINUTE;
    long today = floor(endMicros, Day.MICROS);
    return switch (kind) {
      // The last report is just older than the two intervals and five minutes that are tolerated.
      case LATE -> floor(endMicros - 2 * step - 5 * MINUTE - 1, step) + step;
      case SILENT -> floor(endMicros - 2 * Day.MICROS, step) + step;
      case STUCK -> today - 3 * Day.MICROS;
      case OFFSET -> today - 10 * Day.MICROS;
      case BLOCKED -> blockage(new Weather(noise, station), today);
      case SPIKE -> floor(today - 10 * HOUR, step);
      case BATTERY -> today - BATTERY_DECLINE_MICROS - 2 * Day.MICROS;
    };
  }

  private static long blockage(Weather weather, long today) {
    long from = today - Day.MICROS;
    for (double missed = 0; missed < MISSED_MILLIMETRES; from -= Day.MICROS) {
      missed += weather.precipitation(from, MINUTES_PER_DAY);
    }
    return from;
  }

  private static long floor(long micros, long step) {
    return micros - Math.floorMod(micros, step);
  }

  /** Appends a comma and a number with a fixed number of decimal places. */
  private static void cell(StringBuilder text, double value, int places) {
    long scale = Decimal.pow10(places);
    long digits = Math.round(value * scale);
    text.append(digits < 0 ? ",-" : ",").append(Math.abs(digits) / scale);
    if (places > 0) {
      text.append('.');
      for (long place = scale / 10; place > 0; place /= 10) {
        text.append((char) ('0' + Math.abs(digits) / place % 10));
      }
    }
  }
}
