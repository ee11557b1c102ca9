package org.mesohub.input.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.mesohub.api.ApiException;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.format.Answers;
import org.mesohub.format.profile.Profiles;
import org.mesohub.observation.ObservationBatch;

/** A node whose puts the test completes. */
abstract class WithFakeNode {
  record Put(List<Long> times, Promise<PutOutcome> outcome) {}

  final Vertx vertx = Vertx.vertx();
  final Context context = vertx.getOrCreateContext();
  final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  final AtomicLong clock = new AtomicLong(1_714_564_800_000_000L);
  final Map<String, byte[]> stored = new ConcurrentHashMap<>();
  final BlockingQueue<Put> puts = new LinkedBlockingQueue<>();
  final BlockingQueue<Integer> acknowledged = new LinkedBlockingQueue<>();
  volatile Supplier<Future<Void>> beforeStoring = Future::succeededFuture;

  @AfterEach
  void close() {
    vertx.close().await();
  }

  <T> T onContext(Supplier<T> action) {
    return CompletableFuture.supplyAsync(action, task -> context.runOnContext(any -> task.run()))
        .join();
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private PutSession session() {
    var put = new Put(new ArrayList<>(), Promise.promise());
    return fake(
        PutSession.class,
        (proxy, method, arguments) -> {
          if (method.getName().equals("finish")) {
            puts.add(put);
            return put.outcome().future();
          }
          if (method.getName().equals("batch")) {
            put.times().add(((ObservationBatch) arguments[0]).timeMicros()[0]);
          }
          return Future.succeededFuture();
        });
  }

  /** Those of a leader. */
  MqttSubscriber.Services services() {
    NodeApi api =
        fake(
            NodeApi.class,
            (proxy, method, any) -> method.getName().equals("put") ? session() : proxy);
    var store =
        new SessionStore() {
          @Override
          public Future<List<String>> names(String prefix) {
            return Future.succeededFuture(
                stored.keySet().stream().filter(name -> name.startsWith(prefix)).toList());
          }

          @Override
          public Future<byte[]> read(String name) {
            return Future.succeededFuture(stored.getOrDefault(name, new byte[0]));
          }

          @Override
          public Future<Void> write(String name, byte[] value) {
            return beforeStoring.get().onSuccess(allowed -> stored.put(name, value));
          }
        };
    return new MqttSubscriber.Services(
        vertx,
        "c",
        api,
        store,
        Profiles.SHIPPED,
        Answers.NONE,
        () -> true,
        registry,
        clock::get,
        clock::get);
  }

  static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
    T next = queue.poll(2, TimeUnit.MINUTES);
    assertThat(next).isNotNull();
    return next;
  }

  /** Completes the next put, or fails it for a reason; returns the times of its rows. */
  List<Long> complete(Reason failure) throws InterruptedException {
    Put put = next(puts);
    assertThat(acknowledged).isEmpty();
    onContext(() ->
        failure == null
            ? put.outcome()
                .tryComplete(new PutOutcome(1, 0, 0, 0, 0, 1, "", "", false, 1, 1, List.of()))
            : put.outcome().tryFail(new ApiException(failure, "it is " + failure)));
    return put.times();
  }
}
