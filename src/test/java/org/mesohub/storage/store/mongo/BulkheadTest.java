package org.mesohub.storage.store.mongo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.storage.store.ChunkStoreContract.await;
import static org.mesohub.storage.store.ChunkStoreContract.failure;

import com.mongodb.MongoTimeoutException;
import com.mongodb.ServerAddress;
import com.mongodb.connection.ClusterConnectionMode;
import com.mongodb.connection.ClusterDescription;
import com.mongodb.connection.ClusterId;
import com.mongodb.connection.ClusterType;
import com.mongodb.connection.ServerConnectionState;
import com.mongodb.connection.ServerDescription;
import com.mongodb.event.ClusterDescriptionChangedEvent;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.VertxTimers;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;
import org.mesohub.storage.store.connection.TopologyMonitor;
import org.mesohub.support.concurrent.Startup;

class BulkheadTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void stop() throws Exception {
    await(vertx.close());
  }

  @Test
  void runsSoManyAtOnceQueuesSomeAndRefusesTheRest() throws Exception {
    Bulkhead gate =
        new Bulkhead(
            vertx,
            new MongoOptions("mongodb://x", "d", 60_000, 2, 3),
            new TopologyMonitor(false),
            null);
    List<Promise<Integer>> begun = new ArrayList<>();
    List<Future<Integer>> results = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      results.add(
          gate.run(
              "it",
              () -> {
                Promise<Integer> promise = Promise.promise();
                begun.add(promise);
                return promise.future();
              }));
    }
    assertThat(begun).hasSize(2);
    StoreException busy = failure(results.get(5));
    assertThat(busy.reason()).isEqualTo(Reason.UNAVAILABLE);
    assertThat(busy).hasMessageContaining("busy");
    for (int i = 0; i < 5; i++) {
      begun.get(i).complete(i);
      assertThat(await(results.get(i))).isEqualTo(i);
    }
    Future<String> later = gate.run("it", () -> Future.succeededFuture("free again"));
    assertThat(await(later)).isEqualTo("free again");
  }

  @Test
  void anOperationWithoutAnswerFailsAndKeepsItsPlaceUntilTheDriverGivesUp() throws Exception {
    var timers = new VertxTimers(vertx);
    Bulkhead gate =
        new Bulkhead(
            timers,
            new MongoOptions("mongodb://x", "d", 60_000, 1, 1),
            new TopologyMonitor(false),
            null);
    Promise<String> hanging = Promise.promise();
    Future<String> first = gate.run("a read", hanging::future);
    Future<String> second = gate.run("a write", () -> Future.succeededFuture("ran"));
    timers.fire(Duration.ofMinutes(1));
    assertThat(failure(first)).hasMessageContaining("a read timed out after 60000 ms");
    assertThat(failure(second)).hasMessageContaining("a write timed out after 60000 ms");
    hanging.fail("gave up");
    assertThat(await(gate.run("it", () -> Future.succeededFuture("ok")))).isEqualTo("ok");
  }

  @Test
  void deadlinesAreSuspendedUntilTheStartEnds() throws Exception {
    var timers = new VertxTimers(vertx);
    var startup = new Startup(vertx, Startup.REPORT_PERIOD);
    Bulkhead gate = starting(timers, startup, new TopologyMonitor(false));
    Promise<String> slow = Promise.promise();
    Future<String> first = gate.run("a read", slow::future);
    Future<String> second = gate.run("a write", Promise.<String>promise()::future);
    timers.fire(Duration.ofMinutes(1));
    timers.fire(Duration.ofMinutes(1));
    slow.complete("late");
    assertThat(await(first)).isEqualTo("late");
    assertThat(second.isComplete()).isFalse();

    startup.end();
    timers.fire(Duration.ofMinutes(1));
    assertThat(failure(second)).hasMessageContaining("a write timed out after 60000 ms");
  }

  @Test
  void aStartWaitsForASlowConnectionButNotForAFailedOne() throws Exception {
    var monitor = new TopologyMonitor(false);
    Bulkhead gate = starting(vertx, new Startup(vertx, Startup.REPORT_PERIOD), monitor);
    Future<Integer> timeout = Future.failedFuture(new MongoTimeoutException("no server"));
    var attempts = new AtomicInteger();
    Supplier<Future<Integer>> slow =
        () -> attempts.incrementAndGet() < 3 ? timeout : Future.succeededFuture(attempts.get());
    assertThat(await(gate.run("a read", slow))).isEqualTo(3);
    assertThat(failure(gate.run("a read", () -> Future.failedFuture("corrupt"))))
        .hasMessageContaining("corrupt");

    var refused =
        ServerDescription.builder()
            .address(new ServerAddress())
            .state(ServerConnectionState.CONNECTING)
            .exception(new ConnectException("refused"))
            .build();
    var down =
        new ClusterDescription(ClusterConnectionMode.SINGLE, ClusterType.UNKNOWN, List.of(refused));
    monitor.clusterDescriptionChanged(
        new ClusterDescriptionChangedEvent(new ClusterId(), down, down));
    assertThat(failure(gate.run("a read", () -> timeout))).hasMessageContaining("refused");
  }

  private static Bulkhead starting(Vertx vertx, Startup startup, TopologyMonitor monitor) {
    return new Bulkhead(
        vertx, new MongoOptions("mongodb://x", "d", 60_000, 1, 1), monitor, startup);
  }

  @Test
  void failuresAndThrownErrorsComeOutAsStoreExceptions() {
    Bulkhead gate =
        new Bulkhead(vertx, MongoOptions.of("mongodb://x"), new TopologyMonitor(false), null);
    StoreException thrown =
        failure(
            gate.run(
                "a read",
                () -> {
                  throw new IllegalStateException("boom");
                }));
    assertThat(thrown).hasMessageContaining("a read failed: boom");
    StoreException full =
        failure(gate.run("a write", () -> Future.failedFuture("No space left on device")));
    assertThat(full.reason()).isEqualTo(Reason.FULL);
  }

  @Test
  void answersOnTheContextOfTheCaller() throws Exception {
    Bulkhead gate =
        new Bulkhead(
            vertx,
            new MongoOptions("mongodb://x", "d", 60_000, 1, 1),
            new TopologyMonitor(false),
            null);
    Promise<String> elsewhere = Promise.promise();
    Context context = vertx.getOrCreateContext();
    Promise<Void> done = Promise.promise();
    AtomicReference<Context> seen = new AtomicReference<>();
    context.runOnContext(begin ->
        gate.run("it", elsewhere::future)
            .onComplete(ended -> {
              seen.set(Vertx.currentContext());
              done.complete();
            }));
    vertx.setTimer(5, fired -> elsewhere.complete("x"));
    await(done.future());
    assertThat(seen.get()).isSameAs(context);
  }
}
