package org.mesohub.storage.store.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.storage.store.ChunkStoreContract.await;
import static org.mesohub.storage.store.ChunkStoreContract.failure;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.store.StoreException;
import org.mesohub.storage.store.StoreException.Reason;

class StartupRetryTest {
  private final Vertx vertx = Vertx.vertx();
  private final AtomicInteger attempts = new AtomicInteger();

  @AfterEach
  void close() throws Exception {
    await(vertx.close());
  }

  private Future<Void> run(Duration timeout, Reason reason, int failures) {
    return StartupRetry.run(
        vertx,
        timeout,
        () ->
            attempts.incrementAndGet() > failures
                ? Future.succeededFuture()
                : Future.failedFuture(new StoreException(reason, "attempt " + attempts, null)));
  }

  @Test
  void retriesUntilTheServerIsAvailable() throws Exception {
    await(run(Duration.ofHours(1), Reason.UNAVAILABLE, 2));
    assertThat(attempts).hasValue(3);
  }

  @Test
  void givesUpWithTheLastCause() {
    StoreException last = failure(run(Duration.ofMillis(100), Reason.UNAVAILABLE, 5));
    assertThat(last).hasMessage("attempt " + attempts);
  }

  @Test
  void doesNotRetryAPermanentFailure() {
    assertThat(failure(run(Duration.ofHours(1), Reason.FOREIGN, 1))).hasMessage("attempt 1");
  }
}
