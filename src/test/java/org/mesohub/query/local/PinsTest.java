package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.mesohub.storage.catalog.CatalogueState;

class PinsTest {
  private final Pins pins = new Pins();
  private final CatalogueState state = CatalogueState.empty("here");

  @Test
  void a_state_stays_pinned_as_long_as_what_was_made_of_it() {
    Pins.Pin pin = pins.pin(() -> state).handTo(Pins.Pinned::pin);
    assertThat(pins.anyBefore(1)).isTrue();
    pin.close();
    assertThat(pins.anyBefore(1)).isFalse();
  }

  @Test
  void a_state_is_let_go_of_when_nothing_could_be_made_of_it_whatever_the_failure() {
    assertThatThrownBy(() ->
            pins.pin(() -> state)
                .handTo(pinned -> {
                  throw new OutOfMemoryError("in a test");
                }))
        .isInstanceOf(OutOfMemoryError.class);
    assertThat(pins.held()).isZero();
  }
}
