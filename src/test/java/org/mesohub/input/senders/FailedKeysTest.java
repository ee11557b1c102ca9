package org.mesohub.input.senders;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.observation.StationKey;

class FailedKeysTest {
  @Test
  void wrong_keys_block_their_address_for_a_minute_except_for_its_known_stations() {
    var known = new StationKey("home", "KNOWN");
    var other = new StationKey("home", "OTHER");
    var keys = new FailedKeys();
    assertThat(keys.admits("::1", known, 0)).isTrue();
    for (int i = 0; i < FailedKeys.FAILURES_MAX; i++) {
      assertThat(keys.admits("::1", null, i)).isTrue();
    }

    assertThat(keys.admits("::2", null, 100)).isFalse();
    assertThat(keys.admits("::1", other, 100)).isFalse();
    assertThat(keys.admits("::1", known, 100)).isTrue();
    assertThat(keys.admits("127.0.0.1", null, 100)).isTrue();
    assertThat(keys.admits("::1", other, FailedKeys.WINDOW_NANOS)).isTrue();
  }
}
