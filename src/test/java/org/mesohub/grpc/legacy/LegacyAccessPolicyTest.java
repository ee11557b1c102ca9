package org.mesohub.grpc.legacy;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.FederationApi;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.Selection;

class LegacyAccessPolicyTest {
  private static final Selection ALL =
      new Selection(TimeRange.ALL, List.of(), Set.of(), null, List.of());

  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(60, TimeUnit.SECONDS);
  }

  /** One whose other clusters answer, or do not, in this order. */
  private static LegacyAccessPolicy trust(List<Future<Void>> answers) {
    Queue<Future<Void>> left = new ArrayDeque<>(answers);
    return new LegacyAccessPolicy(
        (FederationApi)
            Proxy.newProxyInstance(
                FederationApi.class.getClassLoader(),
                new Class<?>[] {FederationApi.class},
                (proxy, method, arguments) -> {
                  assertThat(method.getName()).isEqualTo("foreignAnswered");
                  return left.remove();
                }));
  }

  @Test
  void the_same_question_of_another_user_is_passed_on_when_the_first_is_answered()
      throws Exception {
    Promise<Void> answered = Promise.promise();
    Future<Boolean> second = trust(List.of(answered.future())).mayForward(vertx, ALL);
    assertThat(second.isComplete()).isFalse();
    answered.complete();
    assertThat(second.await(60, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void after_a_wait_in_vain_nobody_waits_again() throws Exception {
    Future<Void> never = Promise.<Void>promise().future();
    LegacyAccessPolicy trust =
        trust(List.of(Future.failedFuture("not answered"), never, Future.succeededFuture()));
    assertThat(trust.mayForward(vertx, ALL).await(60, TimeUnit.SECONDS)).isFalse();
    Future<Boolean> next = trust.mayForward(vertx, ALL);
    assertThat(next.isComplete()).isTrue();
    assertThat(next.result()).isFalse();
    assertThat(trust.mayForward(vertx, ALL).result()).isTrue(); // nobody asks that
  }
}
