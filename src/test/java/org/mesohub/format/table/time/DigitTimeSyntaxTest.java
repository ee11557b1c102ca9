package org.mesohub.format.table.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DigitTimeSyntaxTest {
  @Test
  void agreesWithTheFullSyntax() {
    var random = new Random(1);
    for (var example :
        new TreeMap<>(
                Map.of(
                    "yyyyMMddHHmm", "202002282300",
                    "yyyyMM d", "202002 9",
                    "yyyyMMdd H", "20200229 24",
                    "M/d/yyyy H:mm:ss", "1/31/1988 4:00:00",
                    "yyyy/MM/dd HHmm' UTC'", "2021/01/01 0100 UTC"))
            .entrySet()) {
      TimeSyntax full = new PatternTimeSyntax(example.getKey(), 2030);
      TimeSyntax fast = DigitTimeSyntax.of(example.getKey(), full);
      assertThat(fast).isNotSameAs(full);
      assertThat(read(fast, example.getValue())).as(example.getKey()).isNotEmpty();
      for (int i = 0; i < 500; i++) {
        var text = new StringBuilder(example.getValue());
        int at = random.nextInt(text.length());
        text.replace(at, at + random.nextInt(2), Integer.toString(random.nextInt(10)));
        assertThat(read(fast, text.toString()))
            .as("%s", text)
            .isEqualTo(read(full, text.toString()));
      }
    }
  }

  private static String read(TimeSyntax syntax, String text) {
    var time = new ClockTime();
    byte[] b = text.getBytes(StandardCharsets.UTF_8);
    return syntax.parse(b, 0, b.length, time) ? time.shownMicros + " " + time.offsetSeconds : "";
  }
}
