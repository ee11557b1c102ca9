package org.mesohub.weather.statistics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mesohub.Seeds;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Description;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.index.IndexColumn;
import org.mesohub.weather.statistics.index.IndexRequest;
import org.mesohub.weather.statistics.time.Micros;

@Tag("long")
class IndicesTest {
  private static final String TX = "air_temperature_maximum[Cel]/86400s";
  private static final String TN = "air_temperature_minimum[Cel]/86400s";
  private static final String RR = "lwe_thickness_of_precipitation_amount[mm]/86400s";
  private static final String SOLAR =
      "integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air[MJ/m2]/";

  private final Observations data = new Observations();

  IndicesTest() {
    data.nowMicros = Observations.micros("2030-01-01");
    data.batchRows = 4_000;
    data.pageRows = 4_000;
  }

  private void add(LocalDate date, String label, Object value) {
    long end = (date.toEpochDay() + 1) * Micros.DAY - Micros.MINUTE;
    data.add(Observations.STATION, end, label, value.toString());
  }

  /** A null value leaves its day out. */
  private void add(String from, String to, String label, Function<LocalDate, Object> value) {
    for (LocalDate date : LocalDate.parse(from).datesUntil(LocalDate.parse(to)).toList()) {
      if (value.apply(date) != null) {
        add(date, label, value.apply(date));
      }
    }
  }

  private void addHours(String from, int count, String label, Function<Integer, Object> value) {
    for (int hour = 0; hour < count; hour++) {
      if (value.apply(hour) != null) {
        long time = Observations.micros(from) + hour * Micros.HOUR;
        data.add(Observations.STATION, time, label, value.apply(hour).toString());
      }
    }
  }

  /** After its rows were added. */
  private void place(String... position) {
    var times = data.rows.stream().mapToLong(Observations.Row::time).summaryStatistics();
    data.sites.clear();
    data.sites.add(
        new IndexRequest.Site(
            Observations.STATION,
            StationTimeline.of(Description.of(position)),
            new TimeRange(times.getMin(), times.getMax() + 1),
            data.rows.stream()
                .flatMap(row -> row.cells().keySet().stream())
                .map(column -> column.variable())
                .distinct()
                .toList()));
  }

  private List<String> lines(String query) {
    return data.lines(query).stream()
        .map(line -> line.substring(0, line.lastIndexOf(' ')))
        .toList();
  }

  private double value(String query) {
    List<StatisticsRow> rows = data.run(query);
    assertThat(rows).hasSize(1);
    return rows.get(0).values()[0];
  }

  private static double day(String date) {
    return (double) LocalDate.parse(date).toEpochDay();
  }

  private static Predicate<LocalDate> between(String first, String last) {
    return date -> !date.isBefore(LocalDate.parse(first)) && !date.isAfter(LocalDate.parse(last));
  }

  @Test
  void aStationWithoutAFinishedDayHasNoPeriodsBeforeAnEnd() {
    data.nowMicros += 12 * Micros.HOUR;
    addHours("2030-01-01", 3, "air_temperature[Cel]", hour -> 3);
    place();

    assertThat(data.run("index=TXx&every=month&to=2030")).isEmpty();
  }

  @Test
  void aYearWithoutFrostIsZeroAndOneWithTooManyMissingDaysUnknown() {
    Predicate<LocalDate> missing =
        between("2002-05-01", "2002-05-03")
            .or(between("2003-05-01", "2003-05-04"))
            .or(date ->
                date.getYear() == 2004 && date.getMonthValue() <= 8 && date.getDayOfMonth() <= 2)
            .or(date -> date.getYear() == 2005);
    add(
        "2001-01-01",
        "2007-01-01",
        TN,
        date -> missing.test(date) ? null : date.getYear() == 2006 ? -1 : 0);

    assertThat(lines("index=FD"))
        .containsExactly(
            "2001 [0.0]", "2002 [0.0]", "2003 [NaN]", "2004 [NaN]", "2005 [NaN]", "2006 [365.0]");
    assertThat(lines("index=FD&max-missing=4,16&from=2003&to=2005"))
        .containsExactly("2003 [0.0]", "2004 [0.0]");
    assertThat(lines("index=FD&every=season&from=2003-02&to=2003-07"))
        .containsExactly("2003-DJF [0.0]", "2003-MAM [NaN]", "2003-JJA [0.0]");
    assertThat(data.run("index=FirstFrost,LastFrost&from=2001&to=2002").get(0).values())
        .containsExactly(IndexColumn.NEVER, IndexColumn.NEVER);
  }

  @Test
  void aPeriodInProgressIsUnknownAndTheWholeRangeEndsYesterday() {
    add("2001-01-01", "2001-02-01", TN, date -> -1);
    data.nowMicros = Observations.micros("2001-01-31T12:00:00Z");

    assertThat(lines("index=FD&every=month")).containsExactly("2001-01 [NaN]");
    assertThat(lines("index=FD&every=all&from=2001-01-21&to=2001-06"))
        .containsExactly("all [10.0]");
    assertThat(lines("index=FD&every=day&from=now-1d&to=now")).containsExactly("2001-01-30 [1.0]");
  }

  @Test
  void aSeasonSoFarIsUnknownIfItsStationHasFallenSilent() {
    add("2001-01-01", "2001-02-01", TN, date -> -1);

    assertThat(lines("index=FD&every=all&from=2001-01-21")).containsExactly("all [NaN]");
    assertThat(lines("index=FD&every=all")).containsExactly("all [31.0]");
  }

  @Test
  void aSeriesIsChosenWithinTheRangeAndNamedByItsHeight() {
    add("2001-01-01", "2001-02-01", TN, date -> 1);
    add("2001-02-01", "2001-03-01", "air_temperature_minimum[Cel]@1.5/86400s", date -> -1);
    add("2001-02-01", "2001-03-01", "wind_speed[m/s]/86400s", date -> 4);
    add("2001-02-01", "2001-03-01", "wind_speed[m/s]@30/86400s", date -> 6);
    add("2001-02-01", "2001-03-01", "wind_speed_maximum[m/s]@30/86400s", date -> 9);

    assertThat(
            lines("index=FD,wind_speed_10m,wind_speed_30m,wind_speed.max&every=month&from=2001-02"))
        .containsExactly("2001-02 [28.0, 4.0, 6.0, 9.0]");
  }

  @Test
  void aDrySpellCountsForTheYearInWhichItEndsWhateverTheRange() {
    Predicate<LocalDate> dry =
        between("2001-12-01", "2003-01-10").or(between("2001-03-01", "2001-03-05"));
    add("2001-01-01", "2004-01-01", RR, date -> dry.test(date) ? 0.9 : 1);

    assertThat(lines("index=CDD,run(RR<1)"))
        .containsExactly("2001 [5.0, 31.0]", "2002 [NaN, 365.0]", "2003 [406.0, 10.0]");
    assertThat(data.run("index=CDD,CDDend&from=2003").get(0).values())
        .containsExactly(406, day("2003-01-10"));
    assertThat(lines("index=CDD&every=month&from=2003-01&to=2003-02"))
        .containsExactly("2003-01 [10.0]");
    assertThat(value("index=CDDend&from=2002&to=2003")).isNaN();
    assertThat(value("index=CDD&every=all")).isEqualTo(406);
  }

  @Test
  void theSeasonAndTheFrostDatesFollowTheHemisphere() {
    Predicate<LocalDate> cold = date -> date.getMonthValue() >= 6 && date.getMonthValue() <= 8;
    add("2001-01-01", "2003-01-01", TN, date -> cold.test(date) ? -2 : 8);
    add("2001-01-01", "2003-01-01", TX, date -> cold.test(date) ? 4 : 16);
    String query = "index=GSL,FirstFrost,LastFrost&to=2002";

    assertThat(data.run(query).get(0).basis()).contains("northern_hemisphere_assumed");
    assertThat(data.run(query).get(0).values())
        .containsExactly(181, day("2001-07-01"), day("2001-06-30"));
    place("-45", "0");
    assertThat(data.run(query).get(0).values())
        .containsExactly(273, day("2001-06-01"), day("2001-08-31"));
  }

  @Test
  void aDayTakesItsReportedExtremeThenThoseOfItsHoursThenEnoughSamples() {
    addHours(
        "2020-03-01",
        5 * 24,
        "air_temperature[Cel]",
        hour -> hour >= 72 && hour < 80 ? null : 10 + hour % 24);
    addHours("2020-03-02T01:00:00Z", 48, "air_temperature_maximum[Cel]/3600s", hour -> 35);
    add(LocalDate.parse("2020-03-03"), TX, 36);
    addHours("2020-03-05T06:00:00Z", 1, "air_temperature_maximum[Cel]/21600s", hour -> 50);

    assertThat(data.run("index=TX&every=day"))
        .extracting(row -> row.values()[0] + " " + row.basis())
        .containsExactly(
            "33.0 air_temperature",
            "35.0 air_temperature_maximum_1h",
            "36.0 air_temperature_maximum_1d",
            "33.0 air_temperature incomplete_TX",
            "50.0 air_temperature_maximum_6h");
    assertThat(value("index=TX&every=day&from=2020-03-04&to=2020-03-05&min-coverage=0.6"))
        .isEqualTo(33);
  }

  @Test
  void hourlyExtremesWithGapsAreCombinedWithTheSamples() {
    // The extremes lack 12 hours of the first day, 3 of the second and none of the third.
    IntPredicate missing = hour -> hour < 12 || (hour >= 35 && hour < 38);
    for (String extreme : List.of("maximum", "minimum")) {
      int value = extreme.equals("maximum") ? 12 : -1;
      addHours(
          "2020-03-01T01:00:00Z",
          72,
          "air_temperature_" + extreme + "[Cel]/3600s",
          hour -> missing.test(hour) ? null : value);
    }
    Map<Integer, Integer> peaks = Map.of(36, 15, 37, -4, 60, 15);
    addHours("2020-03-01", 72, "air_temperature[Cel]", hour -> peaks.getOrDefault(hour, 5));

    assertThat(lines("index=TX,TN&every=day"))
        .containsExactly(
            "2020-03-01 [12.0, -1.0]", "2020-03-02 [15.0, -4.0]", "2020-03-03 [12.0, -1.0]");
  }

  @Test
  void degreeDaysMeetAThresholdThatTheyEqual() {
    add("2001-01-01", "2001-01-03", TN, date -> 10);
    add("2001-01-01", "2001-01-03", TX, date -> 10.2);

    assertThat(value("index=count(GDD>=0.1)&every=all")).isEqualTo(2);
  }

  @Test
  void stationsKeepTheirOrderAndValuesInRoundsOfAnySize() {
    var expected = new ArrayList<String>();
    for (int station = 0; station < 9; station++) {
      int days = 3 + 40 * (station % 4);
      for (int day = 1; day <= days; day++) {
        data.add(new StationKey("n", "S" + station), day * Micros.DAY - Micros.MINUTE, TN, "-1");
      }
      expected.add("S" + station + " " + days);
    }
    data.threads = 3;

    for (long bytes : new long[] {0, 12_000, 40_000, 1 << 20}) {
      data.bufferBytes = bytes;
      assertThat(data.run("index=FD&every=all"))
          .extracting(row -> row.station().station() + " " + (int) row.values()[0])
          .isEqualTo(expected);
    }
  }

  @Test
  void oneSampleADayGivesNoExtremesAndAGrassMinimumNoFrostDay() {
    addHours(
        "2020-03-01T07:00:00Z", 240, "air_temperature[Cel]", hour -> hour % 24 == 0 ? -1 : null);
    add("2020-03-01", "2020-03-11", "air_temperature_minimum[Cel]@0.05/86400s", date -> -5);

    assertThat(lines("index=FD,Chill&every=all")).containsExactly("all [NaN, NaN]");
  }

  @Test
  void thresholdsDegreeDaysAndChillHoursHaveTheirUnits() {
    addHours(
        "2020-03-01",
        48,
        "TMPF",
        hour -> hour % 24 < 6 ? 31 : hour % 24 < 12 ? 32 : hour % 24 < 18 ? 45 : 95);

    assertThat(lines("index=Chill,count(TX>=95F),count(TX>35),GDD50F,GDD50F-86F,HDD,DTR&every=all"))
        .containsExactly("all [24.0, 2.0, 0.0, 26.0, 36.0, 1.555556, 35.555556]");
    assertThat(lines("index=count(TX>=95),FD,HDD,DTR,TXx&every=all&units=english"))
        .containsExactly("all [2.0, 2.0, 4.0, 64.0, 95.0]");
    assertThat(
            new IndexRequest(options("GDD", "hdd65f", "hot=count(TX>30)", "spell(RR<=0.2)"), 0)
                .columns())
        .extracting(column -> column.name() + " " + column.unit())
        .containsExactly("GDD10C Cel", "HDD65F [degF]", "hot d", "spell_RR_le_0.2 d");
    assertThat(new IndexRequest(options("all"), 0).columns()).hasSize(27);
  }

  private static StatisticsOptions options(String... indices) {
    var options = new StatisticsOptions();
    options.indices = List.of(indices);
    return options;
  }

  @Test
  void normalsFollowWmosRules() {
    // January lacks 10 scattered days in 2001, 5 in a row in 2002 and 11 in 2003; February 5 in a
    // row thrice.
    Predicate<LocalDate> missing =
        between("2001-01-01", "2001-01-20")
            .or(between("2003-01-01", "2003-01-22"))
            .and(date -> date.getDayOfMonth() % 2 == 0)
            .or(between("2002-01-01", "2002-01-05"))
            .or(date ->
                date.getYear() <= 2003 && date.getMonthValue() == 2 && date.getDayOfMonth() <= 5);
    add("2001-01-01", "2012-01-01", TN, date -> missing.test(date) ? null : 2000 - date.getYear());
    add("2001-01-01", "2012-01-01", RR, date -> missing.test(date) ? null : 2);
    String base = "&base-period=2001-2010";

    assertThat(lines("index=TN,FD,RR&normals&every=month" + base))
        .hasSize(12)
        .startsWith(
            "01 [-6.25, 31.0, 62.0]", "02 [-7.0, 28.285714, 56.571429]", "03 [-5.5, 31.0, 62.0]");
    assertThat(data.run("index=TN,RR&normals&every=month" + base).get(0).basis())
        .endsWith("base_2001-2010 TN_normal_without_2002+2003 RR_normal_without_2001+2002+2003");
    assertThat(lines("index=TN&normals" + base)).containsExactly("year [-5.6875]");
    assertThat(lines("index=RR,TN,TNn&departure&every=season&from=2011-07&to=2011-08" + base))
        .containsExactly("2011-JJA [184.0, 184.0, 0.0, -11.0, -5.5, -5.5, -11.0, -5.5, -5.5]");
    assertThat(
            lines("index=RR&departure&accumulate&every=day&from=2011-03-31&to=2011-04-03" + base))
        .containsExactly(
            "2011-03-31 [2.0, 2.0, 0.0]",
            "2011-04-01 [4.0, 4.0, 0.0]",
            "2011-04-02 [6.0, 6.0, 0.0]");
    assertThat(lines("index=RR&accumulate&every=month&from=2009-10&to=2010-11"))
        .startsWith("2009-10 [62.0]")
        .endsWith("2010-09 [730.0]", "2010-10 [62.0]");
    assertThat(lines("index=FD&normals&every=season&base-period=2005-2008"))
        .containsExactly("DJF [90.25]", "MAM [92.0]", "JJA [92.0]", "SON [91.0]");
  }

  @ParameterizedTest
  @CsvSource({
    "30, 6, true",
    "30, 7, false",
    "4, 1, true",
    "4, 2, true",
    "4, 3, false",
    "2, 1, false"
  })
  void aNormalIsTheMeanOfTheCompleteYearsIfTheyAreEnough(int years, int lost, boolean isKnown) {
    // The nth year has n mm a day, and the first years lack 14 June.
    add(
        "1991-01-01",
        (1991 + years) + "-01-01",
        RR,
        date ->
            date.getYear() < 1991 + lost && date.getMonthValue() == 6 && date.getDayOfMonth() == 14
                ? null
                : date.getYear() - 1990);
    double june = isKnown ? 30 * (lost + 1 + years) / 2.0 : Double.NaN;
    double july = 31 * (1 + years) / 2.0;

    StatisticsRow both =
        data.run(
                "index=RR&departure&every=all&from=1992-06&to=1992-08&base-period=1991-"
                    + (1990 + years))
            .get(0);

    assertThat(Double.valueOf(both.values()[1])).isEqualTo(Double.valueOf(june + july));
    assertThat(both.basis().contains("RR_normal_without_1991-06")).isEqualTo(isKnown);
  }

  private static double typeEight(List<Double> values, double share) {
    List<Double> sorted = values.stream().sorted().toList();
    double position =
        Math.max(1, Math.min(sorted.size(), (sorted.size() + 1.0 / 3) * share + 1.0 / 3));
    int rank = (int) position;
    double lower = sorted.get(rank - 1);
    return Math.rint(
            1e6
                * (lower
                    + (position - rank) * (sorted.get(Math.min(rank, sorted.size() - 1)) - lower)))
        / 1e6;
  }

  @Test
  void percentilesAndWindowsMatchAnOracle() {
    for (int seed = 0; seed < Seeds.count(2, 8); seed++) {
      var random = new Random(seed);
      var highs = new TreeMap<LocalDate, Double>();
      var rain = new TreeMap<LocalDate, Double>();
      data.rows.clear();
      for (LocalDate date :
          LocalDate.of(2001, 1, 1).datesUntil(LocalDate.of(2009, 1, 1)).toList()) {
        if (date.getDayOfYear() % 40 != date.getYear() % 40) {
          highs.put(date, random.nextInt(seed % 2 == 0 ? 12 : 300) / 10.0);
          rain.put(date, Math.max(0, random.nextInt(300) - 200) / 10.0);
          add(date, TX, BigDecimal.valueOf(highs.get(date)));
          add(date, RR, BigDecimal.valueOf(rain.get(date)));
        }
      }
      List<LocalDate> base =
          LocalDate.of(2001, 1, 1)
              .datesUntil(LocalDate.of(2008, 1, 1))
              .filter(date -> date.getMonthValue() != 2 || date.getDayOfMonth() != 29)
              .toList();
      double heavy =
          typeEight(
              rain.headMap(LocalDate.of(2008, 1, 1)).values().stream()
                  .filter(amount -> amount >= 1)
                  .toList(),
              0.95);

      List<StatisticsRow> rows = data.run("index=TX90p,TX10p,R95p,Rx5day&base-period=2001-2007");
      assertThat(rows).hasSize(8);
      for (StatisticsRow row : rows) {
        int year = Integer.parseInt(row.period());
        List<LocalDate> days =
            LocalDate.of(year, 1, 1).datesUntil(LocalDate.of(year + 1, 1, 1)).toList();
        double[] expected = {
          percent(highs, base, days, 0.9),
          percent(highs, base, days, 0.1),
          days.stream()
              .mapToDouble(date -> rain.getOrDefault(date, 0d))
              .filter(amount -> amount > heavy)
              .sum(),
          days.stream()
              .mapToDouble(date ->
                  rain.subMap(date.minusDays(4), date.plusDays(1)).values().stream()
                      .mapToDouble(amount -> amount)
                      .sum())
              .max()
              .orElseThrow()
        };
        assertThat(row.values())
            .as("seed %d, %d", seed, year)
            .containsExactly(expected, within(1e-5));
      }
    }
  }

  /** Each other year of the base period replaces the day's own in turn. */
  private static double percent(
      Map<LocalDate, Double> values, List<LocalDate> base, List<LocalDate> days, double share) {
    int years = base.size() / 365;
    return 100
        * days.stream()
            .filter(values::containsKey)
            .collect(
                Collectors.averagingDouble(date -> {
                  int own = date.getYear() - base.get(0).getYear();
                  int centre = date.withYear(2001).getDayOfYear() - 1;
                  return IntStream.range(0, years)
                      .filter(other -> other != own)
                      .mapToDouble(other -> {
                        var sample = new ArrayList<Double>();
                        for (int year = 0; year < years; year++) {
                          int start = 365 * (year == own ? other : year);
                          IntStream.rangeClosed(centre - 2, centre + 2)
                              .mapToObj(day -> base.get(start + Math.floorMod(day, 365)))
                              .filter(values::containsKey)
                              .map(values::get)
                              .forEach(sample::add);
                        }
                        double limit = typeEight(sample, share);
                        return (share > 0.5 ? values.get(date) > limit : values.get(date) < limit)
                            ? 1
                            : 0;
                      })
                      .average()
                      .orElseThrow();
                }));
  }

  private void addExample18() {
    LocalDate date = LocalDate.parse("2001-07-06");
    add(date, TX, 21.5);
    add(date, TN, 12.3);
    add(date, "relative_humidity_maximum[%]/86400s", 84);
    add(date, "relative_humidity_minimum[%]/86400s", 63);
    add(date, "wind_speed[km/h]/86400s", 10);
    add(date, "duration_of_sunshine[s]/86400s", 33_300);
  }

  @Test
  void theDailyEt0IsThatOfFaosExample18() {
    addExample18();
    place("50.8", "4.35", "100");

    StatisticsRow row = data.run("index=ET0,ETos,ETrs,VPD&every=day").get(0);
    assertThat(row.values())
        .containsExactly(new double[] {3.88, 3.88, 4.607, 0.589}, within(0.002));
    assertThat(row.basis()).contains("FAO-56", "ASCE_short", "ASCE_tall", "wind_at_10m_assumed");
    assertThat(value("index=ET0&every=day&wind-height=2")).isGreaterThan(3.95);
  }

  @Test
  void et0TakesTheWindThatWasMeasuredAtTwoMetresOnTheDaysThatHaveIt() {
    // In FAO's example 18, 10 km/h at 10 m are 2.078 m/s at 2 m.
    addHours("2001-07-06", 24, "wind_speed[m/s]@2", hour -> 2.078);
    addHours("2001-07-06", 48, "wind_speed[m/s]", hour -> 9);
    add("2001-07-06", "2001-07-08", TX, date -> 21.5);
    add("2001-07-06", "2001-07-08", TN, date -> 12.3);
    add("2001-07-06", "2001-07-08", "relative_humidity_maximum[%]/86400s", date -> 84);
    add("2001-07-06", "2001-07-08", "relative_humidity_minimum[%]/86400s", date -> 63);
    add("2001-07-06", "2001-07-08", "duration_of_sunshine[s]/86400s", date -> 33_300);
    place("50.8", "4.35", "100");

    List<StatisticsRow> days = data.run("index=ET0&every=day");

    assertThat(days.get(0).values()[0]).isCloseTo(3.88, within(0.002));
    assertThat(days.get(0).basis()).contains("wind_at_2m").doesNotContain("assumed");
    assertThat(days.get(1).basis()).contains("wind_at_10m_assumed");
    assertThat(data.run("index=ET0&every=day&wind-height=6").get(0).basis())
        .contains("wind_at_6m")
        .doesNotContain("_2m");
  }

  @Test
  void theHourlyEt0IsThatOfFaosExample19() {
    Map<String, List<Number>> nightAndDay =
        Map.of(
            "air_temperature[Cel]/3600s", List.of(28, 38),
            "relative_humidity[%]/3600s", List.of(90, 52),
            "wind_speed[m/s]@2/3600s", List.of(1.9, 3.3));
    nightAndDay.forEach((label, values) ->
        addHours(
            "2001-10-01T04:00:00Z",
            13,
            label,
            hour -> hour % 12 == 0 ? values.get(hour / 12) : null));
    addHours("2001-10-01T16:00:00Z", 1, SOLAR + "3600s", hour -> 2.45);
    place("16.22", "-16.25", "8");

    List<StatisticsRow> rows = data.run("index=ET0,ETos&every=hour&cadence=1h");
    assertThat(rows.get(0).values()[0]).isCloseTo(0, within(0.01));
    assertThat(rows.get(12).values()).containsExactly(new double[] {0.627, 0.656}, within(0.002));
    assertThat(rows.get(12).basis()).contains("wind_at_2m").doesNotContain("assumed");
  }

  @Test
  void radiationMayRestAtNightButNotAtNoon() {
    addHours("2001-03-21", 48, "air_temperature[Cel]", hour -> 15 + hour % 12);
    addHours("2001-03-21", 48, "relative_humidity[%]", hour -> 60);
    addHours("2001-03-21", 48, "wind_speed[m/s]", hour -> 2);
    addHours(
        "2001-03-21",
        48,
        SOLAR + "3600s",
        hour -> hour % 24 < 7 || hour % 24 > 18 || hour == 36 ? null : 1.5);
    place("0", "0", "100");

    assertThat(data.run("index=ET0&every=day&to=2001-03-23"))
        .extracting(row -> Double.isNaN(row.values()[0]))
        .containsExactly(false, true);
  }

  @ParameterizedTest
  @CsvSource({SOLAR + "3600s, 1.5", "surface_downwelling_shortwave_flux_in_air[W/m2], 400"})
  void strayRadiationAtNightIsNoGapAndFillsNone(String label, double daylight) {
    addHours("2001-03-21", 48, "air_temperature[Cel]", hour -> 15 + hour % 12);
    addHours("2001-03-21", 48, "relative_humidity[%]", hour -> 60);
    addHours("2001-03-21", 48, "wind_speed[m/s]", hour -> 2);
    addHours(
        "2001-03-21",
        48,
        label,
        hour -> hour % 24 < 7 || hour % 24 > 18 || hour == 36 ? null : daylight);
    place("0", "0", "100");
    double resting = value("index=ET0&every=day&to=2001-03-22");

    addHours("2001-03-21", 48, label, hour -> List.of(2, 3, 22).contains(hour % 24) ? 0 : null);

    assertThat(resting).isPositive();
    assertThat(value("index=ET0&every=day&to=2001-03-22")).isCloseTo(resting, within(1e-3));
    assertThat(value("index=ET0&every=day&from=2001-03-22")).isNaN();
  }

  @Test
  void aMeanFluxOfTheDaylightIsNotThatOfTheDayWhateverCoverageIsAccepted() {
    addHours("2001-03-21", 24, "air_temperature[Cel]", hour -> 15 + hour % 12);
    addHours("2001-03-21", 24, "relative_humidity[%]", hour -> 60);
    addHours("2001-03-21", 24, "wind_speed[m/s]", hour -> 2);
    String flux = "surface_downwelling_shortwave_flux_in_air[W/m2]";
    addHours("2001-03-21", 24, flux, hour -> hour < 6 || hour > 17 ? null : 400);
    place("0", "0", "100");
    double resting = value("index=ET0&every=day&min-coverage=0.3");

    addHours("2001-03-21", 24, flux, hour -> hour < 6 || hour > 17 ? 0 : null);

    assertThat(resting).isEqualTo(value("index=ET0&every=day"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "index=Rx5days | the closest is Rx5day",
        "index=sum(TX) | only amounts can be added",
        "index=count(TX>3mm) | is not a unit of TX",
        "index=spell(TX) | needs a threshold",
        "index=window(RR) | take 1 to 366 days",
        "index=GDD50 | add its unit",
        "index=GSL&every=month | needs whole years",
        "index=GSL&from=2000-10&from-start | from January",
        "index=first(ET0>1)&every=hour | without dates",
        "index=FD&every=hour | need whole days",
        "index=FD&normals&from=1991 | set by base-period",
        "index=FD&base-period=1961-1990 | needs normals",
        "index=TX90p | at least two whole years",
        "index=CDD | needs precipitation, which station n/S lacks",
        "index=ET0 | needs an elevation",
        "var=TMPF&departure | only to indices",
        "var=TMPF&by=all&stat=run_start | describe one station",
        "var=TMPF&every=hour-of-day&stat=run_end | hour-of-day has no",
        "var=TMPF&by=country | network or all",
        "var=TMPF&by=all&stat=max_time | add min or max",
        "var=TMPF&every=hour-of-day&stat=hdd | hour-of-day has no"
      })
  void aWrongRequestSaysWhatWouldWork(String query, String message) {
    addExample18();
    place("50.8", "4.35");

    assertThatThrownBy(() -> data.run(query))
        .isInstanceOf(InvalidQueryException.class)
        .hasMessageContaining(message);
  }
}
