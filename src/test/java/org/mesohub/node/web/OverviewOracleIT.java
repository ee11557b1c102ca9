package org.mesohub.node.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.mesohub.Seeds;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.RevertRequest;
import org.mesohub.proto.v1.ValueAdjustment;
import org.mesohub.proto.v1.ValueFlag.Grade;

/**
 * Follows stations with every kind of rain report through two midnights and seeded changes. After
 * each, the overview must equal the statistics and the rows that are read from scratch.
 */
@Tag("long")
class OverviewOracleIT {
  private static final long STEP = 1_200;
  private static final int STEPS = 80;
  private static final String AMOUNT = "lwe_thickness_of_precipitation_amount";

  /** Two stations have each of these columns. */
  private static final List<String> GAUGES =
      List.of(
          AMOUNT + "[mm]/1200s",
          AMOUNT + "[mm]",
          AMOUNT + "[[in_i]]/3600s",
          AMOUNT + "[mm]/3600s",
          "precipitation_since_local_midnight[mm]",
          "precipitation_gauge_total[mm]");

  private static final List<String> ZONES =
      List.of("America/Denver", "Asia/Kolkata", "", "Asia/Tokyo");
  private static final int STATIONS = 2 * GAUGES.size();

  @TempDir Path folder;
  private final AtomicLong seconds = new AtomicLong();
  private final double[] counters = new double[STATIONS];
  private NodeFixture node;
  private HttpProbe http;
  private Random random;

  static IntStream seeds() {
    return IntStream.range(0, Seeds.count(1, 8));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void equalsWhatIsReadFromScratch(int seed) {
    random = new Random(seed);
    // The clocks of Denver go back in the second night.
    seconds.set(Instant.parse("2021-11-06T10:00:00Z").getEpochSecond());
    try (var started =
        new NodeFixture(NodeFixture.config(folder), () -> seconds.get() * 1_000_000)) {
      node = started;
      http = new HttpProbe(node.port());
      var list = new StringBuilder("network,station,latitude,longitude,time_zone\n");
      for (int station = 0; station < STATIONS; station++) {
        list.append("n,S%d,40,%d,%s\n".formatted(station, 10 * station, zone(station)));
      }
      node.put(list.toString().getBytes(UTF_8));
      put(seconds.get() - 60 * STEP, seconds.get());
      for (int step = 0; step < STEPS; step++) {
        long before = seconds.get();
        long commit = put(before + STEP, seconds.addAndGet(STEP * (step % 9 == 0 ? 3 : 1)));
        if (random.nextInt(4) == 0) {
          change(commit);
        }
        compare("seed " + seed + ", step " + step);
      }
      JsonObject followed = overview();
      node.restart();
      http = new HttpProbe(node.port());
      assertThat(measured(overview())).isEqualTo(measured(followed));
    }
  }

  /** The gauge stands at 100 mm, and shows 655 mm for longer than the checks look back. */
  @Test
  void theEndOfALongFalseReadingIsAGapAndNoFall() {
    long now = Instant.parse("2021-11-20T12:00:00Z").getEpochSecond();
    var csv = new StringBuilder("network,station,time,precipitation_gauge_total[mm]\n");
    for (int age = 210 * 24; age >= 0; age--) {
      int reading = age > 200 * 24 ? 100 : age > 4 ? 655 : age > 3 ? 100 : 103;
      csv.append("n,S,%s,%d\n".formatted(Instant.ofEpochSecond(now - 3_600L * age), reading));
    }
    try (var started = new NodeFixture(NodeFixture.config(folder), () -> now * 1_000_000)) {
      http = new HttpProbe(started.port());
      started.put(csv.toString().getBytes(UTF_8));

      assertThat(http.get("/stats.csv?var=precipitation&stat=sum&from=2021-11-19").text())
          .contains("2021-11-20,precipitation,mm,3.0,0.3333,precipitation_gauge_total,");
      assertThat(http.get("/overview.csv").text()).contains("n,S,,ok,", ",3,UTC,");
      assertThat(http.get("/check.csv?from=2021-11-19").expect(200).text().lines()).hasSize(1);
    }
  }

  private static String zone(int station) {
    return ZONES.get(station % ZONES.size());
  }

  private long put(long from, long to) {
    var csv =
        new StringBuilder("network,station,time,air_temperature[Cel],air_temperature[Cel]/1200s,")
            .append(String.join(",", GAUGES))
            .append(
                ",air_temperature_maximum[Cel]/1200s,air_temperature_minimum[Cel]/1200s,air_temperature_minimum[Cel]/43200s,air_temperature[Cel]@9,air_temperature_maximum[Cel]/86400s\n");
    for (long time = from; time <= to; time += STEP) {
      for (int station = 0; station < STATIONS; station++) {
        csv.append(row(station, time));
      }
    }
    return node.put(csv.toString().getBytes(UTF_8)).getCommit();
  }

  private String row(int station, long time) {
    int kind = station / 2;
    ZoneId zone =
        zone(station).isEmpty()
            ? ZoneOffset.ofHours((int) Math.round(10 * station / 15.0))
            : ZoneId.of(zone(station));
    boolean wet = (time / 21_600 + station) % 3 == 0 && station % 4 != 1;
    double amount = wet ? random.nextInt(4) / 10.0 : 0;
    boolean reset =
        kind == 4
            && Instant.ofEpochSecond(time - 1).atZone(zone).toLocalTime().toSecondOfDay() < STEP;
    counters[station] = (reset ? 0 : counters[station]) + amount;
    if ((kind == 2 && time % 3_600 != 0) || random.nextInt(25) == 0) {
      return "";
    }
    var cells = new String[7 + GAUGES.size()];
    Arrays.fill(cells, "");
    if (random.nextInt(10) != 0) {
      cells[station % 2] = random.nextInt(40) == 0 ? "500" : "" + (random.nextInt(300) - 50) / 10.0;
    }
    int extra = 2 + GAUGES.size();
    if (station % 3 == 0) {
      cells[extra] = "" + random.nextInt(300) / 10.0;
      cells[extra + 1] = "" + (random.nextInt(300) - 100) / 10.0;
    }
    if (station % 3 == 1 && time % 43_200 == 21_600) {
      cells[extra + 2] = "" + -random.nextInt(100) / 10.0;
    }
    if (station % 6 == 5 && time % 21_600 == 0) {
      cells[extra + 4] = "" + (30 - time / 21_600 % 7);
    }
    if (station % 4 == 2) {
      cells[extra + 3] = "" + (random.nextInt(400) - 100) / 10.0;
    }
    cells[2 + kind] = String.format(Locale.ROOT, "%.1f", kind >= 4 ? counters[station] : amount);
    return "n,S%d,%s,%s\n".formatted(station, Instant.ofEpochSecond(time), String.join(",", cells));
  }

  private void change(long lastCommit) {
    String station = "S" + random.nextInt(STATIONS);
    var curator = new Curator(node, station);
    Instant from = Instant.ofEpochSecond(seconds.get() - STEP * random.nextInt(12));
    Instant to = from.plusSeconds(STEP * (1 + random.nextInt(12)));
    String variable = random.nextBoolean() ? "air_temperature@#0" : "precipitation";
    switch (random.nextInt(7)) {
      case 0 -> curator.flag(variable, from, to, Grade.BAD);
      case 1 -> curator.adjust(variable, from, to, ValueAdjustment.newBuilder().setGain("1.5"));
      case 2 -> {
        var request = DeleteRequest.newBuilder();
        request
            .getSelectionBuilder()
            .addStations(station)
            .setFromUs(from.getEpochSecond() * 1_000_000);
        node.delete(request.build());
      }
      case 3 ->
          NodeFixture.await(
              node.call(
                  ObservationServiceGrpcClient.Revert,
                  List.of(RevertRequest.newBuilder().setCommit(lastCommit).build())));
      case 4 -> node.compact();
      default ->
          node.put(
              "network,station,time,air_temperature[Cel]\nn,%s,%s,%d\n"
                  .formatted(station, from, random.nextInt(80) - 35)
                  .getBytes(UTF_8));
    }
  }

  private JsonObject overview() {
    return new JsonObject(
        http.get("/overview.json?wait=0&sort=station&units=metric").expect(200).text());
  }

  private static List<JsonObject> stations(JsonObject overview) {
    return overview.getJsonArray("stations").stream().map(JsonObject.class::cast).toList();
  }

  /** Without what depends on the progress of the checks. */
  private static List<JsonObject> measured(JsonObject overview) {
    return stations(overview).stream()
        .map(row -> row.copy().putNull("state").putNull("findings").putNull("events"))
        .toList();
  }

  private List<JsonObject> lines(String path) {
    return http.get(path).expect(200).text().lines().map(JsonObject::new).toList();
  }

  private void compare(String when) {
    Instant now = Instant.ofEpochSecond(seconds.get());
    var today = new HashMap<String, JsonObject>();
    for (JsonObject row :
        lines("/stats.ndjson?var=daily_temperature,precipitation&stat=min,max,sum&units=metric")) {
      if (!row.getInstant("start").isAfter(now) && row.getInstant("end").isAfter(now)) {
        today.putIfAbsent(row.getString("station") + row.getString("variable").charAt(0), row);
      }
    }
    var last = new HashMap<String, Instant>();
    lines("/stats.ndjson?var=air_temperature&stat=last_time&every=all&qc=remove")
        .forEach(row ->
            last.merge(
                row.getString("station"),
                row.getInstant("last_time"),
                (a, b) -> a.isAfter(b) ? a : b));
    List<JsonObject> stations = stations(overview());
    assertThat(stations).hasSize(STATIONS);
    for (JsonObject row : stations) {
      String id = row.getString("station");
      JsonObject degrees = today.getOrDefault(id + "d", new JsonObject());
      String what = when + ", " + row;
      assertNumber(what, row.getDouble("today_min"), degrees.getDouble("min"));
      assertNumber(what, row.getDouble("today_max"), degrees.getDouble("max"));
      assertNumber(
          what,
          row.getDouble("today_rain"),
          today.getOrDefault(id + "p", new JsonObject()).getDouble("sum"));
      Instant time = row.getInstant("time");
      assertThat(time).as(what).isAfterOrEqualTo(last.get(id)).isBeforeOrEqualTo(now);
      long currentSeconds = Math.max(3_900, 2 * row.getLong("interval"));
      assertThat(row.getDouble("air_temperature") != null)
          .as(what)
          .isEqualTo(!last.get(id).isBefore(time.minusSeconds(currentSeconds)));
    }
  }

  private static void assertNumber(String what, Double actual, Double expected) {
    if (expected == null) {
      assertThat(actual).as(what).isNull();
    } else {
      assertThat(actual).as(what).isCloseTo(expected, within(1e-5));
    }
  }
}
