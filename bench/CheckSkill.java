import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.quality.check.Check;
import org.mesohub.quality.check.CheckSuite;
import org.mesohub.quality.check.Observations;
import org.mesohub.quality.check.CheckedSite;

/**
 * Measures how many seeded errors the checks find in one year of INMET's hourly temperatures, and
 * how much unseeded data they report. Arguments: the station list, the folder with that year's
 * files, and the number of draws.
 */
public final class CheckSkill implements Observations {
  private static final long HOUR = 3_600_000_000L;
  private static final int WEEK = 168;
  private static final Column TEMPERATURE = Column.decimal("air_temperature", 0, "Cel");
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy/MM/ddHHmm' UTC'");

  private final List<CheckedSite> sites = new ArrayList<>();
  private final List<float[]> original = new ArrayList<>();
  private final long start;
  private final int hours;
  private float[][] values;

  /** Hours from here on are hidden, as if they had not been observed yet. */
  private int now;

  private CheckSkill(Path list, Path folder) throws IOException {
    var first = LocalDate.of(Integer.parseInt(folder.getFileName().toString()), 1, 1);
    start = first.toEpochDay() * 24 * HOUR;
    hours = first.lengthOfYear() * 24;
    var year = new TimeRange(start, start + hours * HOUR);
    List<Path> files;
    try (Stream<Path> all = Files.list(folder)) {
      files = all.toList();
    }
    for (String line : Files.readAllLines(list)) {
      String[] cells = line.split(",");
      for (Path file : files) {
        if (file.getFileName().toString().contains("_" + cells[0] + "_")) {
          sites.add(
              new CheckedSite(
                  new StationKey("inmet", cells[0]),
                  TimeRange.ALL,
                  year,
                  Double.parseDouble(cells[2]),
                  Double.parseDouble(cells[3]),
                  Double.parseDouble(cells[4]),
                  Set.of(TEMPERATURE.variable()),
                  24));
          original.add(temperatures(file));
        }
      }
    }
  }

  private float[] temperatures(Path file) throws IOException {
    var series = new float[hours];
    Arrays.fill(series, Float.NaN);
    List<String> lines = Files.readAllLines(file, StandardCharsets.ISO_8859_1);
    for (String line : lines.subList(9, lines.size())) {
      String[] cells = line.split(";", -1);
      if (!cells[7].isEmpty() && !cells[7].startsWith("-9999")) {
        long seconds = LocalDateTime.parse(cells[0] + cells[1], TIME).toEpochSecond(ZoneOffset.UTC);
        series[hour(seconds * 1_000_000)] = Float.parseFloat(cells[7].replace(',', '.'));
      }
    }
    return series;
  }

  private int hour(long micros) {
    return (int) ((micros - start) / HOUR);
  }

  @Override
  public void read(
      Set<StationKey> stations,
      Set<String> variables,
      TimeRange range,
      Consumer<ObservationBatch> rows) {
    for (int i = 0; i < values.length; i++) {
      var batch = new BatchBuilder(hours);
      int column = batch.column(TEMPERATURE);
      int station = batch.station(sites.get(i).station());
      for (int hour = 0; hour < now; hour++) {
        if (!Float.isNaN(values[i][hour]) && range.contains(start + hour * HOUR)) {
          batch.addRow(station, start + hour * HOUR);
          batch.decimal(column, Math.round(values[i][hour] * 10), 1);
        }
      }
      rows.accept(batch.build());
    }
  }

  @Override
  public void readTotals(Set<StationKey> stations, TimeRange range, Consumer<DailyTotal> totals) {}

  private void reset() {
    values = original.stream().map(float[]::clone).toArray(float[][]::new);
    now = hours;
  }

  /** By station and hour, the check that reported a value. A step counts for its flagged side. */
  private Check[][] run(int from, int to) {
    var reported = new Check[values.length][hours];
    List<StationKey> keys = sites.stream().map(CheckedSite::station).toList();
    new CheckSuite(this, sites, List.of())
        .run(
            station -> true,
            Set.of(TEMPERATURE.variable()),
            new TimeRange(start + from * HOUR, start + to * HOUR),
            finding -> {
              if (finding.wrong() != null) {
                Check[] own = reported[keys.indexOf(finding.station())];
                Arrays.fill(
                    own, hour(finding.fromMicros()), hour(finding.toMicros()) + 1, finding.check());
              }
            });
    return reported;
  }

  /** Counts seeded and unseeded cases, and those of each that were reported. */
  private static final class Score {
    private final long[] counts = new long[4];

    void add(boolean seeded, boolean reported) {
      counts[seeded ? 0 : 2]++;
      counts[seeded ? 1 : 3] += reported ? 1 : 0;
    }

    void print(String fault, String unit) {
      System.out.printf(
          Locale.ROOT,
          "| %s | %s | %.2f %% of %,d %s |%n",
          fault,
          counts[0] == 0
              ? ""
              : String.format(Locale.ROOT, "%.1f %% of %,d", 100.0 * counts[1] / counts[0], counts[0]),
          100.0 * counts[3] / counts[2],
          counts[2],
          unit);
    }
  }

  /** Adds an error of either sign to 0.5 % of the values. */
  private void singleValues(int kelvins, int draws) {
    var score = new Score();
    for (int draw = 0; draw < draws; draw++) {
      var random = new Random(draw);
      reset();
      for (float[] series : values) {
        for (int hour = 0; hour < hours; hour++) {
          series[hour] += random.nextInt(200) > 0 ? 0 : random.nextBoolean() ? kelvins : -kelvins;
        }
      }
      Check[][] reported = run(0, hours);
      for (int i = 0; i < values.length; i++) {
        for (int hour = 0; hour < hours; hour++) {
          if (!Float.isNaN(values[i][hour])) {
            score.add(values[i][hour] != original.get(i)[hour], reported[i][hour] != null);
          }
        }
      }
    }
    score.print(kelvins == 0 ? "none" : "single value, " + kelvins + " K", "values");
  }

  private long present(int station, int from, int to) {
    return IntStream.range(from, to).filter(hour -> !Float.isNaN(values[station][hour])).count();
  }

  private long count(Check[] reported, int station, int from, Predicate<Check> wanted) {
    return IntStream.range(from, from + WEEK)
        .filter(hour -> !Float.isNaN(values[station][hour]))
        .filter(hour -> reported[hour] != null && wanted.test(reported[hour]))
        .count();
  }

  /**
   * Scores the weeks that have at least half of their values. A seeded one is found if half of its
   * values are reported; another is reported if an offset or a level covers any of its values.
   */
  private void scoreWeek(Score score, Check[][] reported, int station, int from, boolean seeded) {
    long present = present(station, from, from + WEEK);
    if (present >= WEEK / 2) {
      long lasting =
          count(reported[station], station, from, one -> one == Check.OFFSET || one == Check.LEVEL);
      score.add(seeded, seeded ? 2 * lasting >= present : lasting > 0);
    }
  }

  private void shift(int station, int from, Random random) {
    int kelvins = random.nextBoolean() ? 2 : -2;
    for (int hour = from; hour < from + WEEK; hour++) {
      values[station][hour] += kelvins;
    }
  }

  /** Shifts two weeks of each station, which start at any hour, and checks the whole year. */
  private void weeks(int draws) {
    var score = new Score();
    for (int draw = 0; draw < draws; draw++) {
      var random = new Random(draw);
      reset();
      var starts = new int[values.length][2];
      for (int i = 0; i < values.length; i++) {
        for (int half = 0; half < 2; half++) {
          starts[i][half] = half * hours / 2 + random.nextInt(hours / 2 - WEEK);
          shift(i, starts[i][half], random);
        }
      }
      Check[][] reported = run(0, hours);
      for (int i = 0; i < values.length; i++) {
        for (int from : starts[i]) {
          scoreWeek(score, reported, i, from, true);
        }
        for (int from = 0; from + WEEK <= hours; from += WEEK) {
          int week = from;
          // A week within a day of a seeded one is neither.
          if (IntStream.of(starts[i]).allMatch(seeded -> Math.abs(seeded - week) >= WEEK + 24)) {
            scoreWeek(score, reported, i, from, false);
          }
        }
      }
    }
    score.print("offset of 2 K for a week", "station-weeks");
  }

  /** Shifts the latest week of two stations, and checks it without any later data. */
  private void latestWeeks() {
    var score = new Score();
    var random = new Random(0);
    for (int from = 4 * WEEK; from + WEEK <= hours; from += WEEK) {
      reset();
      now = from + WEEK;
      List<Integer> seeded = random.ints(0, values.length).distinct().limit(2).boxed().toList();
      for (int station : seeded) {
        shift(station, from, random);
      }
      Check[][] reported = run(from, now);
      for (int i = 0; i < values.length; i++) {
        scoreWeek(score, reported, i, from, seeded.contains(i));
      }
    }
    score.print("the same in the latest week", "station-weeks");
  }

  public static void main(String[] args) throws IOException {
    var skill = new CheckSkill(Path.of(args[0]), Path.of(args[1]));
    int draws = Integer.parseInt(args[2]);
    System.out.println("| fault | found | unseeded data reported |\n|---|---|---|");
    skill.singleValues(0, 1);
    skill.singleValues(5, draws);
    skill.singleValues(10, draws);
    skill.weeks(5 * draws);
    skill.latestWeeks();
  }
}
