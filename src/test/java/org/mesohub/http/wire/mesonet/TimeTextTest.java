package org.mesohub.http.wire.mesonet;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.StationKey;

class TimeTextTest {
  @Test
  void aPatternGivesTheTextOfAFormatter() {
    var zone = ZoneId.of("America/Denver");
    TimeText text = TimeText.of("%Y%m%d%H%M%S ü %F %T %b %a 5%%", true);
    var plain =
        DateTimeFormatter.ofPattern(
            "uuuuMMddHHmmss ü uuuu-MM-dd HH:mm:ss MMM EEE 5%", Locale.ENGLISH);

    new Random(1)
        .longs(2_000, -5_000_000_000L, 7_000_000_000L)
        .forEach(second ->
            assertThat(text.text(second * 1_000_000, zone))
                .isEqualTo(plain.format(Instant.ofEpochSecond(second).atZone(zone))));
  }

  @Test
  void theQuotesOfAPatternAreEscaped() {
    var out = new ByteBuilder(16);
    TimeText.of("%H\"%M\\", false).append(out, 60_000_000, Site.of(new StationKey("1", "A")));

    assertThat(out).hasToString("\"00\\\"01\\\\\"");
  }
}
