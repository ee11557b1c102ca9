package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.mesohub.node.InterfaceReads.Read;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.proto.contract.CommunicationServiceGrpcClient;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.contract.Response;
import org.mesohub.proto.v1.Selection;

/**
 * The humidities of a selection through the 2018 contract and HTTP, as a client without trailers
 * sees them.
 *
 * @param checked the rows without failed values, which pages do not plot
 */
public record TextReads(NodeFixture node, Selection selection, List<Row> rows, List<Row> checked) {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public List<Read> all() throws Exception {
    var reads = new ArrayList<>(List.of(contract()));
    if (selection.getWhereList().stream().allMatch(where -> where.getVariable().equals("RELH"))) {
      reads.add(table());
    }
    if (selection.getWhereCount() == 0) {
      reads.add(timeSeries());
      if (!rows.isEmpty()) {
        reads.add(page(rows.get(0).key()));
      }
    }
    return reads;
  }

  private Read contract() {
    var params = new JsonArray();
    selection
        .getStationsList()
        .forEach(id -> params.add(JsonObject.of("lhs", "STN", "op", "eq", "rhs", id)));
    selection
        .getNetworksList()
        .forEach(id -> params.add(JsonObject.of("lhs", "MNET", "op", "eq", "rhs", id)));
    selection
        .getWhereList()
        .forEach(where ->
            params.add(
                JsonObject.of("lhs", where.getVariable(), "op", "lt", "rhs", where.getValues(0))));
    var request = Request.newBuilder().setFromSender("external-client");
    String pattern = "yyyy-MM-dd HH:mm:ss";
    request
        .getGetRequestBuilder()
        .getQueryParamsBuilder()
        .setFromUtc(time(selection.getFromUs(), pattern))
        .setToUtc(time(selection.getToUs(), pattern))
        .setParamsJson(params.encode());
    var values = new ArrayList<String>();
    try {
      for (Response response :
          NodeFixture.await(
              node.call(CommunicationServiceGrpcClient.getHandler, List.of(request.build())))) {
        objects(new JsonArray("[" + response.getDatFragment().getData().toStringUtf8() + "]"))
            .filter(row -> row.getString("RELH").matches("[0-9.]+"))
            .forEach(row -> values.add(value(row.getString("STN"), row.getString("RELH"))));
      }
    } catch (NodeFixture.Refused e) {
      assertThat(e).as("UNAVAILABLE").hasMessageStartingWith("14:");
      return new Read("getHandler", values, List.of(), e.getMessage());
    }
    return read("getHandler", values.stream(), rows);
  }

  private Read table() throws Exception {
    var url =
        new StringBuilder(
            "/erddap/tabledap/observations.csv0?station,relative_humidity&time%%3E=%d&time%%3C%d"
                .formatted(selection.getFromUs() / 1_000_000, selection.getToUs() / 1_000_000));
    selection.getStationsList().forEach(id -> url.append("&station=%22" + id + "%22"));
    selection.getNetworksList().forEach(id -> url.append("&network=%22" + id + "%22"));
    selection
        .getWhereList()
        .forEach(where -> url.append("&relative_humidity%3C" + where.getValues(0)));
    return get(
        url + "&.qc=keep",
        rows,
        body ->
            body.lines()
                .map(line -> line.split(",", -1))
                .filter(cells -> cells[1].matches("[0-9.]+"))
                .map(cells -> value(cells[0], cells[1])));
  }

  private Read timeSeries() throws Exception {
    String stations =
        selection.getStationsCount() > 0
            ? "stid=" + selection.getStations(0)
            : "network="
                + (selection.getNetworksCount() > 0 ? selection.getNetworks(0) : "11,12,13");
    String url =
        "/v2/stations/timeseries?qc=off&vars=relative_humidity&%s&start=%s&end=%s"
            .formatted(
                stations,
                time(selection.getFromUs(), "yyyyMMddHHmm"),
                time(selection.getToUs() - 1, "yyyyMMddHHmm"));
    return get(
        url,
        rows,
        body ->
            objects(new JsonObject(body).getJsonArray("STATION", new JsonArray()))
                .flatMap(station ->
                    values(
                        station.getString("STID"),
                        station
                            .getJsonObject("OBSERVATIONS")
                            .getJsonArray("relative_humidity_set_1"))));
  }

  private Read page(OracleWorld.Key key) throws Exception {
    String url =
        "/pages/series?station=%s/%s&to=%s&hours=%d"
            .formatted(
                key.network(),
                key.station(),
                time(selection.getToUs() - 1, "yyyy-MM-dd'T'HH:mm'Z'"),
                (selection.getToUs() - selection.getFromUs()) / 3_600_000_000L);
    return get(
        url,
        checked.stream()
            .filter(row ->
                row.key().station().equals(key.station()) && !"M".equals(row.cells().get("RELH")))
            .toList(),
        body ->
            objects(new JsonObject(body).getJsonArray("columns"))
                .filter(column -> column.getString("variable").equals("relative_humidity"))
                .flatMap(column -> values(key.station(), column.getJsonArray("values"))));
  }

  private Read get(String path, List<Row> expected, Function<String, Stream<String>> parse)
      throws Exception {
    HttpResponse<String> response =
        HTTP.send(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.port() + path)).build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as("%s: %s", path, response.body()).isIn(200, 404, 503);
    return response.statusCode() == 503
        ? new Read(path, List.of(), List.of(), response.body())
        : read(
            path,
            response.statusCode() == 404 ? Stream.empty() : parse.apply(response.body()),
            expected);
  }

  /** By station, and within a station in the order given, which is that of time. */
  private static Read read(String name, Stream<String> actual, List<Row> expected) {
    Comparator<String> byStation =
        Comparator.comparing(value -> value.substring(0, value.indexOf(' ')));
    return new Read(
        name,
        actual.sorted(byStation).toList(),
        expected.stream()
            .filter(row -> row.cells().containsKey("RELH"))
            .map(row -> value(row.key().station(), row.cells().get("RELH")))
            .sorted(byStation)
            .toList(),
        "");
  }

  private static Stream<JsonObject> objects(JsonArray array) {
    return array.stream().map(JsonObject.class::cast);
  }

  private static Stream<String> values(String station, JsonArray numbers) {
    return numbers.stream()
        .filter(Objects::nonNull)
        .map(number -> value(station, number.toString()));
  }

  private static String value(String station, String number) {
    return station + " " + Double.parseDouble(number);
  }

  private static String time(long micros, String pattern) {
    return DateTimeFormatter.ofPattern(pattern)
        .withZone(ZoneOffset.UTC)
        .format(Instant.ofEpochMilli(micros / 1_000));
  }
}
