package org.mesohub.node.model;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.mesohub.node.CitedCommit;
import org.mesohub.node.Federation;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;

/**
 * A drawn record that is long enough for stored daily summaries, at a node that keeps them and at
 * one that computes every answer from rows.
 */
final class Archive implements AutoCloseable {
  /** The days include a clock change and the bound of two periods of tiles, 2019-01-24. */
  private static final LocalDate START = LocalDate.parse("2018-12-05");

  private static final String NAME = "archive";
  private static final String PARTNER = "partner";
  private static final int DAYS = 120;
  private static final int STATIONS = 14;
  private static final String SAMPLE = "air_temperature[Cel]";
  private static final String RAIN = "lwe_thickness_of_precipitation_amount[mm]/3600s";
  private static final String INCREMENTS = "lwe_thickness_of_precipitation_amount[mm]";
  private static final String COUNTER = "precipitation_gauge_total[mm]";
  private static final String RUNNING_TOTAL = "n0/S8";
  private static final List<String> COLUMNS =
      List.of(
          SAMPLE + "," + RAIN + ",wind_speed[m/s],wind_speed_of_gust[m/s]",
          SAMPLE + ",air_temperature_maximum[Cel]/3600s,air_temperature_minimum[Cel]/3600s," + RAIN,
          "air_temperature[degF],air_temperature_maximum[Cel]/21600s",
          SAMPLE + "/3600s,air_temperature_minimum[Cel]/86400s",
          RAIN);
  private static final List<String> QUESTIONS =
      List.of(
          "/indices.csv?index=TX,TN,TM,RR,wind_speed,max(wind_speed_of_gust.max)&every=day",
          "/stats.csv?var=daily_temperature&stat=min,min_time,max,max_time,hdd&every=week",
          "/stats.csv?var=air_temperature&stat=mean,mean_min,count&every=month&normals=true",
          "/stats.csv?var=air_temperature,precipitation&stat=mean,sum,last_time&units=english",
          "/stats.csv?var=air_temperature&stat=max,max_time&zone=America/Denver&day-starts=07:00&qc=keep");

  private static final String TOTALS = "/stats.csv?var=precipitation&stat=sum";
  private static final String ALTITUDE = "/stats.csv?var=surface_altitude&stat=mean&every=month";
  private static final Map<String, String> SITE =
      Map.of("latitude", "40", "longitude", "-111", "surface_altitude[m]", "1300");

  private final Path folder;
  private final Random random;
  private final Federation stored;
  private final Federation plain;
  private final HttpClient http = HttpClient.newHttpClient();
  private int puts;

  Archive(Path folder, long seed) throws IOException {
    this.folder = folder;
    this.random = new Random(seed);
    this.stored =
        new Federation(Files.createDirectory(folder.resolve("stored")), List.of(NAME, PARTNER));
    this.plain = new Federation(Files.createDirectory(folder.resolve("plain")), List.of(NAME));
  }

  private void start() throws Exception {
    stored.start(NAME, "");
    plain.start(NAME, "cache: {tiles: 0 B}\n");
    for (int station = 0; station < STATIONS; station++) {
      put(station, COLUMNS.get(station % COLUMNS.size()), station, DAYS - station);
    }
  }

  void verify() throws Exception {
    start();
    put(STATIONS, "latitude,longitude,surface_altitude[m]," + SAMPLE, 0, DAYS);
    run("station set n0/S0 --time-zone America/Denver");
    run("station set n1/S0 --lat 27 --lon 85");
    get(stored, QUESTIONS.get(QUESTIONS.size() - 1));
    compareWhenBuilt();
    compare(ALTITUDE);

    var changes =
        new ArrayList<Runnable>(
            List.of(
                () -> put(random.nextInt(STATIONS), SAMPLE, random.nextInt(DAYS), 2),
                () -> put(2, SAMPLE, random.nextInt(DAYS), 9),
                () -> put(5, "relative_humidity[%]", random.nextInt(DAYS), 3),
                () -> run("delete --yes -s n1/S0" + period()),
                () -> run("flag -v all --as bad --reason test -s n0/S3" + period()),
                () ->
                    run(
                        "adjust -v air_temperature --offset=1Cel --reason test -s n0/S5"
                            + period()),
                () -> run("station set n1/S1 --time-zone Asia/Kathmandu"),
                () -> run("station rename n1/S5 S2")));
    Collections.shuffle(changes, random);
    for (Runnable change : changes) {
      change.run();
      compare(QUESTIONS.get(0));
      compare(QUESTIONS.get(random.nextInt(QUESTIONS.size())) + selection());
    }
    put(0, SAMPLE, DAYS / 2, 3);
    long lastPut = stored.at(NAME).status().getCommit();
    stored.at(NAME).compact();
    stored.start(NAME, "");
    compareWhenBuilt();

    run("revert --yes --commit " + lastPut);
    compare(QUESTIONS.get(0));
    run("station move n0/S7 --from 2019-01-10T00:00Z --lat 41 --lon=-111 --elevation 1500");
    assertThat(get(plain, ALTITUDE).text()).contains("1300", "1500");
    compare(ALTITUDE);

    damageFiles();
    QUESTIONS.forEach(this::compare);

    verifyRestore(QUESTIONS.get(0));
    verifyShare(QUESTIONS.get(0));
    verifyLimitedToken(QUESTIONS.get(0));
  }

  /** Each kind of gauge and of rule, before and after the summaries of its station are rebuilt. */
  void verifyRules() throws Exception {
    start();
    put(STATIONS, SAMPLE + "," + INCREMENTS, 0, DAYS);
    put(STATIONS + 2, SAMPLE + "," + COUNTER, 0, DAYS);
    List<String> stations = List.of("n0/S0", "n1/S0", "n0/S7", RUNNING_TOTAL);
    String all = String.join(",", stations);
    for (String station : stations) {
      run("station set " + station + " --time-zone America/Denver");
    }
    compareRuled(stations);

    LocalDate day = START.plusDays(20 + random.nextInt(60));
    String days = " --zone station --from " + day + " --to " + day.plusDays(2);
    for (String rule :
        List.of(
            "adjust -v air_temperature --offset=-0.4Cel",
            "flag -v all --as bad" + period(),
            "flag -v precipitation --as bad" + days,
            "adjust -v precipitation --gain 1.1 --from " + START.plusDays(random.nextInt(DAYS)),
            "adjust -v precipitation --gain 1 --gain-end 1.5 --from %s --to %s"
                .formatted(START.plusDays(9), START.plusDays(100)),
            "flag -v all --as good" + period())) {
      String before = get(plain, QUESTIONS.get(0)).text();
      run(rule + " --reason test -s " + all);
      assertThat(rule.contains("good") || !get(plain, QUESTIONS.get(0)).text().equals(before))
          .as(rule)
          .isTrue();
      compare(QUESTIONS.get(0));
      compareRuled(stations);
    }
    for (String station : stations) {
      run("estimate -v precipitation --value 321mm --reason test --at " + day + " -s " + station);
    }
    String estimated =
        "/erddap/tabledap/observations.csv?station,time&lwe_thickness_of_precipitation_amount_1d%3E300";
    assertThat(get(plain, estimated).text().lines().skip(2)).hasSize(stations.size());
    put(STATIONS, INCREMENTS, 30 + random.nextInt(40), 1);
    compareRuled(stations);
    assertThat(get(stored, estimated).text()).isEqualTo(get(plain, estimated).text());
    assertThat(get(stored, TOTALS + "&every=month&station=n0/S0").text())
        .containsOnlyOnce("estimated");
    QUESTIONS.forEach(this::compare);
  }

  private void compareRuled(List<String> stations) throws InterruptedException {
    for (String station : stations) {
      awaitSummaries(QUESTIONS.get(2) + "&station=" + station);
      String totals = TOTALS + "&every=month&zone=station&station=" + station;
      // A running total is read from rows in its first and last period, and this one has no other.
      if (!station.equals(RUNNING_TOTAL)) {
        awaitSummaries(totals);
      }
      compare(totals);
    }
    for (String question : List.of(QUESTIONS.get(0), QUESTIONS.get(3), TOTALS + "&every=week")) {
      compare(question);
      compare(question + selection());
    }
  }

  /** Adds daily tables and METAR, and reverts changes that the summaries already include. */
  void verifyReportsAndReverts() throws Exception {
    start();
    putDailyTable("TABLE", "UTC", 0, DAYS);
    putDailyTable("LOCAL", "America/Denver", 0, DAYS);
    putDailyTable("S0", "America/Denver", 20, 60);
    putMetar("KSLC", 0, DAYS);
    putMetar("KOGD", 10, DAYS - 20);
    run("station set n1/KSLC --time-zone America/Denver");
    run("station set n1/LOCAL --time-zone America/Denver");
    for (String station : List.of("TABLE", "LOCAL", "KSLC", "KOGD")) {
      assertThat(get(plain, TOTALS + "&every=month").text()).contains("," + station + ",");
    }
    get(stored, QUESTIONS.get(QUESTIONS.size() - 1));
    compareWhenBuilt();
    compareDaysWhenBuilt();

    List<Runnable> changes =
        List.of(
            () -> putMetar("KSLC", 20 + random.nextInt(60), 3),
            () -> putDailyTable("LOCAL", "America/Denver", 20 + random.nextInt(60), 5),
            () -> run("flag -v all --as bad --reason test -s n1/KSLC,n1/TABLE" + period()),
            () -> run("delete --yes -s n1/KOGD" + period()));
    String days = QUESTIONS.get(0);
    String original = get(plain, days).text();
    for (Runnable change : changes) {
      change.run();
      assertThat(get(plain, days).text()).isNotEqualTo(original);
      compare(days);
      compareDaysWhenBuilt();
      run("revert --yes --commit " + stored.at(NAME).status().getCommit());
      assertThat(get(stored, days).text()).isEqualTo(original);
      compare(days);
    }
    compareDaysWhenBuilt();
    verifyLimitedToken(TOTALS + "&every=day&zone=station,UTC");
  }

  private void compareDaysWhenBuilt() throws InterruptedException {
    for (String question :
        List.of(
            QUESTIONS.get(0),
            TOTALS + "&every=day",
            TOTALS + "&every=month&zone=station,UTC",
            TOTALS + "&every=day&zone=America/Denver&day-starts=07:00")) {
      awaitSummaries(question);
      compare(question);
      compare(question + selection());
    }
  }

  private void verifyRestore(String question) throws Exception {
    String backup = folder.resolve("backup").toString();
    RecoveryRig.run(stored.at(NAME), "backup", backup).succeeded();
    stored.stop(NAME);
    RecoveryRig.remove(folder.resolve("stored/" + NAME));
    RecoveryRig.run(stored.start(NAME, ""), "restore", backup).succeeded();
    awaitSummaries(question);
    assertThat(get(stored, question).text()).isEqualTo(get(plain, question).text());
  }

  private void verifyShare(String question) throws Exception {
    NodeFixture owner = stored.at(NAME);
    NodeFixture partner = stored.start(PARTNER, "");
    String invitation =
        RecoveryRig.run(owner, "peer", "invite", PARTNER, "--share", "n1").succeeded().out();
    RecoveryRig.run(partner, "peer", "join", invitation.strip(), "--proxy", "none").succeeded();
    NodeFixture.eventually(
        "the share",
        () ->
            assertThat(stored.peers(PARTNER))
                .anyMatch(peer -> peer.getCurrent() && peer.getReceivedCount() == 1));
    String shared = new HttpProbe(partner.port(), http).get(question).expect(200).text();
    assertThat(shared.replace("n1@" + NAME, "n1"))
        .isEqualTo(get(plain, question + "&network=n1").text());
    RecoveryRig.run(owner, "peer", "remove", PARTNER).succeeded();
    stored.stop(PARTNER);
  }

  /** Such a caller's Server-Timing omits the summaries, so the metric shows their use. */
  private void verifyLimitedToken(String question) throws Exception {
    NodeFixture node =
        stored.start(
            NAME,
            "security: {tokens: [{principal: feed, token: feed-token, rights: [read], networks: [n1]}]}\n");
    var probe = new HttpProbe(node.port(), http);
    String[] headers = {"Authorization", "Bearer feed-token", "Cache-Control", "no-cache"};
    NodeFixture.eventually(
        "summaries for a limited token",
        () -> {
          probe.get(question, headers).expect(200);
          return assertThat(node.page("/metrics"))
              .containsPattern("mesohub_query_summary_days_total [1-9]");
        });
    assertThat(probe.get(question, headers).expect(200).text())
        .isEqualTo(get(plain, question + "&network=n1").text());
  }

  /** Hourly rows with gaps and impossible values. Two networks share their ids. */
  private void put(int station, String columns, int firstDay, int days) {
    var csv = new StringBuilder("network,station,time," + columns + "\n");
    String[] labels = columns.split(",", -1);
    int level = 0;
    for (int hour = 0;
        hour < 24 * days;
        hour += random.nextInt(400) == 0 ? 1 + random.nextInt(60) : 1) {
      csv.append("n" + station % 2 + ",S" + station / 2 + ",");
      csv.append(START.plusDays(firstDay).atStartOfDay(ZoneOffset.UTC).plusHours(hour).toInstant());
      for (String label : labels) {
        int every = label.endsWith("/86400s") ? 24 : label.endsWith("/21600s") ? 6 : 1;
        boolean isRain = List.of(RAIN, INCREMENTS, COUNTER).contains(label);
        int tenths = isRain && random.nextInt(12) > 0 ? 0 : random.nextInt(300);
        if (label.equals(COUNTER)) {
          level += tenths / 10;
          tenths = level;
        }
        boolean isAbsent = (hour + 18) % every != 0 || random.nextInt(60) == 0;
        String value = isAbsent ? "" : random.nextInt(500) == 0 ? "777" : "" + tenths / 10.0;
        csv.append(',').append(SITE.getOrDefault(label, value));
      }
      csv.append('\n');
    }
    puts++;
    for (Federation node : List.of(plain, stored)) {
      node.at(NAME).putFrom("file-" + puts, csv.toString().getBytes(UTF_8));
    }
  }

  private void putDailyTable(String station, String zone, int firstDay, int days) {
    var csv = new StringBuilder("station,date,tmax_c,tmin_c,precip_mm\n");
    for (int day = 0; day < days; day += random.nextInt(30) == 0 ? 2 : 1) {
      csv.append(station + "," + START.plusDays(firstDay + day) + ",");
      csv.append(10 + random.nextInt(10)).append(',').append(random.nextInt(10)).append(',');
      csv.append(random.nextInt(3) > 0 ? 0 : random.nextInt(200) / 10.0).append('\n');
    }
    putFile(csv, "--zone " + zone);
  }

  /** Routine and special reports, with dry hours, traces, outages and longer amounts. */
  private void putMetar(String station, int firstDay, int days) {
    var text = new StringBuilder();
    for (int hour = 0; hour < 24 * days; hour += random.nextInt(50) == 0 ? 3 : 1) {
      ZonedDateTime time = START.plusDays(firstDay).atStartOfDay(ZoneOffset.UTC).plusHours(hour);
      String remarks = random.nextInt(40) == 0 ? " PNO" : "";
      if (random.nextInt(8) == 0) {
        int hundredths = random.nextInt(10);
        text.append(metar("SPECI " + station, time.plusMinutes(20), " P000" + hundredths / 2));
        remarks = " P000" + hundredths;
      }
      if (hour % 6 == 5 && random.nextInt(3) == 0) {
        remarks += " 6001" + random.nextInt(10) + (hour % 24 == 11 ? " 70035" : "");
      }
      text.append(metar("METAR " + station, time.plusMinutes(53), remarks));
    }
    putFile(text, "--format metar");
  }

  private String metar(String heading, ZonedDateTime time, String remarks) {
    return String.format(
        Locale.ROOT,
        "%1$tY%1$tm%1$td%1$tH%1$tM %2$s %1$td%1$tH%1$tMZ 18004KT 10SM OVC010 %3$02d/M01 A3002 RMK AO2%4$s=\n",
        time,
        heading,
        random.nextInt(15),
        remarks);
  }

  private void putFile(CharSequence text, String options) {
    try {
      Path file = Files.writeString(folder.resolve("file-" + ++puts), text);
      run("put --strict --network n1 " + options + " " + file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String period() {
    LocalDate from = START.plusDays(STATIONS + random.nextInt(DAYS - 2 * STATIONS));
    return " --from " + from + "T05:00Z --to " + from.plusDays(4) + "T00:00Z";
  }

  private String selection() {
    String keys =
        List.of("", "&network=n1", "&station=S0,S5", "&station=n0/S3,n0/S0").get(random.nextInt(4));
    return keys
        + "&from="
        + START.plusDays(random.nextInt(40))
        + "&to="
        + START.plusDays(DAYS - random.nextInt(40));
  }

  private void run(String command) {
    for (Federation node : List.of(plain, stored)) {
      RecoveryRig.run(node.at(NAME), command.split(" ", -1)).succeeded();
    }
  }

  private void compareWhenBuilt() throws InterruptedException {
    for (String question : QUESTIONS) {
      awaitSummaries(question);
      compare(question);
      compare(question + selection());
    }
    String report = "/report.json?station=n0/S0&year=2019";
    awaitSummaries(report);
    compare(report);
  }

  private void awaitSummaries(String path) throws InterruptedException {
    NodeFixture.eventually(
        path,
        200,
        () -> {
          assertThat(stored.at(NAME).page("/metrics")).contains("mesohub_tiles_pending 0");
          return assertThat(get(stored, path).header("server-timing"))
              .containsPattern("summaries;desc=\"1\\d\\d days");
        });
  }

  /** Parquet includes the sources, the removed values and the notices. */
  private void compare(String path) {
    String parquet = path.replace(".csv", ".parquet");
    String actual = CitedCommit.removedFrom(get(stored, parquet).text());
    String expected = CitedCommit.removedFrom(get(plain, parquet).text());
    if (!actual.equals(expected)) {
      // Shows a difference of rows as text.
      assertThat(get(stored, path).text().lines().toList())
          .as(path)
          .containsExactlyElementsOf(get(plain, path).text().lines().toList());
    }
    assertThat(expected).contains("file-");
    assertThat(actual).as(parquet).isEqualTo(expected);
  }

  private HttpProbe.Reply get(Federation node, String path) {
    return new HttpProbe(node.at(NAME).port(), http)
        .get(path, "Cache-Control", "no-cache")
        .expect(200);
  }

  private void damageFiles() throws IOException {
    try (var files =
        Files.newDirectoryStream(folder.resolve("stored/" + NAME + "/tiles"), "*.keys")) {
      for (Path file : files) {
        try (var out = new RandomAccessFile(file.toFile(), "rw")) {
          out.seek((long) (random.nextDouble() * (double) out.length()));
          out.writeInt(random.nextInt());
        }
      }
    }
  }

  @Override
  public void close() {
    try (stored) {
      plain.close();
    }
  }
}
