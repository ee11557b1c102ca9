package org.mesohub.node.widest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.mesohub.node.widest.WideStore.COLUMNS;
import static org.mesohub.node.widest.WideStore.join;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import io.vertx.ext.web.Route;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.NodeApi;
import org.mesohub.http.HttpRoutes;
import org.mesohub.http.OpenApi;
import org.mesohub.http.Readiness;
import org.mesohub.http.Web;
import org.mesohub.http.wire.erddap.FileType;

/**
 * Makes the widest and deepest requests of the routes in the router and in the OpenAPI document.
 */
final class HttpProbes {
  /** Leaves room in the longest URL for the path and the ordinary query. */
  private static final int VALUE_CHARS = 15_000;

  /** The port serves them ahead of the router. */
  private static final List<String> CONSOLE_ROUTES =
      List.of("POST /data/report/KEY", "GET /data/report/KEY");

  /**
   * A pattern of routes, and the query with which they read most. Other routes need no query. All
   * lines that match a route apply.
   */
  private static final String ORDINARY_QUERIES =
      """
      .*/area                                  coords=POLYGON((6%2045,8%2045,8%2047,6%2047,6%2045))&datetime=START/END
      .*/position                              coords=POINT(7%2046.1)&datetime=START/END
      .*/radius                                coords=POINT(7%2046)&within=500&datetime=START/END
      .*/locations/.*                          datetime=START/END
      .*/erddap/search/.*                      searchFor=wide
      .*/tabledap/.*
      .*/tabledap/.*                           &time%3E=now-1hour&orderBy(%22time%22)
      .*/events                                &.since=0
      .*/(stats).*                             var=air_temperature&every=hour
      .*/indices.*                             index=TX,TN,RR&every=day
      .*/(plot.png|pages/series)               station=wide/W
      GET./report.*                            station=wide/W&month=MONTH
      .*/(workbook.xlsx|check.*)               network=wide
      .*/pages/(reports|statistics)            network=wide&var=air_temperature
      .*/pages/field                           variable=air_temperature
      .*/v2/stations/(latest|nearesttime)      network=wide
      .*/v2/stations/climatology               network=wide&startclim=01010000&endclim=12312359
      .*/v2/stations/statistics                network=wide&recent=4&vars=air_temp
      .*/v2/(qcsegments|stations/(latency|precip.*|qcsegments|timeseries))  network=wide&recent=5000
      .*/observations.*                        network=put
      .*/data/report/.*                        dateutc=now&tempf=50
      .*/write                                 db=put&bucket=put
      """;

  /** Values of the path parameters that have no list of values. */
  private static final Map<String, String> PATH_VALUES =
      Map.of(
          "collectionId", "insitu-observations",
          "locationId", "wide:W",
          "dataset", "observations",
          "type", "csv",
          "attribute", "standard_name",
          "category", "air_temperature");

  private static final Map<String, String> VALUES =
      Map.of(
          "columns",
          list(",", i -> "x" + i),
          "numbers",
          list(",", i -> Integer.toString(i + 1)),
          "nested",
          "(".repeat(VALUE_CHARS / 2) + ")".repeat(VALUE_CHARS / 2),
          "large",
          "999999999");

  private static final Map<String, String> BODIES =
      Map.of(
          "headings without units", WideStore.table("P", join(COLUMNS, ",", i -> "c" + i), 1),
          "wide table", WideStore.table("P", join(COLUMNS, ",", i -> "x" + i + "[m]"), 100),
          "too wide table", WideStore.table("P", join(400_000, ",", i -> "c" + i), 1),
          "one word", "x".repeat(4 << 20),
          "deep JSON", "{\"a\":[".repeat(500_000),
          "wide JSON", "[{" + join(300_000, ",", i -> "\"c" + i + "\":1") + "}]",
          "long JSON", "[" + "{},".repeat(1_000_000) + "{}]",
          "many fields", "m,station=P " + join(300_000, ",", i -> "c" + i + "=1"),
          "many tags", "m," + join(300_000, ",", i -> "c" + i + "=1") + " v=1",
          "wide form", join(6_000, "&", i -> "c" + i + "=1"));

  /** The largest tables that {@code POST /pages/workbook} takes. */
  private static final Map<String, Supplier<String>> DRAWN_TABLES =
      Map.of(
          "widest table",
          () -> drawn(2_000, 64, "1"),
          "longest texts",
          () -> drawn(500, 1, '"' + "x".repeat(32_000) + '"'));

  private static String drawn(int columns, int rows, String cell) {
    String row = "[" + join(columns, ",", i -> cell) + "]";
    return "{\"headings\":[%s],\"rows\":[%s]}"
        .formatted(join(columns, ",", i -> "\"c\""), join(rows, ",", i -> row));
  }

  private record Parameter(String name, String place, List<String> choices) {}

  private final JsonObject document = new JsonObject(OpenApi.text());

  /** By method and path. */
  private final Map<String, List<Parameter>> routes = new TreeMap<>();

  HttpProbes(String consoleKey) {
    for (var path : document.getJsonObject("paths")) {
      for (var method : (JsonObject) path.getValue()) {
        routes.put(
            method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(),
            parameters((JsonObject) method.getValue()));
      }
    }
    // MessageProbes has each of its paths.
    routes.remove("POST /{service}/{method}");
    // A route without a description is given every parameter of the routes that pages link to.
    List<Parameter> any =
        routes.entrySet().stream()
            .filter(route -> route.getKey().matches("GET /(plot|overview).*"))
            .flatMap(route -> route.getValue().stream())
            .filter(parameter -> parameter.place.equals("query"))
            .distinct()
            .toList();
    Stream.concat(ofRouter().stream(), CONSOLE_ROUTES.stream())
        .forEach(route -> routes.putIfAbsent(route.replace("KEY", consoleKey), any));
  }

  private static List<String> ofRouter() {
    var node =
        (NodeApi)
            Proxy.newProxyInstance(
                NodeApi.class.getClassLoader(),
                new Class<?>[] {NodeApi.class},
                (self, method, args) -> method.getReturnType() == NodeApi.class ? self : null);
    Vertx vertx = Vertx.vertx();
    try {
      var web = new Web(node, (token, right) -> "", () -> 0);
      return HttpRoutes.router(vertx, new Readiness(vertx, Future::succeededFuture), null, web)
          .getRoutes()
          .stream()
          .filter(route -> route.getPath() != null)
          .map(HttpProbes::name)
          .toList();
    } finally {
      vertx.close();
    }
  }

  private static String name(Route route) {
    String path = route.getPath().replaceAll(":(\\w+)", "{$1}").replace("*", "");
    boolean posts = route.methods() != null && route.methods().contains(HttpMethod.POST);
    return (posts ? "POST " : "GET ") + path + (route.isExactPath() ? "" : "{rest}");
  }

  private List<Parameter> parameters(JsonObject operation) {
    var parameters = new ArrayList<Parameter>();
    for (Object item : operation.getJsonArray("parameters", new JsonArray())) {
      var one = (JsonObject) item;
      if (one.containsKey("$ref")) {
        one =
            (JsonObject) JsonPointer.fromURI(URI.create(one.getString("$ref"))).queryJson(document);
      }
      List<?> choices =
          operation.getString("operationId").equals("table") && one.getString("name").equals("type")
              ? List.of(FileType.values())
              : one.getJsonObject("schema").getJsonArray("enum", new JsonArray()).getList();
      parameters.add(
          new Parameter(
              one.getString("name"),
              one.getString("in"),
              choices.stream().map(String::valueOf).toList()));
    }
    return parameters;
  }

  /** The probes of each route. */
  Map<String, List<Probe>> all() {
    var all = new LinkedHashMap<String, List<Probe>>();
    routes.forEach((route, parameters) -> all.put(route, probes(route, parameters)));
    return all;
  }

  private static List<Probe> probes(String route, List<Parameter> parameters) {
    var probes = new ArrayList<Probe>();
    List<String> queries = ordinaryQueries(route);
    String path = filled(route, parameters);
    String first = path + "?" + queries.get(0);
    boolean takesBody = route.startsWith("P");
    boolean isComplete = !path.contains("{") && !takesBody;
    for (String query : queries) {
      probes.add(probe("ordinary " + query, path + "?" + query, "", isComplete));
    }
    for (Parameter parameter : parameters) {
      if (parameter.place.equals("path")) {
        for (String choice : parameter.choices) {
          String chosen = filled(route.replace("{" + parameter.name + "}", choice), parameters);
          probes.add(probe(choice, chosen + "?" + queries.get(0), "", false));
        }
      }
    }
    VALUES.forEach((kind, value) -> {
      probes.add(probe(kind + " as the query", path + "?" + value, "", false));
      if (route.contains("{")) {
        probes.add(probe(kind + " in the path", route.replaceFirst("\\{\\w+}", value), "", false));
      }
      for (Parameter parameter : parameters) {
        String label = kind + " in " + parameter.name;
        if (parameter.place.equals("query")) {
          probes.add(probe(label, with(first, parameter.name, value), "", false));
        } else if (parameter.place.equals("header")) {
          probes.add(probe(label, first, parameter.name + ": " + value + "\r\n", false));
        }
      }
    });
    probes.add(probe("conditions", first + "&" + list("&", i -> "x" + i + "=1"), "", false));
    if (takesBody) {
      BODIES.forEach((kind, body) ->
          probes.add(new Probe(kind, first, "", () -> body.getBytes(UTF_8), false)));
    }
    if (route.equals("POST /pages/workbook")) {
      DRAWN_TABLES.forEach((kind, body) ->
          probes.add(new Probe(kind, first, "", () -> body.get().getBytes(UTF_8), false)));
    }
    return probes;
  }

  private static Probe probe(String label, String head, String headers, boolean isOrdinary) {
    byte[] body =
        head.startsWith("P") ? WideStore.table("P", "x0[m]", 1).getBytes(UTF_8) : new byte[0];
    return new Probe(label, head.replaceAll("[{}]", ""), headers, () -> body, isOrdinary);
  }

  private static List<String> ordinaryQueries(String route) {
    List<String> queries =
        ORDINARY_QUERIES
            .replace("START", WideStore.START.toString())
            .replace("END", WideStore.END.toString())
            .replace("MONTH", WideStore.END.toString().substring(0, 7))
            .lines()
            .map(line -> (line + " ").split(" +", -1))
            .filter(line -> route.matches(line[0]))
            .map(line -> line[1])
            .toList();
    return queries.isEmpty() ? List.of("") : queries;
  }

  private static String filled(String route, List<Parameter> parameters) {
    String path = route;
    for (Parameter parameter : parameters) {
      String value =
          parameter.choices.contains("csv")
              ? "csv"
              : parameter.choices.stream().findFirst().orElse(PATH_VALUES.get(parameter.name));
      String mark = "{" + parameter.name + "}";
      path = path.replace(mark, Objects.requireNonNullElse(value, mark));
    }
    return path;
  }

  /** A URL in which a parameter has only this value. */
  private static String with(String url, String name, String value) {
    return url.replaceAll("(?<=[?&])" + name + "=[^&]*", "") + "&" + name + "=" + value;
  }

  /** As many items as fit into a URL. */
  private static String list(String separator, IntFunction<String> item) {
    String text = join(VALUE_CHARS, separator, item);
    return text.substring(0, text.lastIndexOf(separator, VALUE_CHARS));
  }
}
