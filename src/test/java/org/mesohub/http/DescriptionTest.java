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

/** {@code openapi.json} against the paths that there are. */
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
        .forEach(
            path -> {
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
    assertThat(described)
        .allSatisfy(
            path -> assertThat(open).anySatisfy(begin -> assertThat(path).startsWith(begin)));
  }
}
