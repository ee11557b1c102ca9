package org.mesohub.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.NodeApi;
import org.mesohub.http.HttpInterface.Endpoint;

/** {@code openapi.json} against the router and the descriptors. */
class DescriptionTest {
  /** For the pages of this node only, and no interface. */
  private static final String PAGES = "/pages/";

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    vertx.close();
  }

  @Test
  void everyPathIsDescribedAndNoOther() throws Exception {
    var node =
        (NodeApi)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NodeApi.class},
                (self, method, args) -> method.getReturnType() == NodeApi.class ? self : null);
    Router router =
        HttpRoutes.router(
            vertx,
            new Readiness(vertx, Future::succeededFuture),
            null,
            new Web(node, (token, right) -> "", () -> 0));
    List<Route> served =
        router.getRoutes().stream()
            .filter(route -> route.getPath() != null && !route.getPath().startsWith(PAGES))
            .filter(route -> !route.getPath().startsWith("/help"))
            .toList();
    Set<String> exact =
        served.stream()
            .filter(Route::isExactPath)
            .map(route -> route.getPath().replaceAll(":(\\w+)", "{$1}"))
            .collect(Collectors.toSet());
    List<String> open =
        served.stream()
            .filter(route -> !route.isExactPath())
            .map(route -> route.getPath().replace("*", ""))
            .toList();

    byte[] text = getClass().getResourceAsStream("openapi.json").readAllBytes();
    Set<String> described = new TreeSet<>();
    new JsonObject(Buffer.buffer(text))
        .getJsonObject("paths")
        .forEach(path -> {
          if (((JsonObject) path.getValue()).containsKey("get")) {
            described.add(path.getKey());
          }
        });

    assertThat(described).containsAll(exact);
    assertThat(open)
        .contains("/erddap/")
        .allSatisfy(
            begin -> assertThat(described).anySatisfy(path -> assertThat(path).startsWith(begin)));
    described.removeAll(exact);
    described.remove("/health"); // InfluxTranscoder serves it ahead of the router
    assertThat(described)
        .allSatisfy(
            path -> assertThat(open).anySatisfy(begin -> assertThat(path).startsWith(begin)));
  }

  @Test
  void everyEndpointIsDescribedWithTheResponsesOfAnExchange() throws Exception {
    byte[] text = getClass().getResourceAsStream("openapi.json").readAllBytes();
    JsonObject paths = new JsonObject(Buffer.buffer(text)).getJsonObject("paths");
    List<Endpoint<?>> endpoints =
        HttpRoutes.INTERFACES.stream()
            .<Endpoint<?>>flatMap(descriptor -> descriptor.endpoints().stream())
            .filter(one -> one.kind() == Endpoint.Kind.DATA && !one.path().startsWith(PAGES))
            .toList();
    assertThat(endpoints).hasSizeGreaterThan(15);
    for (Endpoint<?> endpoint : endpoints) {
      String pattern = endpoint.path().replaceAll(":(\\w+)", "{$1}");
      assertThat(paths.fieldNames())
          .filteredOn(path -> pattern.endsWith("*") ? endpoint.covers(path) : path.equals(pattern))
          .as(pattern)
          .isNotEmpty()
          .allSatisfy(path ->
              assertThat(
                      paths
                          .getJsonObject(path)
                          .getJsonObject("get")
                          .getJsonObject("responses")
                          .fieldNames())
                  .as(path)
                  .contains("200", "400", "401", "429", "503")
                  .matches(
                      codes ->
                          codes.contains("304")
                              != path.matches("/events|/overview.*|/check.*|/workbook.*"),
                      "304 unless the response is an endless stream or follows the clock"));
    }
  }
}
