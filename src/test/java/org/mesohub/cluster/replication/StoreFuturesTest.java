package org.mesohub.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.mesohub.storage.store.StoreException;

class StoreFuturesTest {
  @Test
  void an_interrupt_ends_the_wait() {
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> StoreFutures.sleep(Long.MAX_VALUE)).isInstanceOf(StoreException.class);
    assertThat(Thread.interrupted()).isTrue();
  }
}
