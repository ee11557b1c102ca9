package org.mesohub.query.question;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.weather.check.Event;

class RecentFindingsTest {
  private final Vertx vertx = Vertx.vertx();
  private final String key = UUID.randomUUID().toString();
  private final Promise<List<Event>> first = Promise.promise();
  private final AtomicInteger laterChecks = new AtomicInteger();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private Future<List<Event>> begin() {
    return RecentFindings.shared(key, first::future, vertx.getOrCreateContext());
  }

  private Future<List<Event>> join() {
    return RecentFindings.shared(
        key,
        () -> {
          laterChecks.incrementAndGet();
          return Future.succeededFuture(List.of());
        },
        vertx.getOrCreateContext());
  }

  @Test
  void equal_requests_share_one_check() {
    begin();
    Future<List<Event>> joined = join();
    first.complete(List.of());

    assertThat(joined.await()).isEmpty();
    assertThat(join().await()).isEmpty();
    assertThat(laterChecks).hasValue(0);
  }

  @Test
  void a_check_that_ends_with_its_first_client_fails_no_other() {
    Future<List<Event>> begun = begin();
    Future<List<Event>> joined = join();
    first.fail("the client has gone");

    assertThat(begun.cause()).hasMessage("the client has gone");
    assertThat(joined.await()).isEmpty();
    assertThat(laterChecks).hasValue(1);
    assertThat(join().await()).as("the failure is not kept").isEmpty();
    assertThat(laterChecks).hasValue(2);
  }
}
