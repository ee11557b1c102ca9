package org.mesohub.http.wire.mesonet;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.TimeRange;

class TimeTextTest {
  @Test
  void localTimesAreThoseOfTheStandardFormatter() {
    var standard = DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxx", Locale.ROOT);
    var random = new Random(0);
    for (String zone : new TreeSet<>(ZoneId.getAvailableZoneIds())) {
      for (int i = 0; i < 5; i++) {
        long micros = random.nextLong(TimeRange.TIME_MIN_MICROS, TimeRange.TIME_END_MICROS);
        Instant time = Instant.ofEpochSecond(Math.floorDiv(micros, 1_000_000));

        assertThat(TimeText.of("", true).text(micros, ZoneId.of(zone)))
            .isEqualTo(standard.format(time.atZone(ZoneId.of(zone))));
      }
    }
  }
}
