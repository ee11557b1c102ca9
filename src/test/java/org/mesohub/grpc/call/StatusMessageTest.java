package org.mesohub.grpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class StatusMessageTest {
  @Test
  void aTextIsWholeIfItFitsAndElseCutBetweenCharacters() {
    String text = " +02:00 is 100 %\n°F 温度 🌡 end ";
    int whole = StatusMessage.encode(text, Integer.MAX_VALUE).length();
    for (int limit = 9; limit <= whole; limit++) {
      String encoded = StatusMessage.encode(text, limit);
      assertThat(encoded).matches("[!-~][ -~]*[!-~]").hasSizeLessThanOrEqualTo(limit);
      String decoded = URLDecoder.decode(encoded, StandardCharsets.UTF_8);
      if (limit == whole) {
        assertThat(decoded).isEqualTo(text);
      } else {
        assertThat(decoded).endsWith("…");
        assertThat(text).startsWith(decoded.substring(0, decoded.length() - 1));
      }
    }
  }
}
