package org.mesohub.query.question;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.HeapWorkspace;

class CheckQueryTest {
  @Test
  void cancelledChecksEndWhileTheNodeIsSilentAndFreeTheirThreads() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      var calls = new Semaphore(0);
      NodeApi silent = silent(calls);
      var query = new CheckQuery(Query.of(Selection.ALL), ZoneOffset.UTC, false, 0);
      for (int i = 0; i < 20; i++) {
        var done = new CompletableFuture<Void>();
        Promise<CheckQuery.Result> result = Promise.promise();
        vertx.runOnContext(turn ->
            query
                .start(context(silent, Caller.ANYBODY), HeapWorkspace::new, done)
                .onComplete(result));
        assertThat(calls.tryAcquire(30, TimeUnit.SECONDS)).isTrue();

        done.complete(null);

        assertThatThrownBy(() -> result.future().await(30, TimeUnit.SECONDS))
            .isInstanceOf(ApiException.class)
            .hasMessageContaining("cancelled");
      }
    } finally {
      vertx.close().await();
    }
  }

  @Test
  void anonymousChecksLeaveThreadsForOtherCallers() throws Exception {
    Vertx vertx = Vertx.vertx();
    var done = new CompletableFuture<Void>();
    try {
      var calls = new Semaphore(0);
      var query = new CheckQuery(Query.of(Selection.ALL), ZoneOffset.UTC, false, 0);
      vertx.runOnContext(turn -> {
        for (int i = 0; i < 8; i++) {
          Caller guest = new Caller("guest" + i, Long.MAX_VALUE).within(NetworkScope.PUBLIC);
          query.start(context(silent(new Semaphore(0)), guest), HeapWorkspace::new, done);
        }
        query.start(context(silent(calls), Caller.ANYBODY), HeapWorkspace::new, done);
      });
      assertThat(calls.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
    } finally {
      done.complete(null);
      vertx.close().await();
    }
  }

  private static NodeApi silent(Semaphore calls) {
    return (NodeApi)
        Proxy.newProxyInstance(
            NodeApi.class.getClassLoader(),
            new Class<?>[] {NodeApi.class},
            (self, method, arguments) -> {
              if (method.getReturnType() == NodeApi.class) {
                return self;
              }
              calls.release();
              return Promise.promise().future();
            });
  }

  private static ReadContext context(NodeApi node, Caller caller) {
    return ReadContext.of(node, null, caller, Duration.ZERO, Notices.acceptingFailures());
  }
}
