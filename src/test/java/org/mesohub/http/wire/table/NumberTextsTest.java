package org.mesohub.http.wire.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.format.DecimalText;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;

class NumberTextsTest {
  @Test
  void numbers_are_spelled_alike_the_first_time_and_later() {
    var texts = new NumberTexts();
    var random = new Random(3);
    var written = new byte[2 * CellText.BYTES_MAX];
    var expected = new byte[2 * CellText.BYTES_MAX];
    for (int i = 0; i < 400_000; i++) {
      long digits = random.nextLong() % Decimal.pow10(random.nextInt(i % 10 == 0 ? 19 : 5));
      int scale = random.nextInt(i % 10 == 0 ? CellState.SCALE_MAX + 1 : 4);
      int state = CellState.of(random.nextBoolean() && digits == 0, digits, scale);
      int end = texts.write(digits, state, written, 3);
      int expectedEnd = DecimalText.writeTrimmed(expected, 3, digits, state, 1);
      assertThat(new String(written, 3, end - 3, StandardCharsets.US_ASCII))
          .isEqualTo(new String(expected, 3, expectedEnd - 3, StandardCharsets.US_ASCII));
    }
  }
}
