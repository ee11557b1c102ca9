import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.weather.check.CheckSuite;
import org.mesohub.weather.check.CheckedSite;
import org.mesohub.weather.check.Finding;
import org.mesohub.weather.check.Observations;
import org.mesohub.observation.station.Located;

/** One year of INMET's hourly files in memory, whose values a benchmark can alter and check. */
final class InmetYear implements Observations {
  static final long HOUR = 3_600_000_000L;

  /** The columns of a file that are variables of the dictionary. */
  enum Field {
    RAIN(2, "lwe_thickness_of_precipitation_amount", 3_600, "mm"),
    PRESSURE(3, "surface_air_pressure", 0, "hPa"),
    RADIATION(6, "integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air", 3_600, "kJ/m2"),
    TEMPERATURE(7, "air_temperature", 0, "Cel"),
    DEW_POINT(8, "dew_point_temperature", 0, "Cel"),
    MAXIMUM(9, "air_temperature_maximum", 3_600, "Cel"),
    MINIMUM(10, "air_temperature_minimum", 3_600, "Cel"),
    HUMIDITY_MAXIMUM(13, "relative_humidity_maximum", 3_600, "%"),
    HUMIDITY_MINIMUM(14, "relative_humidity_minimum", 3_600, "%"),
    HUMIDITY(15, "relative_humidity", 0, "%"),
    DIRECTION(16, "wind_from_direction", 0, "deg"),
    GUST(17, "wind_speed_of_gust", 0, "m/s"),
    SPEED(18, "wind_speed", 0, "m/s");

    final int cell;
    final Column column;

    Field(int cell, String variable, int seconds, String unit) {
      this.cell = cell;
      column = Column.decimal(variable, seconds, unit);
    }

    static Field of(Finding finding) {
      return Stream.of(values())
          .filter(field -> field.column.variable().equals(finding.column().variable()))
          .findFirst()
          .orElseThrow();
    }
  }

  final List<CheckedSite> sites = new ArrayList<>();
  final int hours;
  private final long start;

  /** By station, field and hour; NaN if missing. */
  private final List<float[][]> original = new ArrayList<>();

  private List<float[][]> values;

  /** Hours from here on are hidden, as if they had not been observed yet. */
  private int now;

  /** Reads a folder that is named after its year. */
  InmetYear(Path folder) throws IOException {
    var first = LocalDate.of(Integer.parseInt(folder.getFileName().toString()), 1, 1);
    start = first.toEpochDay() * 24 * HOUR;
    hours = first.lengthOfYear() * 24;
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.sorted().toList()) {
        add(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
      }
    }
    reset();
  }

  private void add(List<String> lines) {
    sites.add(
        new CheckedSite(
            new StationKey("inmet", lines.get(3).split(";")[1]),
            TimeRange.ALL,
            new TimeRange(start, start + hours * HOUR),
            number(lines.get(4).split(";")[1]),
            number(lines.get(5).split(";")[1]),
            number(lines.get(6).split(";")[1]),
            Set.copyOf(Stream.of(Field.values()).map(field -> field.column.variable()).toList()),
            24));
    var fields = new float[Field.values().length][hours];
    Stream.of(fields).forEach(series -> Arrays.fill(series, Float.NaN));
    for (String line : lines.subList(9, lines.size())) {
      String[] cells = line.split(";", -1);
      int day = LocalDate.parse(cells[0].replace('/', '-')).getDayOfYear() - 1;
      int hour = 24 * day + Integer.parseInt(cells[1].substring(0, 2));
      for (Field field : Field.values()) {
        fields[field.ordinal()][hour] = (float) number(cells[field.cell]);
      }
    }
    original.add(fields);
  }

  private static double number(String cell) {
    return cell.isEmpty() || cell.startsWith("-9999")
        ? Double.NaN
        : Double.parseDouble(cell.replace(',', '.'));
  }

  /** Takes back all changes. */
  void reset() {
    values =
        original.stream()
            .map(fields -> Stream.of(fields).map(float[]::clone).toArray(float[][]::new))
            .toList();
  }

  float[] values(int station, Field field) {
    return values.get(station)[field.ordinal()];
  }

  float[] original(int station, Field field) {
    return original.get(station)[field.ordinal()];
  }

  int hour(long micros) {
    return (int) ((micros - start) / HOUR);
  }

  int station(Finding finding) {
    return sites.stream().map(CheckedSite::station).toList().indexOf(finding.station());
  }

  /** The hours from {@code from} to {@code to - 1} that have a value. */
  IntStream present(int station, Field field, int from, int to) {
    float[] series = original(station, field);
    return IntStream.range(Math.max(0, from), Math.min(hours, to))
        .filter(hour -> !Float.isNaN(series[hour]));
  }

  long reportedHours(int station) {
    return Stream.of(Field.values()).flatMapToInt(field -> present(station, field, 0, hours)).distinct().count();
  }

  /** The unaltered total of some hours. */
  double rain(int station, int from, int to) {
    float[] series = original(station, Field.RAIN);
    return present(station, Field.RAIN, from, to).mapToDouble(hour -> series[hour]).sum();
  }

  /** The other stations, nearest first. */
  List<Integer> nearest(int station) {
    CheckedSite own = sites.get(station);
    return IntStream.range(0, sites.size())
        .filter(other -> other != station)
        .boxed()
        .sorted(
            Comparator.comparing(
                sites::get,
                Comparator.comparingDouble(
                    other ->
                        Located.centralAngle(
                            own.latitude(), own.longitude(), other.latitude(), other.longitude()))))
        .toList();
  }

  /** Checks the hours {@code from} to {@code to - 1}, without any later data. */
  List<Finding> check(List<String> variables, int from, int to) {
    now = to;
    var findings = new ArrayList<Finding>();
    var range = new TimeRange(start + from * HOUR, start + to * HOUR);
    new CheckSuite(this, sites, List.of())
        .run(station -> true, Set.copyOf(variables), range, findings::add);
    return findings;
  }

  @Override
  public void read(
      Set<StationKey> stations,
      Set<String> variables,
      TimeRange range,
      Consumer<ObservationBatch> rows) {
    List<Field> fields =
        Stream.of(Field.values()).filter(one -> variables.contains(one.column.variable())).toList();
    int from = Math.max(0, hour(range.fromMicros()));
    int to = Math.min(now, hour(range.toMicros()));
    for (int i = 0; i < sites.size() && from < to; i++) {
      var batch = new BatchBuilder(to - from);
      int[] columns = fields.stream().mapToInt(field -> batch.column(field.column)).toArray();
      int station = batch.station(sites.get(i).station());
      for (int hour = from; hour < to; hour++) {
        batch.addRow(station, start + hour * HOUR);
        for (int j = 0; j < columns.length; j++) {
          float value = values(i, fields.get(j))[hour];
          if (!Float.isNaN(value)) {
            batch.decimal(columns[j], Math.round(value * 10), 1);
          }
        }
      }
      rows.accept(batch.build());
    }
  }

  @Override
  public void readTotals(Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> totals) {
    for (int i = 0; i < sites.size(); i++) {
      float[] rain = values(i, Field.RAIN);
      for (int from = 0; from < now; from += 24) {
        var day =
            present(i, Field.RAIN, from + 1, Math.min(now, from + 25))
                .mapToDouble(hour -> rain[hour])
                .summaryStatistics();
        if (day.getCount() > 0) {
          Day date = Day.of(start + from * HOUR);
          totals.accept(
              new DailyTotal(sites.get(i).station(), date, day.getSum(), day.getCount() / 24.0, null));
        }
      }
    }
  }
}
