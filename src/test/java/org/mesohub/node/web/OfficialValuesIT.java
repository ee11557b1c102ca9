package org.mesohub.node.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.SharedData;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.NodeFixture;
import org.mesohub.proto.v1.ValueFlag.Grade;
import org.tukaani.xz.XZInputStream;

/** Statistics of stations' files against NOAA's own figures. */
class OfficialValuesIT {
  private static NodeFixture node;
  private static HttpProbe http;

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new NodeFixture(folder);
    http = new HttpProbe(node.port());
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private static String official(String name) throws IOException {
    try (var in = new XZInputStream(Files.newInputStream(SharedData.file("official/" + name)))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private static List<NamedCsvRecord> rows(String csv) {
    return CsvReader.builder().ofNamedCsvRecord(csv).stream().toList();
  }

  private static void put(String options, String file) {
    http.send(
            http.request("/observations?" + options)
                .POST(HttpRequest.BodyPublishers.ofString(file)))
        .expect(200);
  }

  private static Map<String, NamedCsvRecord> stats(String query) {
    var byPeriod = new TreeMap<String, NamedCsvRecord>();
    rows(http.get("/stats.csv?" + query).expect(200).text())
        .forEach(row -> byPeriod.put(row.getField("period"), row));
    return byPeriod;
  }

  private static double number(NamedCsvRecord row, String name) {
    String text = row.getField(name).strip();
    return text.equals("T") ? 0 : Double.parseDouble(text);
  }

  @Test
  void atlantaHasTheRainOfItsSummaries() throws IOException {
    String file = official("atlanta_lcd_2020.csv.xz");
    put("zone=America/New_York&network=lcd", file);
    String rain = "network=lcd&var=precipitation&zone=America/New_York";
    Map<String, NamedCsvRecord> days = stats(rain);
    List<String> header = List.of(file.substring(0, file.indexOf('\n')).split(",", -1));
    int summaries = 0;
    for (var row : CsvReader.builder().ofCsvRecord(file)) {
      if (row.getField(2).strip().equals("SOD")) {
        String total = row.getField(header.indexOf("DailyPrecipitation"));
        NamedCsvRecord day = days.get(row.getField(1).substring(0, 10));
        assertThat(List.of(number(day, "sum"), number(day, "trace"), number(day, "coverage")))
            .as(row.getField(1))
            .isEqualTo(
                total.equals("T") ? List.of(0d, 1d, 1d) : List.of(Double.valueOf(total), 0d, 1d));
        summaries++;
      }
    }
    assertThat(summaries).isGreaterThan(50);

    NamedCsvRecord january = stats(rain + "&every=month").get("2020-01");
    assertThat(number(january, "sum")).isEqualTo(8.01); // MonthlyTotalLiquidPrecipitation
    assertThat(number(january, "coverage")).isEqualTo(1);
    for (String zone : List.of("America/New_York", "UTC")) {
      assertThat(
              stats("network=lcd&var=precipitation&to=2020-02&zone=" + zone).values().stream()
                  .mapToDouble(day -> number(day, "sum"))
                  .sum())
          .as(zone)
          .isCloseTo(8.01, within(1e-5));
    }
    String v2 = "/v2/stations/precip?stid=72219013874&units=english&start=202001010500";
    assertThat(
            new JsonObject(http.get(v2 + "&end=202002010500").text())
                .getJsonArray("STATION")
                .getJsonObject(0)
                .getJsonObject("OBSERVATIONS")
                .getDouble("total_precip_value_1"))
        .isEqualTo(8.01);
  }

  /** The reports of JFK repeat the rain of 10 July 2020 in groups of 3, 6 and 24 hours. */
  @Test
  void noReportOfJfkRestoresTheRainOfABadPeriod() throws IOException {
    put(
        "zone=UTC&network=flagged",
        official("jfk_iem_asos_2020.csv.xz")
            .lines()
            .filter(line -> !line.startsWith("JFK") || line.startsWith("JFK,2020-07"))
            .collect(Collectors.joining("\n", "", "\n"))
            .replace("\nJFK,", "\nWET,"));
    String days = "network=flagged&from=2020-07-09&to=2020-07-13&var=precipitation";
    Map<String, NamedCsvRecord> before = stats(days);
    assertThat(number(before.get("2020-07-10"), "sum")).isGreaterThan(2);

    new Curator(node, "WET")
        .flag(
            "precipitation",
            Instant.parse("2020-07-10T06:00:00Z"),
            Instant.parse("2020-07-10T23:00:00Z"),
            Grade.BAD);
    Map<String, NamedCsvRecord> after = stats(days);
    assertThat(number(after.get("2020-07-10"), "sum")).isZero();
    assertThat(number(after.get("2020-07-10"), "coverage")).isBetween(0.2, 0.3);
    for (String day : List.of("2020-07-09", "2020-07-11", "2020-07-12")) {
      assertThat(number(after.get(day), "sum")).as(day).isEqualTo(number(before.get(day), "sum"));
    }
  }

  @Test
  void theReportsOfJfkGiveItsDailyValues() throws IOException {
    put("zone=UTC&network=iem", official("jfk_iem_asos_2020.csv.xz"));
    Map<String, NamedCsvRecord> ghcn =
        rows(official("jfk_ghcn_daily_1990.csv.xz")).stream()
            .collect(Collectors.toMap(row -> row.getField("DATE"), row -> row));
    String days = "network=iem&zone=-05:00&from=2019-11-01&to=2020-12-30&var=";

    var off = new ArrayList<String>();
    int exact = 0;
    for (var day : stats(days + "precipitation").entrySet()) {
      double error =
          Math.abs(number(day.getValue(), "sum") - number(ghcn.get(day.getKey()), "PRCP"));
      exact += error < 0.005 ? 1 : 0;
      if (error > 0.0201 && number(day.getValue(), "coverage") == 1) {
        off.add(day.getKey());
      }
    }
    // 0.10 in fell between the routine report at 23:51 and midnight.
    assertThat(off).containsExactly("2020-06-04", "2020-06-05");
    assertThat(exact).isGreaterThanOrEqualTo(402);

    Map<String, NamedCsvRecord> extremes = stats(days + "daily_temperature");
    assertThat(extremes).hasSize(425);
    // Without the group of 24 hours, an extreme on the wrong date would exceed both the official
    // one and the samples.
    Map<String, NamedCsvRecord> samples = stats(days + "air_temperature&stat=p0,p100");
    var beyond = new ArrayList<String>();
    for (NamedCsvRecord day : List.copyOf(extremes.values())) {
      if (!day.getField("basis").contains("_1d")) {
        String date = day.getField("period");
        double high = Math.max(number(ghcn.get(date), "TMAX"), number(samples.get(date), "p100"));
        double low = Math.min(number(ghcn.get(date), "TMIN"), number(samples.get(date), "p0"));
        if (number(day, "max") > high || number(day, "min") < low) {
          beyond.add(date);
        }
        extremes.remove(date);
      }
    }
    // Their afternoon or evening has a maximum of six hours that is 1 °F above the official one.
    assertThat(beyond).containsExactly("2019-12-04", "2020-10-28");
    long equal =
        extremes.entrySet().stream()
            .filter(day -> number(day.getValue(), "max") == number(ghcn.get(day.getKey()), "TMAX"))
            .filter(day -> number(day.getValue(), "min") == number(ghcn.get(day.getKey()), "TMIN"))
            .count();
    assertThat(extremes).hasSize(398); // the days whose report has the group
    assertThat(100 * equal).isGreaterThanOrEqualTo(95L * extremes.size());
  }

  private static List<NamedCsvRecord> indices(String query) {
    return rows(http.get("/indices.csv?" + query).expect(200).text());
  }

  /** The figures are those of xclim 0.60 for 2022, and NOAA's normal of the precipitation. */
  @Test
  void jfkHasTheIndicesOfXclimAndClimdex() throws IOException {
    put("network=ghcn&format=ghcnd-cdo-standard", official("jfk_ghcn_daily_1990.csv.xz"));
    String[] expected =
        """
        FD 77 SU 99 ID 14 TR 56 GSL 270 TXx 35.5556 TNx 25.5556 TXn -8.8889 TNn -13.8889 DTR 8.5099 \
        Rx1day 35.052 Rx5day 96.266 SDII 9.1673 R10mm 32 R20mm 12 R30mm 3 PRCPTOT 898.398 CDD 12 CWD 5 \
        R95p 0 R99p 0 WSDI 0 CSDI 0 TX90p 12.0548 TX10p 5.2055 TN90p 10.137 TN10p 7.1233 GDD10C 2141.3889\
        """
            .split(" ", -1);

    List<NamedCsvRecord> years =
        indices("network=ghcn&index=all,GDD,FirstFrost,LastFrost&from=2012");
    for (int i = 0; i < expected.length; i += 2) {
      assertThat(number(years.get(10), expected[i]))
          .as(expected[i])
          .isCloseTo(Double.parseDouble(expected[i + 1]), within(2e-4));
    }
    assertThat(number(years.get(0), "R95p")).isEqualTo(241.3);
    assertThat(years.get(10).getFields()).containsSequence("2022-11-20", "2022-03-30");
    assertThat(years.get(11).getFields()).containsSequence("2023", "NaN");
    assertThat(number(indices("network=ghcn&index=RR&normals&units=english").get(0), "RR"))
        .isCloseTo(43.29, within(0.05));

    // From climdex.pcic: the bootstrap at both ends of a year.
    List<NamedCsvRecord> months = indices("network=ghcn&index=TN10p&every=month&from=2009&to=2010");
    assertThat(number(months.get(0), "TN10p")).isCloseTo(12.68076, within(1e-5));
    assertThat(number(months.get(11), "TN10p")).isCloseTo(14.68298, within(1e-5));
  }

  /** The total is that of the Python package refet. The nights have stray values of radiation. */
  @Test
  void seropedicaHasAnEvapotranspirationAndOneHighForEveryDay() throws IOException {
    Path archive = SharedData.file("inmet/rio_de_janeiro_2021_2022.tar.xz");
    try (var in = new TarArchiveInputStream(new XZInputStream(Files.newInputStream(archive)))) {
      for (var entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (entry.getName().contains("_A601_")) {
          put("network=inmet", new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
        }
      }
    }

    NamedCsvRecord year = indices("network=inmet&index=ETos&from=2021&to=2022").get(0);
    assertThat(number(year, "ETos")).isCloseTo(1356.41, within(0.02));
    assertThat(number(year, "coverage")).isEqualTo(1);

    List<Double> highs =
        new JsonObject(http.get("/report.json?station=inmet/A601&month=2022-11").expect(200).text())
            .getJsonArray("parts").stream()
                .map(day ->
                    ((JsonObject) day)
                        .getJsonObject("figures")
                        .getJsonObject("TX")
                        .getDouble("value"))
                .toList();
    assertThat(highs).hasSize(30).contains(34.2).filteredOn(high -> high >= 30).hasSize(13);
    assertThat(downloadedHighs("day")).isEqualTo(highs);
    assertThat(downloadedHighs("month")).containsExactly(34.2);
  }

  /** From the workbook that the Data page offers for November 2022. */
  private static List<Double> downloadedHighs(String every) throws IOException {
    String url =
        "/stats.xlsx?station=inmet/A601&var=daily_temperature&from=2022-11-01&to=2022-12-01&zone=station,solar,UTC&units=metric&qc=remove&empty=true&every="
            + every;
    try (var book =
        new ReadableWorkbook(new ByteArrayInputStream(http.get(url).expect(200).bytes()))) {
      var rows = book.getFirstSheet().read();
      int max = rows.get(0).stream().map(cell -> cell.getText()).toList().indexOf("max");
      return rows.stream().skip(1).map(row -> row.getCell(max).asNumber().doubleValue()).toList();
    }
  }

  /** REF-ET has another clear-sky radiation, and fills in the wind of 22 April. */
  @Test
  void fallonHasTheEvapotranspirationOfRefEt() throws IOException {
    String name = "agro/FALN_Agrimet_daily_raw_2015.";
    String heading =
        "network,station,time,air_temperature_minimum[degF]/86400s,air_temperature_maximum[degF]/86400s,"
            + "integral_wrt_time_of_surface_downwelling_shortwave_flux_in_air[Ly]/86400s,"
            + "dew_point_temperature[degF]/86400s,wind_speed[mph]/86400s\n";
    String file = Files.readString(SharedData.file(name + "csv")).replace("NO RECORD", "");
    put(
        "",
        file.lines()
            .skip(1)
            .map(line ->
                line.replaceFirst(
                    "(\\d+),(\\d+),(\\d+)(.*)(,[^,]*){2}", "agro,FALN,$1-$2-$3T23:59:00-08:00$4"))
            .collect(Collectors.joining("\n", heading, "\n")));
    http.get("/indices.csv?network=agro&index=ETos").expect(400);
    var client = new NodeClient(node.port());
    client.mesohub(
        "station set agro/FALN --lat 39.4575 --lon=-118.77388 --elevation 1208.5".split(" ", -1));
    client.mesohub("station set agro/FALN --sensor wind_speed --height 3".split(" ", -1));
    List<String[]> reference =
        Files.readAllLines(SharedData.file(name + "out"), StandardCharsets.ISO_8859_1).stream()
            .map(line -> line.strip().split(" +", -1))
            .filter(cells -> cells.length > 9 && cells[2].equals("2015"))
            .toList();

    List<NamedCsvRecord> days = indices("network=agro&index=ETos,ETrs&every=day");
    assertThat(days).hasSameSizeAs(reference).hasSize(365);
    for (int i = 0; i < days.size(); i++) {
      NamedCsvRecord day = days.get(i);
      if (day.getField("period").equals("2015-04-22")) {
        assertThat(number(day, "ETos")).isNaN();
        continue;
      }
      assertThat(day.getField("basis")).contains("wind_at_3m");
      assertThat(new double[] {number(day, "ETrs"), number(day, "ETos")})
          .as(day.getField("period"))
          .containsExactly(
              new double[] {
                Double.parseDouble(reference.get(i)[8]), Double.parseDouble(reference.get(i)[9])
              },
              within(0.15));
    }
  }

  @Test
  void aDailyTableKeepsItsDatesWhateverTheZoneOfItsPut() {
    put("zone=Asia/Tokyo", "network,station,date,tmax_c,rain_mm\nt,DAILY,2021-07-01,35,9\n");
    for (String variable : List.of("precipitation", "daily_temperature")) {
      assertThat(stats("station=DAILY&zone=America/Denver&var=" + variable))
          .containsOnlyKeys("2021-07-01");
    }
  }

  @Test
  void anArchiveHourWithoutAnAmountIsDryIfItsMetarSaysSo() {
    String row =
        "USW00099999|2025-10-01T%1$02d:51:00|%2$s||METAR KXXX 01%1$02d51Z 00000KT 10SM CLR 10/05 A3000 RMK AO2%3$s\n";
    put(
        "network=ghcnh",
        "STATION|DATE|precipitation|precipitation_Measurement_Code|REM\n"
            + IntStream.range(0, 24)
                .mapToObj(
                    hour -> row.formatted(hour, hour == 12 ? "2.5" : "", hour < 6 ? " PNO" : ""))
                .collect(Collectors.joining()));
    NamedCsvRecord day = stats("network=ghcnh&var=precipitation").get("2025-10-01");
    assertThat(List.of(day.getField("sum"), day.getField("unit"), day.getField("coverage")))
        .containsExactly("2.5", "mm", "0.75");
  }
}
