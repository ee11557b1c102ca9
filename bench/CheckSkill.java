import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.mesohub.weather.check.Check;
import org.mesohub.weather.check.CheckSuite;
import org.mesohub.weather.check.CheckedSite;
import org.mesohub.weather.check.Event;
import org.mesohub.weather.check.Finding;

/**
 * Measures how many events the checks report in one year of INMET's hourly files, and how many
 * seeded errors they find. Arguments: the folder with that year's files, and the number of draws.
 */
public final class CheckSkill {
  private static final int WEEK = 168;
  private static final InmetYear.Field TEMPERATURE = InmetYear.Field.TEMPERATURE;
  private static final InmetYear.Field RAIN = InmetYear.Field.RAIN;

  /** The least rain of a wet fortnight, in millimetres. */
  private static final double WET = 50;

  private final InmetYear year;
  private final int stations;
  private final int hours;

  CheckSkill(InmetYear year) {
    this.year = year;
    stations = year.sites.size();
    hours = year.hours;
  }

  /** By station and hour, the check that would flag a value of a field, or reports a gauge. */
  private Check[][] run(InmetYear.Field field, int from, int to) {
    var reported = new Check[stations][hours + 1];
    for (Finding finding : year.check(List.of(field.column.variable()), from, to)) {
      if ((finding.wrong() != null || field == RAIN) && InmetYear.Field.of(finding) == field) {
        Arrays.fill(
            reported[year.station(finding)],
            year.hour(finding.fromMicros()),
            year.hour(finding.toMicros()) + 1,
            finding.check());
      }
    }
    return reported;
  }

  /** Checks all variables of the unaltered files. A station-week is 168 hours with any value. */
  private void events() {
    List<Finding> findings = year.check(CheckSuite.variables(), 0, hours);
    var faults = new EvidentFaults(year);
    double weeks = 0;
    int all = 0;
    int others = 0;
    for (int i = 0; i < stations; i++) {
      CheckedSite site = year.sites.get(i);
      weeks += year.reportedHours(i) / (double) WEEK;
      List<Finding> own = findings.stream().filter(one -> one.station().equals(site.station())).toList();
      var context =
          new Event.Context(ZoneOffset.UTC, site.variables(), site.stored().toMicros(), site.stored());
      for (Event event : Event.group(own, context, network -> true)) {
        all++;
        others += event.findings().stream().anyMatch(faults::covers) ? 0 : 1;
      }
    }
    System.out.printf(
        Locale.ROOT,
        "%d stations, %,.0f station-weeks: %,d findings in %,d events, of which %,d are not evident"
            + " faults, or %.2f per ten station-weeks%n%n",
        stations, weeks, findings.size(), all, others, 10 * others / weeks);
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

  /** Adds an error of either sign to 0.5 % of the values of a field. */
  private void singleValues(String name, InmetYear.Field field, int kelvins, int draws) {
    var score = new Score();
    for (int draw = 0; draw < draws; draw++) {
      var random = new Random(draw);
      year.reset();
      for (int i = 0; i < stations; i++) {
        float[] series = year.values(i, field);
        for (int hour = 0; hour < hours; hour++) {
          series[hour] += random.nextInt(200) > 0 ? 0 : random.nextBoolean() ? kelvins : -kelvins;
        }
      }
      Check[][] reported = run(field, 0, hours);
      for (int i = 0; i < stations; i++) {
        for (int hour : year.present(i, field, 0, hours).toArray()) {
          boolean seeded = year.values(i, field)[hour] != year.original(i, field)[hour];
          score.add(seeded, reported[i][hour] != null);
        }
      }
    }
    score.print(kelvins == 0 ? name : name + ", " + kelvins + " K", "values");
  }

  /** Raises 0.5 % of the gusts that have a mean wind to a speed in m/s. */
  private void gusts(int speed) {
    var score = new Score();
    var random = new Random(0);
    InmetYear.Field gust = InmetYear.Field.GUST;
    year.reset();
    for (int i = 0; i < stations; i++) {
      for (int hour : year.present(i, InmetYear.Field.SPEED, 0, hours).toArray()) {
        if (year.values(i, gust)[hour] < speed && random.nextInt(200) == 0) {
          year.values(i, gust)[hour] = speed;
        }
      }
    }
    Check[][] reported = run(gust, 0, hours);
    for (int i = 0; i < stations; i++) {
      for (int hour : year.present(i, gust, 0, hours).toArray()) {
        boolean seeded = year.values(i, gust)[hour] != year.original(i, gust)[hour];
        score.add(seeded, reported[i][hour] != null);
      }
    }
    score.print("gust of " + speed + " m/s", "values");
  }

  private long count(Check[] reported, int station, int from, Predicate<Check> wanted) {
    return year.present(station, TEMPERATURE, from, from + WEEK)
        .filter(hour -> reported[hour] != null && wanted.test(reported[hour]))
        .count();
  }

  /**
   * Scores the weeks that have at least half of their values. A seeded one is found if half of its
   * values are reported; another is reported if an offset or a level covers any of its values.
   */
  private void scoreWeek(Score score, Check[][] reported, int station, int from, boolean seeded) {
    long present = year.present(station, TEMPERATURE, from, from + WEEK).count();
    if (present >= WEEK / 2) {
      long lasting =
          count(reported[station], station, from, one -> one == Check.OFFSET || one == Check.LEVEL);
      score.add(seeded, seeded ? 2 * lasting >= present : lasting > 0);
    }
  }

  private void shift(int station, int from, Random random) {
    int kelvins = random.nextBoolean() ? 2 : -2;
    for (int hour = from; hour < from + WEEK; hour++) {
      year.values(station, TEMPERATURE)[hour] += kelvins;
    }
  }

  /** Shifts two weeks of each station, which start at any hour, and checks the whole year. */
  private void weeks(int draws) {
    var score = new Score();
    for (int draw = 0; draw < draws; draw++) {
      var random = new Random(draw);
      year.reset();
      var starts = new int[stations][2];
      for (int i = 0; i < stations; i++) {
        for (int half = 0; half < 2; half++) {
          starts[i][half] = half * hours / 2 + random.nextInt(hours / 2 - WEEK);
          shift(i, starts[i][half], random);
        }
      }
      Check[][] reported = run(TEMPERATURE, 0, hours);
      for (int i = 0; i < stations; i++) {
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
      year.reset();
      List<Integer> seeded = random.ints(0, stations).distinct().limit(2).boxed().toList();
      for (int station : seeded) {
        shift(station, from, random);
      }
      Check[][] reported = run(TEMPERATURE, from, from + WEEK);
      for (int i = 0; i < stations; i++) {
        scoreWeek(score, reported, i, from, seeded.contains(i));
      }
    }
    score.print("the same in the latest week", "station-weeks");
  }

  /** Blocks each gauge for one wet fortnight, and checks the whole year. */
  private void dryGauges(int draws) {
    var score = new Score();
    for (int draw = 0; draw < draws; draw++) {
      var random = new Random(draw);
      year.reset();
      var starts = new int[stations];
      for (int i = 0; i < stations; i++) {
        int[] wet = wetFortnights(i, 24);
        starts[i] = wet.length == 0 ? -1 : wet[random.nextInt(wet.length)];
        if (starts[i] >= 0) {
          float[] rain = year.values(i, RAIN);
          year.present(i, RAIN, starts[i], starts[i] + 2 * WEEK).forEach(hour -> rain[hour] = 0);
        }
      }
      Check[][] reported = run(RAIN, 0, hours);
      for (int i = 0; i < stations; i++) {
        List<Check> own = Arrays.asList(reported[i]);
        if (starts[i] >= 0) {
          score.add(true, own.subList(starts[i], starts[i] + 2 * WEEK).contains(Check.DRY_GAUGE));
        }
        for (int from : wetFortnights(i, 2 * WEEK)) {
          if (Math.abs(from - starts[i]) >= 2 * WEEK) {
            score.add(false, own.subList(from, from + 2 * WEEK).contains(Check.DRY_GAUGE));
          }
        }
      }
    }
    score.print("gauge dry for a wet fortnight", "wet fortnights");
  }

  /** The first hours of the wet fortnights that have 90 % of their values. */
  private int[] wetFortnights(int station, int stepHours) {
    return IntStream.iterate(1, from -> from + 2 * WEEK <= hours, from -> from + stepHours)
        .filter(from -> year.rain(station, from, from + 2 * WEEK) >= WET)
        .filter(from -> year.present(station, RAIN, from, from + 2 * WEEK).count() >= 1.8 * WEEK)
        .toArray();
  }

  public static void main(String[] args) throws IOException {
    var skill = new CheckSkill(new InmetYear(Path.of(args[0])));
    int draws = Integer.parseInt(args[1]);
    skill.events();
    System.out.println("| fault | found | unseeded data reported |\n|---|---|---|");
    skill.gusts(30);
    skill.gusts(44);
    skill.singleValues("none", TEMPERATURE, 0, 1);
    skill.singleValues("single value", TEMPERATURE, 5, draws);
    skill.singleValues("single value", TEMPERATURE, 10, draws);
    skill.singleValues("hourly maximum", InmetYear.Field.MAXIMUM, 10, 1);
    skill.singleValues("hourly minimum", InmetYear.Field.MINIMUM, 10, 1);
    skill.dryGauges(5 * draws);
    skill.weeks(5 * draws);
    skill.latestWeeks();
  }
}
