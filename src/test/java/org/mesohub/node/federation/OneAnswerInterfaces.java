package org.mesohub.node.federation;

import static java.time.format.DateTimeFormatter.BASIC_ISO_DATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.federation.OneAnswerOracle.Convention.CELSIUS;
import static org.mesohub.node.federation.OneAnswerOracle.Convention.KEEPS_REJECTED;
import static org.mesohub.node.federation.OneAnswerOracle.Convention.UTC_DAYS;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.COUNT;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.COUNT_ABOVE;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.CURRENT;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.DAY_ABOVE;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.LATEST;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.MAX;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.MEAN;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.MIN;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.NEAREST;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.STORED;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.TOTAL;
import static org.mesohub.node.federation.OneAnswerOracle.Kind.VALUES;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.Row;
import org.jspecify.annotations.Nullable;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.federation.OneAnswerOracle.Convention;
import org.mesohub.node.federation.OneAnswerOracle.Kind;
import org.mesohub.node.federation.OneAnswerOracle.Question;
import org.mesohub.node.federation.OneAnswerOracle.Variable;

/**
 * Puts one question to one cluster, in the words of an interface. No request names a zone, a
 * quality or a unit, except that {@code /v2} is also asked for local days.
 */
final class OneAnswerInterfaces {
  static final String AMOUNT = "lwe_thickness_of_precipitation_amount";

  /** Sends the request and collects its result. */
  interface Request {
    void send(OneAnswerInterfaces client) throws IOException;
  }

  /** An interface, the questions that it can express, and its own defaults. */
  record Way(String name, Request request, Set<Kind> kinds, Set<Convention> conventions) {}

  private static final Set<Kind> ROWS = Set.of(VALUES, STORED);
  private static final Set<Kind> SUMMARY = Set.of(MIN, MAX, TOTAL);
  private static final Set<Kind> OF_SAMPLES = Set.of(MIN, MAX, MEAN, COUNT);
  private static final Set<Kind> STATISTICS =
      Set.of(MIN, MAX, MEAN, COUNT, TOTAL, COUNT_ABOVE, DAY_ABOVE);
  private static final Set<Convention> PROTOCOL = Set.of(UTC_DAYS, CELSIUS);

  static final List<Way> ALL =
      List.of(
          new Way("get", OneAnswerInterfaces::get, ROWS, Set.of(UTC_DAYS)),
          new Way("get --count", OneAnswerInterfaces::count, Set.of(COUNT_ABOVE), Set.of(UTC_DAYS)),
          new Way("latest", OneAnswerInterfaces::latest, Set.of(LATEST, CURRENT), Set.of(UTC_DAYS)),
          new Way("stats", OneAnswerInterfaces::statsCommand, STATISTICS, Set.of()),
          new Way("/stats", OneAnswerInterfaces::stats, STATISTICS, Set.of()),
          new Way(
              "/indices",
              OneAnswerInterfaces::indices,
              Set.of(MIN, MAX, TOTAL, DAY_ABOVE),
              Set.of(CELSIUS)),
          new Way("/report", OneAnswerInterfaces::report, SUMMARY, Set.of(CELSIUS)),
          new Way("/workbook", OneAnswerInterfaces::workbook, SUMMARY, Set.of(CELSIUS)),
          new Way("/pages/series", OneAnswerInterfaces::page, Set.of(VALUES), PROTOCOL),
          new Way(
              "ERDDAP's rows",
              OneAnswerInterfaces::table,
              Set.of(VALUES, STORED, LATEST, CURRENT),
              PROTOCOL),
          new Way(
              "ERDDAP's days",
              OneAnswerInterfaces::tableOfDays,
              Set.of(MIN, MAX, MEAN, COUNT, TOTAL, COUNT_ABOVE),
              PROTOCOL),
          new Way("EDR", OneAnswerInterfaces::edr, ROWS, PROTOCOL),
          new Way(
              "/v2 timeseries",
              OneAnswerInterfaces::timeSeries,
              ROWS,
              Set.of(UTC_DAYS, CELSIUS, KEEPS_REJECTED)),
          new Way("/v2 latest", client -> client.oneValue("latest?"), Set.of(CURRENT), PROTOCOL),
          new Way("/v2 nearesttime", OneAnswerInterfaces::nearest, Set.of(NEAREST), PROTOCOL),
          new Way("/v2 statistics", client -> client.statistics(""), OF_SAMPLES, PROTOCOL),
          new Way(
              "/v2 local statistics",
              client -> client.statistics("&obtimezone=local"),
              OF_SAMPLES,
              Set.of(CELSIUS)),
          new Way("/v2 precip", OneAnswerInterfaces::precip, Set.of(TOTAL), PROTOCOL));

  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyyMMddHHmm").withZone(ZoneOffset.UTC);

  private final Organisations all;
  private final String cluster;
  private final HttpProbe http;
  private final Question question;
  private final Kind kind;
  private final boolean isRain;
  private final String network;
  private final String station;
  private final String threshold;
  private final Instant start;
  private final Instant end;
  private final Map<String, Double> result = new TreeMap<>();

  /**
   * @param network the name of the station's network at the cluster
   * @param threshold in the unit that the interface shows
   */
  OneAnswerInterfaces(
      Organisations all,
      String cluster,
      HttpProbe http,
      Question question,
      String network,
      double threshold) {
    this.all = all;
    this.cluster = cluster;
    this.http = http;
    this.question = question;
    this.kind = question.kind();
    this.isRain = question.variable() == Variable.RAIN;
    this.network = network;
    this.station = network + "/" + question.station().id;
    this.threshold = String.format(Locale.ROOT, "%.3f", threshold);
    this.start = question.from().atStartOfDay(ZoneOffset.UTC).toInstant();
    this.end = question.to().atStartOfDay(ZoneOffset.UTC).toInstant();
  }

  Map<String, Double> ask(Way way) throws IOException {
    way.request.send(this);
    return result;
  }

  private void get() {
    rowsOfCommand("get" + range(question.from(), question.to()) + (kind == STORED ? " --raw" : ""));
  }

  private void latest() {
    rowsOfCommand("latest" + (kind == LATEST ? range(question.from(), question.to()) : ""));
  }

  private void rowsOfCommand(String command) {
    String csv = run(command + " -f csv -v " + (isRain ? AMOUNT : "temp"));
    read(csv, "time", isRain ? AMOUNT + "\\[mm.*" : "TMPF|air_temperature\\[.*", this::putAt);
  }

  private void count() {
    for (LocalDate day : question.from().datesUntil(question.to()).toList()) {
      String count = run("get --count --where temp>" + threshold + range(day, day.plusDays(1)));
      putOn(day.toString(), count.strip());
    }
  }

  private void statsCommand() {
    String command =
        "stats -f csv -v %s --stat %s".formatted(isRain ? "precipitation" : "temp", statistic())
            + range(question.from(), question.to())
            + (hasThreshold() ? " --where temp>" + threshold : "");
    read(run(command), "period", statistic(), this::putOn);
  }

  private void stats() {
    String url =
        "/stats.csv?var=%s&stat=%s".formatted(isRain ? "precipitation" : "temp", statistic())
            + selection()
            + (hasThreshold() ? "&where=temp%3E" + threshold : "");
    read(text(url), "period", statistic(), this::putOn);
  }

  private String statistic() {
    return switch (kind) {
      case TOTAL -> "sum";
      case COUNT_ABOVE -> "count";
      case DAY_ABOVE -> "days";
      default -> kind.name().toLowerCase(Locale.ROOT);
    };
  }

  private void indices() {
    String url = "/indices.csv?every=day&index=" + index() + selection();
    read(text(url), "period", kind == DAY_ABOVE ? "warm" : index(), this::putOn);
  }

  private String index() {
    return switch (kind) {
      case MIN -> "TN";
      case MAX -> "TX";
      case TOTAL -> "RR";

      default -> "warm=count(TX%3E" + threshold + ")";
    };
  }

  private void report() {
    String month = question.from().toString().substring(0, 7);
    var report = new JsonObject(text("/report.json?station=" + station + "&month=" + month));
    List<String> asked = question.from().datesUntil(question.to()).map(Object::toString).toList();
    for (JsonObject day : objects(report, "parts")) {
      if (asked.contains(day.getString("label"))) {
        putOn(day.getString("label"), member(member(day, "figures"), index()).getValue("value"));
      }
    }
  }

  private void workbook() throws IOException {
    byte[] file = http.get("/workbook.xlsx?" + selection().substring(1)).expect(200).bytes();
    String heading = kind == MIN ? "Low (°C)" : kind == MAX ? "High (°C)" : "Rain (mm)";
    try (var book = new ReadableWorkbook(new ByteArrayInputStream(file))) {
      List<Row> rows = book.getFirstSheet().read();
      int column = rows.get(0).stream().map(cell -> cell.getText()).toList().indexOf(heading);
      for (Row row : rows.subList(1, column < 0 ? 1 : rows.size())) {
        String day = row.getCell(1).asDate().toLocalDate().toString();
        putOn(day, column < row.getCellCount() ? row.getCellText(column) : null);
      }
    }
  }

  private void page() {
    var series =
        new JsonObject(
            text("/pages/series?station=%s&from=%s&to=%s".formatted(station, start, end)));
    JsonArray times = series.getJsonArray("time");
    for (JsonObject column : objects(series, "columns")) {
      if (column.getString("variable").equals(isRain ? AMOUNT : "air_temperature")) {
        for (int row = 0; row < times.size(); row++) {
          putAt(
              Instant.ofEpochSecond(times.getLong(row)).toString(),
              column.getJsonArray("values").getValue(row));
        }
      }
    }
  }

  private void table() {
    String query =
        (kind == CURRENT ? "" : "&time>=" + start + "&time<" + end)
            + (kind == STORED ? "&.raw=true" : "")
            + (kind == LATEST || kind == CURRENT ? "&orderByMax(\"station,time\")" : "");
    erddap("station,time,", query, this::putAt);
  }

  private void tableOfDays() {
    String function =
        switch (kind) {
          case MIN -> "orderByMin(\"time/1day,air_temperature\")";
          case MAX -> "orderByMax(\"time/1day,air_temperature\")";
          case MEAN -> "orderByMean(\"time/1day\")";
          case TOTAL -> "orderBySum(\"time/1day:1\")";
          default -> "orderByCount(\"time/1day\")";
        };
    String query =
        (isRain ? "&time>" + start + "&time<=" + end : "&time>=" + start + "&time<" + end)
            + (hasThreshold() ? "&air_temperature>" + threshold : "");
    erddap("time,", query + "&" + function, (time, cell) -> putOn(time.substring(0, 10), cell));
  }

  private void erddap(String keys, String query, BiConsumer<String, String> collector) {
    String url =
        "/erddap/tabledap/observations.csvp?%s%s&network=\"%s\"&station=\"%s\"%s"
            .formatted(keys, column(), network, question.station().id, query);
    String csv = text(url.replace("\"", "%22").replace("<", "%3C").replace(">", "%3E"));
    read(csv, "time.*", column() + ".*", collector);
  }

  /** The variable's name in ERDDAP and EDR. */
  private String column() {
    return isRain ? AMOUNT + "_1h" : "air_temperature";
  }

  private void edr() {
    String url =
        "/edr/collections/insitu-observations/locations/%s?f=GeoJSON&datetime=%s/%s%s"
            .formatted(
                station.replace('/', ':'),
                start,
                end.minusSeconds(1),
                kind == STORED ? "&raw=true" : "");
    for (JsonObject feature : objects(new JsonObject(text(url)), "features")) {
      JsonObject cells = member(feature, "properties");
      putAt(cells.getString("datetime"), cells.getValue(column()));
    }
  }

  private void timeSeries() {
    String request =
        "timeseries?start=%s&end=%s&vars=%s%s"
            .formatted(
                MINUTE.format(start),
                MINUTE.format(end.minusSeconds(60)),
                sensor(),
                kind == STORED ? "&raw=1&qc=off" : "");
    JsonObject series = member(mesonet(request), "OBSERVATIONS");
    JsonArray values = series.getJsonArray(sensor() + "_set_1", new JsonArray());
    for (int row = 0; row < values.size(); row++) {
      putAt(series.getJsonArray("date_time").getString(row), values.getValue(row));
    }
  }

  private void nearest() {
    oneValue("nearesttime?attime=" + MINUTE.format(question.moment()) + "&");
  }

  private void oneValue(String service) {
    JsonObject value =
        member(
            member(mesonet(service + "vars=" + sensor()), "OBSERVATIONS"), sensor() + "_value_1");
    if (!value.isEmpty()) {
      putAt(value.getString("date_time"), value.getValue("value"));
    }
  }

  private void statistics(String options) {
    String request =
        "statistics?vars=air_temp&period=day&start=%s&end=%s%s"
            .formatted(
                question.from().format(BASIC_ISO_DATE),
                question.to().minusDays(1).format(BASIC_ISO_DATE),
                options);
    for (JsonObject day : objects(member(mesonet(request), "STATISTICS"), "air_temp_set_1")) {
      putOn(member(day, "time_period").getString("value"), day.getValue(statistic()));
    }
  }

  private void precip() {
    String request =
        "precip?pmode=intervals&interval=day&start=%s&end=%s"
            .formatted(MINUTE.format(start), MINUTE.format(end));
    for (JsonObject day : objects(member(mesonet(request), "OBSERVATIONS"), "precipitation")) {
      putOn(
          question.from().plusDays(day.getInteger("interval") - 1).toString(),
          day.getValue("total"));
    }
  }

  private String sensor() {
    return isRain ? "precip_accum_one_hour" : "air_temp";
  }

  /** The one station of a response of {@code /v2}; empty if nothing was found. */
  private JsonObject mesonet(String request) {
    var response = new JsonObject(text("/v2/stations/" + request + "&stid=" + station));
    assertThat(member(response, "SUMMARY").getInteger("RESPONSE_CODE"))
        .as("%s", response)
        .isIn(1, 2);
    List<JsonObject> stations = objects(response, "STATION");
    assertThat(stations).hasSizeLessThan(2);
    return stations.isEmpty() ? new JsonObject() : stations.get(0);
  }

  private boolean hasThreshold() {
    return kind == COUNT_ABOVE || kind == DAY_ABOVE;
  }

  private static String range(LocalDate from, LocalDate to) {
    return " --from " + from + " --to " + to;
  }

  private String selection() {
    return "&station=" + station + "&from=" + question.from() + "&to=" + question.to();
  }

  private String run(String command) {
    return all.run(cluster, command + " -s " + station);
  }

  /** The body of a response. ERDDAP has status 404 for a table without rows. */
  private String text(String url) {
    HttpProbe.Reply reply = http.get(url);
    return url.startsWith("/erddap") && reply.status() == 404 ? "" : reply.expect(200).text();
  }

  /** Passes on the cells of the two columns whose headings match the patterns. */
  private static void read(
      String csv, String key, String value, BiConsumer<String, String> collector) {
    List<String[]> lines =
        csv.replaceAll("\"[^\"]*\"", "").lines().map(line -> line.split(",", -1)).toList();
    for (String[] cells : lines.stream().skip(1).toList()) {
      for (int column : columns(lines.get(0), value)) {
        collector.accept(cells[columns(lines.get(0), key)[0]], cells[column]);
      }
    }
  }

  private static int[] columns(String[] headings, String pattern) {
    return IntStream.range(0, headings.length).filter(i -> headings[i].matches(pattern)).toArray();
  }

  private void putAt(String time, @Nullable Object cell) {
    putOn(Instant.parse(time).truncatedTo(ChronoUnit.SECONDS).toString(), cell);
  }

  /** A missing value is left out, and so is a count of zero. */
  private void putOn(String key, @Nullable Object cell) {
    String text = Objects.toString(cell, "");
    double number = text.isEmpty() ? Double.NaN : Double.parseDouble(text);
    if (!Double.isNaN(number) && (number != 0 || (kind != COUNT && !hasThreshold()))) {
      assertThat(result.put(key, number)).as("an earlier value of %s", key).isNull();
    }
  }

  private static JsonObject member(JsonObject parent, String name) {
    return parent.getJsonObject(name, new JsonObject());
  }

  private static List<JsonObject> objects(JsonObject parent, String name) {
    return parent.getJsonArray(name, new JsonArray()).stream().map(JsonObject.class::cast).toList();
  }
}
