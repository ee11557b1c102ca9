package org.mesohub.query.question;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.SplitRead;
import org.mesohub.api.StationEdits;
import org.mesohub.api.StatisticsTask;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Workspace;

class MergedStatisticsTest {
  private static final Duration TIMEOUT = Duration.ofHours(1);
  private static final Vertx VERTX = Vertx.vertx();

  /** The batch that the local read was last asked for. */
  private Promise<Boolean> batch = Promise.promise();

  @AfterAll
  static void stop() {
    VERTX.close().await();
  }

  private static <T> T stub(Class<T> type, Function<String, @Nullable Object> byMethod) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> byMethod.apply(method.getName())));
  }

  /** Statistics whose peers never finish. */
  private MergedStatistics begun(@Nullable Selection local) {
    AnswerStream rows =
        stub(
            AnswerStream.class,
            method -> {
              if (method.equals("peers")) {
                return List.of();
              }
              if (!method.equals("next")) {
                return new AnswerHeader(1, List.of());
              }
              batch = Promise.promise();
              return batch.future();
            });
    PreparedRead read = PreparedRead.unnamed(() -> Future.succeededFuture(rows));
    SplitRead split =
        stub(
            SplitRead.class,
            method ->
                switch (method) {
                  case "local" -> local;
                  case "timeout" -> TIMEOUT;
                  case "peerNetworks" -> Set.of("other");
                  default -> Promise.promise().future();
                });
    var options = new StatisticsOptions();
    options.variables = List.of("air_temperature");
    options.zone = "UTC";
    var request = new StatisticsRequest(options, 0, false);
    String hash = StatisticsHashes.ofRequest(request, request.query());
    var node = new AtomicReference<NodeApi>();
    node.set(
        stub(
            NodeApi.class,
            method ->
                switch (method) {
                  case "snapshot" -> Future.succeededFuture(node.get());
                  case "asksPeers" -> Future.succeededFuture(false);
                  case "edits" ->
                      stub(
                          StationEdits.class,
                          call ->
                              Future.succeededFuture(
                                  call.equals("variablesOf") ? List.of() : new TreeMap<>()));
                  default -> Future.succeededFuture(read);
                }));
    var statistics =
        new MergedStatistics(
            VERTX,
            ReadContext.of(node.get(), Notices.acceptingFailures()),
            split,
            new StatisticsTask(options, 0, false, hash, Map.of()),
            () -> stub(Workspace.class, method -> 1L << 20));
    Future<Void> begun = statistics.begin();
    assertThat(begun.isComplete()).as("%s", begun).isFalse();
    return statistics;
  }

  @Test
  void aLocalReadIsStalledOneTimeoutAfterItsLastBatch() {
    MergedStatistics statistics = begun(Selection.ALL);
    assertThat(statistics.isStalled(System.nanoTime())).isFalse();
    long late = System.nanoTime() + TIMEOUT.toNanos() + 1;
    assertThat(statistics.isStalled(late)).isTrue();

    while (System.nanoTime() + TIMEOUT.toNanos() < late) {
      Thread.onSpinWait();
    }
    batch.complete(true);

    assertThat(statistics.isStalled(late)).isFalse();
  }

  @Test
  void waitingForPeersIsNoStall() {
    assertThat(begun(null).isStalled(System.nanoTime() + 2 * TIMEOUT.toNanos())).isFalse();
  }
}
