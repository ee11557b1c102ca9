package org.mesohub.storage.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.mesohub.observation.Day;

class FutureTimesTest {
  private static final long NOW = 20_000 * Day.MICROS;

  @Test
  void aRecoveryUnderAClockThatWasAheadLosesNoTimeAfterItsCorrection() {
    CatalogueState salvaged = CatalogueState.empty("lab").at(NOW - Day.MICROS).committedAs(1);
    CatalogueState recovered = Restorations.recover(salvaged, 2, NOW + 365 * Day.MICROS);
    assertThat(recovered.restorations().lossAt(NOW + 1)).isPresent();

    Restorations mended =
        new FutureTimes(NOW, (register, value) -> value).mend(recovered).restorations();

    assertThat(mended.lossAt(NOW + 1)).isEmpty();
    assertThat(mended.lossAt(NOW - 1)).isPresent();
    assertThat(mended.hasLost(2)).isTrue();
  }
}
