package org.mesohub.weather.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.FindingReason;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;

class FlagReasonTest {
  private static Edit flag(String... networks) {
    return new Finding(
            new StationKey("open", "A"),
            Column.decimal("air_temperature", 0, "Cel"),
            Check.OFFSET,
            0,
            1,
            2,
            17,
            Double.NaN,
            10,
            Stream.of(networks).map(one -> new StationKey(one, "S")).toList(),
            "7 Cel above",
            TimeRange.ALL)
        .flag(Change.Grade.BAD);
  }

  @Test
  void evidence_from_the_own_network_is_published() {
    assertThat(FindingReason.published(flag("open", "open")))
        .isEqualTo("check offset: 7 Cel above; neighbours open/S open/S");
  }

  @Test
  void evidence_from_another_network_is_not_stored() {
    Edit flag = flag("open", "open", "open", "open", "open", "secret");
    assertThat(flag.reason()).isEqualTo("check offset: compared with nearby stations");
    assertThat(FindingReason.isOfCheck(flag)).isTrue();
  }
}
