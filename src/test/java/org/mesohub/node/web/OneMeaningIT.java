package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationFields;
import org.mesohub.proto.v1.StatsRequest;
import org.mesohub.proto.v1.StatsResponse;
import org.mesohub.proto.v1.StatsRow;
import org.mesohub.proto.v1.ValueAdjustment;
import org.mesohub.proto.v1.ValueFlag.Grade;

/**
 * Asks for daily statistics through every interface, on seeded data with mixed units, flags, calms,
 * opposing winds, intervals, traces, gaps, and rules that are applied, withdrawn or ignored at a
 * station that is then renamed. Each answer must be that of a plain oracle.
 */
class OneMeaningIT {
  private static final long START = Instant.parse("2021-06-01T00:00:00Z").getEpochSecond();
  private static final int HOUR = 3_600;
  private static final int DAYS = 5;
  private static final int SEEDS = 2;
  private static final List<String> PASSING = List.of("", "0", "1");
  private static final List<String> FAILING = List.of("failed:x", "bad");
  private static final String AMOUNT = "lwe_thickness_of_precipitation_amount";
  private static final double TRACE = 0.0001;

  private enum Kind {
    NUMBER("min", "max", "mean", "count"),
    DIRECTION("mean", "count"),
    AMOUNT("sum");

    final String statistics;

    Kind(String... statistics) {
      this.statistics = String.join(",", statistics);
    }
  }

  /**
   * @param hourly whether a value is of the hour before its time, and not of an instant
   * @param raw whether it is asked without flags and adjustments
   * @param values those that count, by time in seconds; NaN for a calm
   */
  private record Question(
      String station,
      String variable,
      String synoptic,
      Kind kind,
      boolean hourly,
      boolean raw,
      Map<Long, Double> values) {
    String rawOption(String text) {
      return raw ? text : "";
    }

    @Override
    public String toString() {
      return station + " " + variable + rawOption(" raw");
    }
  }

  /** Values by date and statistic. */
  private static final class Answer {
    final Map<String, Double> values = new TreeMap<>();

    void put(String time, String statistic, Object number) {
      double value = number == null ? Double.NaN : Double.parseDouble(number.toString());
      values.put(time.substring(0, 10) + " " + statistic, value);
    }
  }

  @TempDir static Path folder;
  private static NodeFixture node;
  private static HttpProbe http;
  private static final List<Question> QUESTIONS = new ArrayList<>();

  @BeforeAll
  static void start() {
    node = new NodeFixture(folder);
    http = new HttpProbe(node.port());
    for (int seed = 0; seed < SEEDS; seed++) {
      put("INSTANTS" + seed, false, false, new Random(seed));
      put("LOGGER" + seed, true, false, new Random(SEEDS + seed));
    }
    put("RULED", true, true, new Random(2 * SEEDS));
    var curator = new Curator(node, "RULED");
    curator.adjust(
        "temp", hour(10), hour(60), ValueAdjustment.newBuilder().setOffset("-1.5").setUnit("Cel"));
    curator.flag("temp", hour(30), hour(40), Grade.BAD);
    curator.flag("temp", hour(40), hour(50), Grade.SUSPECT);
    curator.flag("temp", hour(70), hour(115), Grade.GOOD);
    curator.adjust("vane", hour(0), hour(48), ValueAdjustment.newBuilder().setRotate("20"));
    curator.adjust(
        "precipitation", hour(20), hour(70), ValueAdjustment.newBuilder().setGain("1.5"));
    curator.flag("precipitation", hour(50), hour(55), Grade.BAD);
    curator.commit(curator.always().setRename("RENAMED"));
    curator.withdraw(curator.flag("all", hour(0), hour(90), Grade.BAD));
    curator.withdraw(
        curator.adjust("temp", hour(0), hour(90), ValueAdjustment.newBuilder().setGain("2")));
  }

  private static Instant hour(long hour) {
    return Instant.ofEpochSecond(START + hour * HOUR);
  }

  private static boolean in(int hour, int from, int to) {
    return hour >= from && hour < to;
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static Map<Long, Double> ask(
      String station, String variable, String synoptic, Kind kind, boolean hourly, boolean raw) {
    var question = new Question(station, variable, synoptic, kind, hourly, raw, new TreeMap<>());
    QUESTIONS.add(question);
    return question.values;
  }

  /**
   * @param ruled whether the station gets the rules of {@link #start}
   */
  private static void put(String station, boolean hourly, boolean ruled, Random random) {
    var celsius = ask(station, "air_temperature", "air_temp", Kind.NUMBER, hourly, ruled);
    var wind = ask(station, "wind_from_direction", "wind_direction", Kind.DIRECTION, hourly, false);
    var vane = ask(station, "vane", "vane", Kind.DIRECTION, false, ruled);
    var sigma = ask(station, "sigma_theta", "sigma_theta", Kind.NUMBER, false, false);
    var rain = ask(station, AMOUNT + "_1h", "", Kind.AMOUNT, true, ruled);
    var reviewed = new ArrayList<Map<Long, Double>>();
    if (ruled) {
      reviewed.add(ask(station, "air_temperature", "air_temp", Kind.NUMBER, hourly, false));
      reviewed.add(ask(station, "vane", "vane", Kind.DIRECTION, false, false));
      reviewed.add(ask(station, AMOUNT + "_1h", "", Kind.AMOUNT, true, false));
    }
    var csv =
        new StringBuilder(
            ("network,station,time,air_temperature[Cel]@,air_temperature[[degF]]@,"
                    + "air_temperature_qc[]@!text,wind_speed[[kn_i]]@,wind_from_direction[deg]@,"
                    + "vane[deg],sigma_theta[deg],%s[mm]/3600s\n")
                .formatted(AMOUNT)
                .replace("@", hourly ? "/3600s" : ""));
    for (int hour = 1; hour < DAYS * 24; hour++) {
      // The winds of the second day cancel, and those of the third are from the north.
      int day = (hourly ? hour - 1 : hour) / 24;
      if (day != 1 && random.nextInt(8) == 0) {
        continue;
      }
      long time = START + (long) hour * HOUR;
      double degrees = random.nextInt(70) / 2.0 - 5;
      boolean impossible = random.nextInt(15) == 0;
      boolean fails = random.nextInt(8) == 0;
      List<String> flags = fails ? FAILING : PASSING;
      double stored = impossible ? 500 : degrees;
      boolean calm = day != 1 && random.nextInt(5) == 0;
      int direction = day == 1 ? 90 + hour % 2 * 180 : day == 2 ? 0 : 10 * random.nextInt(37);
      int own = (330 + random.nextInt(60)) % 360;
      int spread = random.nextInt(100);
      double amount = List.of(0.0, 0.0, TRACE, random.nextInt(50) / 10.0).get(random.nextInt(4));
      csv.append(
          String.format(
              Locale.ROOT,
              "one,%s,%s,%s,%s,%d,%d,%d,%d,%.4f\n",
              station,
              Instant.ofEpochSecond(time),
              random.nextBoolean()
                  ? String.format(Locale.ROOT, "%.2f,", stored)
                  : String.format(Locale.ROOT, ",%.2f", stored * 1.8 + 32),
              flags.get(random.nextInt(flags.size())),
              calm ? 0 : 1 + random.nextInt(20),
              direction,
              own,
              spread,
              amount));
      if (!impossible && !fails) {
        celsius.put(time, degrees);
      }
      wind.put(time, calm ? Double.NaN : direction);
      vane.put(time, (double) own);
      sigma.put(time, (double) spread);
      rain.put(time, amount);
      if (ruled) {
        if (in(hour, 70, 115) || (!impossible && !fails && !in(hour, 30, 40))) {
          reviewed.get(0).put(time, stored - (in(hour, 10, 60) ? 1.5 : 0));
        }
        reviewed.get(1).put(time, (double) own + (in(hour, 0, 48) ? 20 : 0));
        if (!in(hour, 50, 55)) {
          reviewed.get(2).put(time, amount * (in(hour, 20, 70) && amount != TRACE ? 1.5 : 1));
        }
      }
    }
    node.put(csv.toString().getBytes(UTF_8));
  }

  private static Answer oracle(Question question, Map<Long, Double> values) {
    var days = new HashMap<String, List<Double>>();
    values.forEach((time, value) -> {
      String day = Instant.ofEpochSecond(time - (question.hourly ? 1 : 0)).toString();
      days.computeIfAbsent(day.substring(0, 10), any -> new ArrayList<>()).add(value);
    });
    var answer = new Answer();
    days.forEach((day, reports) -> {
      double[] all = reports.stream().mapToDouble(x -> x).filter(Double::isFinite).toArray();
      var summary = Arrays.stream(all).summaryStatistics();
      answer.put(day, "min", summary.getMin());
      answer.put(day, "max", summary.getMax());
      answer.put(day, "count", all.length);
      answer.put(day, "sum", Arrays.stream(all).filter(x -> x != TRACE).sum());
      answer.put(
          day, "mean", question.kind == Kind.DIRECTION ? direction(all) : summary.getAverage());
      answer.put(day, "coverage", reports.size() / 24.0);
    });
    return answer;
  }

  private static double direction(double[] all) {
    double east = Arrays.stream(all).map(Math::toRadians).map(Math::sin).sum();
    double north = Arrays.stream(all).map(Math::toRadians).map(Math::cos).sum();
    double degrees = Math.toDegrees(Math.atan2(east, north));
    return Math.hypot(east, north) < 1e-9 ? Double.NaN : degrees + (degrees < 1e-9 ? 360 : 0);
  }

  private static void assertAnswer(Question question, Answer actual, String statistics) {
    assertAnswer(question, actual, statistics, 1e-4);
  }

  private static void assertAnswer(
      Question question, Answer actual, String statistics, double tolerance) {
    Map<String, Double> expected = oracle(question, question.values).values;
    List<String> names = List.of(statistics.split(",", -1));
    for (Map<String, Double> values : List.of(expected, actual.values)) {
      values.keySet().removeIf(key -> !names.contains(key.substring(11)));
    }
    assertThat(actual.values.keySet()).isNotEmpty().isEqualTo(expected.keySet());
    expected.forEach((key, value) ->
        assertThat((double) actual.values.get(key))
            .as("%s, %s", question, key)
            .isCloseTo(value, within(tolerance)));
  }

  static Stream<Question> questions() {
    return QUESTIONS.stream();
  }

  private static String get(String path) {
    return http.get(path).expect(200).text();
  }

  private static Answer ofCsv(String csv, String statistics) {
    var answer = new Answer();
    List<List<String>> lines = csv.lines().map(line -> List.of(line.split(",", -1))).toList();
    for (List<String> line : lines.subList(1, lines.size())) {
      for (String name : statistics.split(",", -1)) {
        answer.put(
            line.get(lines.get(0).indexOf("period")), name, line.get(lines.get(0).indexOf(name)));
      }
    }
    return answer;
  }

  @ParameterizedTest
  @MethodSource("questions")
  void commandHttpAndGrpc(Question question) {
    String variable = question.kind == Kind.AMOUNT ? "precipitation" : question.variable;
    String statistics = question.kind.statistics;
    String all = statistics + ",coverage";
    String command =
        "stats -s %s -v %s --stat %s --units metric"
            .formatted(question.station, variable, statistics);
    assertAnswer(
        question, ofCsv(command(command + question.rawOption(" --raw --qc remove")), all), all);

    String url =
        "/stats.csv?station=%s&var=%s&stat=%s&units=metric"
            + question.rawOption("&raw=true&qc=remove");
    assertAnswer(
        question, ofCsv(get(url.formatted(question.station, variable, statistics)), all), all);

    List<String> names = List.of(statistics.split(",", -1));
    var request =
        StatsRequest.newBuilder()
            .setSelection(Selection.newBuilder().addStations(question.station))
            .addVariables(variable)
            .addAllStatistics(names)
            .setRaw(question.raw)
            .setQuality(Quality.QUALITY_REMOVE)
            .setUnits("metric");
    var answer = new Answer();
    for (StatsResponse response :
        NodeFixture.await(
            node.call(ObservationServiceGrpcClient.Stats, List.of(request.build())))) {
      for (StatsRow row : response.getRows().getRowsList()) {
        for (int i = 0; i < names.size(); i++) {
          var value = row.getValues(i);
          answer.put(row.getPeriod(), names.get(i), value.hasNumber() ? value.getNumber() : null);
        }
        answer.put(row.getPeriod(), "coverage", row.getCoverage());
      }
    }
    assertAnswer(question, answer, all);
  }

  /** ERDDAP groups by the row's time, so the days of hourly values need an offset of a second. */
  @ParameterizedTest
  @MethodSource("questions")
  void erddap(Question question) {
    // Its count is of stored values, which include the directions of calms.
    String statistics = question.kind == Kind.DIRECTION ? "mean" : question.kind.statistics;
    var answer = new Answer();
    for (String name : statistics.split(",", -1)) {
      boolean extreme = name.equals("min") || name.equals("max");
      String url =
          "/erddap/tabledap/observations.json?time,%s&station=%%22%s%%22&.qc=remove&orderBy%s(%%22time/1day%s%s%%22)"
              .formatted(
                  question.variable,
                  question.station,
                  name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1),
                  question.hourly ? ":1" : "",
                  extreme ? "," + question.variable : "");
      for (Object row :
          new JsonObject(get(url + question.rawOption("&.raw=true")))
              .getJsonObject("table")
              .getJsonArray("rows")) {
        Instant time = Instant.parse(((JsonArray) row).getString(0));
        answer.put(
            time.minusSeconds(question.hourly ? 1 : 0).toString(),
            name,
            ((JsonArray) row).getValue(1));
      }
    }
    // Its sum is of stored values too, in which a trace is a small number.
    assertAnswer(question, answer, statistics, question.kind == Kind.AMOUNT ? 24 * TRACE : 1e-4);
  }

  static Stream<Question> temperatures() {
    return questions().filter(question -> question.variable.equals("air_temperature"));
  }

  /** 50.4 °F lies between the seeded values of 10 and 10.5 °C; as °C it would select all. */
  @ParameterizedTest
  @MethodSource("temperatures")
  void aThresholdIsInTheUnitsOfItsRequest(Question question) {
    long expected = question.values.values().stream().filter(celsius -> celsius <= 10).count();
    assertThat(expected).isStrictlyBetween(0L, (long) question.values.size());
    String station = question.station;
    String options =
        " -s "
            + station
            + " -w air_temperature<=50.4 --units english --qc remove"
            + question.rawOption(" --raw");

    assertThat(command("get --count" + options)).isEqualTo(expected + "\n");
    assertThat(command("get -v air_temperature" + options).lines().skip(1)).hasSize((int) expected);
    assertThat(total(command("stats -v temp --stat count" + options))).isEqualTo(expected);
    String url = "/stats.csv?var=temp&stat=count&units=english&where=temp%3C=50.4&station=";
    assertThat(total(get(url + station + question.rawOption("&raw&qc=remove"))))
        .isEqualTo(expected);
    String table =
        "/erddap/tabledap/observations.csv0?time&air_temperature%3C=50.4&.units=english&.qc=remove"
            + question.rawOption("&.raw");
    assertThat(get(table + "&station=%22" + station + "%22")).hasLineCount((int) expected);

    var request = StatsRequest.newBuilder().addVariables("air_temperature").addStatistics("count");
    request
        .setRaw(question.raw)
        .setQuality(Quality.QUALITY_REMOVE)
        .setUnits("english")
        .getSelectionBuilder()
        .addStations(station)
        .addWhereBuilder()
        .setVariable("air_temperature")
        .setOp(Condition.Op.LE)
        .addValues("50.4");
    assertThat(
            NodeFixture.await(
                    node.call(ObservationServiceGrpcClient.Stats, List.of(request.build())))
                .stream()
                .flatMap(response -> response.getRows().getRowsList().stream())
                .mapToDouble(row -> row.getValues(0).getNumber())
                .sum())
        .isEqualTo(expected);
  }

  private static String command(String line) {
    return RecoveryRig.run(node, line.split(" ", -1)).succeeded().out();
  }

  private static double total(String csv) {
    return ofCsv(csv, "count").values.values().stream().mapToDouble(count -> count).sum();
  }

  private static JsonObject synoptic(String station, String request) {
    String url = "/v2/stations/" + request + "&qc_checks=all&stid=" + station;
    return new JsonObject(get(url)).getJsonArray("STATION").getJsonObject(0);
  }

  @ParameterizedTest
  @MethodSource("questions")
  void synoptic(Question question) {
    var answer = new Answer();
    String all = question.kind.statistics + ",coverage";
    if (question.kind == Kind.AMOUNT) {
      String request =
          "precip?pmode=intervals&interval=day&start=202106010000&end=202106060000"
              + question.rawOption("&raw=1");
      for (Object one :
          synoptic(question.station, request)
              .getJsonObject("OBSERVATIONS")
              .getJsonArray("precipitation")) {
        var total = (JsonObject) one;
        String day = "2021-06-0" + total.getInteger("interval");
        answer.put(day, "sum", total.getValue("total"));
        answer.put(day, "coverage", total.getValue("coverage"));
      }
    } else {
      String request =
          "statistics?start=20210601&end=20210605&vars="
              + question.synoptic
              + question.rawOption("&raw=1");
      for (Object one :
          synoptic(question.station, request)
              .getJsonObject("STATISTICS")
              .getJsonArray(question.synoptic + "_set_1")) {
        var period = (JsonObject) one;
        for (String name : all.split(",", -1)) {
          answer.put(
              period.getJsonObject("time_period").getString("value"), name, period.getValue(name));
        }
      }
    }
    assertAnswer(question, answer, all);
  }

  /** The meteograms of the page and of plot.png draw these values; longer ranges use /stats. */
  @ParameterizedTest
  @MethodSource("questions")
  void pagesAndPlots(Question question) {
    var series =
        new JsonObject(
            get(
                "/pages/series?to=2021-06-06T00:00Z&hours=120&units=metric&station=one/"
                    + question.station
                    + question.rawOption("&raw=true&qc=remove")));
    JsonObject column =
        series.getJsonArray("columns").stream()
            .map(JsonObject.class::cast)
            .filter(one -> one.getString("variable").equals(question.variable.replace("_1h", "")))
            .findFirst()
            .orElseThrow();
    JsonArray times = series.getJsonArray("time");
    var values = new TreeMap<Long, Double>();
    IntStream.range(0, times.size())
        .filter(row -> column.getJsonArray("values").getValue(row) != null)
        .forEach(
            row -> values.put(times.getLong(row), column.getJsonArray("values").getDouble(row)));
    assertAnswer(question, oracle(question, values), question.kind.statistics);
  }

  @Test
  void aRenamedStationThatMovedIsOneStationInTwoPlaces() {
    String rows = "network,station,time,air_temperature[Cel]\nmoves,%s,2021-06-0%dT12:00Z,%2$d\n";
    node.put(rows.formatted("OLD", 1).getBytes(UTF_8));
    var curator = new Curator(node, "OLD");
    var position = StationFields.newBuilder().setLongitude("10");
    curator.commit(curator.always().setDescribe(position.setLatitude("50")));
    curator.commit(curator.during(hour(24), hour(240)).setDescribe(position.setLatitude("60")));
    curator.commit(curator.always().setRename("NEW"));
    node.put(rows.formatted("NEW", 2).getBytes(UTF_8));
    node.put(rows.formatted("OLD", 3).getBytes(UTF_8));

    for (String id : List.of("OLD", "NEW")) {
      assertThat(command("get -v temp -s " + id).lines().skip(1))
          .hasSize(3)
          .allMatch(line -> line.contains("NEW"));
      assertThat(command("stats -v temp --stat mean --every all -s " + id))
          .contains("moves,NEW,", "Cel,2.0,");
      assertThat(get("/stats.csv?var=temp&stat=mean&every=all&station=" + id))
          .contains("moves,NEW,", "Cel,2.0,");
      assertThat(
              get("/erddap/tabledap/observations.csv0?station,latitude,air_temperature&station=%22"
                      + id
                      + "%22")
                  .lines())
          .containsExactly("NEW,50.0,1.0", "NEW,60.0,2.0", "NEW,60.0,3.0");
      JsonObject first = synoptic(id, "timeseries?start=202106010000&end=202106012300");
      assertThat(first.getString("STID")).isEqualTo("NEW");
      assertThat(Double.valueOf(first.getString("LATITUDE"))).isEqualTo(50);
      assertThat(synoptic(id, "timeseries?start=202106010000&end=202106040000").encode())
          .contains("[1.0,2.0,3.0]");
      assertThat(get("/pages/series?to=2021-06-04&hours=72&station=moves/" + id))
          .contains("\"values\":[1,2,3]");
    }
    assertThat(command("get --count --bbox 9,59,11,61")).isEqualTo("2\n");
    assertThat(total(get("/stats.csv?var=temp&stat=count&bbox=9,59,11,61"))).isEqualTo(2);
    assertThat(get("/erddap/tabledap/observations.csv0?air_temperature&latitude%3E59"))
        .hasLineCount(2);
    String box = "/v2/stations/timeseries?bbox=9,59,11,61&start=202106010000&end=202106040000";
    assertThat(get(box)).contains("[2.0,3.0]");
  }

  @Test
  void synopticGivesValuesOfSeveralIntervalsUnderOneNameTheirOwnDays() {
    node.put(
        """
        network,station,time,air_temperature[Cel],air_temperature[Cel]/3600s,air_temperature[Cel]/86400s
        mixed,MIXED,2021-06-01T00:00Z,1,,
        mixed,MIXED,2021-06-02T00:00Z,,3,
        mixed,MIXED,2021-06-03T01:00Z,20,,
        mixed,MIXED,2021-06-03T07:00Z,,,10
        """
            .getBytes(UTF_8));
    JsonArray days =
        synoptic("MIXED", "statistics?start=20210601&end=20210603&vars=air_temp")
            .getJsonObject("STATISTICS")
            .getJsonArray("air_temp_set_1");
    assertThat(days.stream().map(day -> ((JsonObject) day).getDouble("mean")))
        .containsExactly(2.0, 10.0, 20.0);
  }
}
