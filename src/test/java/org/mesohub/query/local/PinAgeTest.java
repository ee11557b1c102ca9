package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.catalog.CatalogueState;

class PinAgeTest {
  @Test
  void overlappingReadersOfOneSnapshotDoNotAddUpTheirAges() {
    var now = new AtomicLong(100);
    var pins = new Pins(now::get);
    Pins.Pinned first = pins.pin(() -> CatalogueState.empty("c"));
    now.set(130);
    Pins.Pinned second = pins.pin(() -> CatalogueState.empty("c"));
    now.set(150);

    assertThat(pins.oldestAgeNanos()).isEqualTo(50);
    first.close();
    assertThat(pins.oldestAgeNanos()).isEqualTo(20);
    second.close();
    assertThat(pins.oldestAgeNanos()).isZero();
  }
}
