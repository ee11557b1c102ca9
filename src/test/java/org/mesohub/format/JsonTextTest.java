package org.mesohub.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JsonTextTest {
  @Test
  void treesKeepDigitsNullsAndCharactersBeyondAscii() {
    assertThat(JsonText.of(Map.of("a", Arrays.asList(new BigDecimal("2.50"), 1e7, null, "🌧<\n"))))
        .isEqualTo("{\"a\":[2.50,1.0E7,null,\"🌧<\\n\"]}");
  }

  @Test
  void noNameOrValueMakesAGap() {
    assertThat(
            JsonText.template(json -> {
              json.writeStringField("\0", "\0");
              JsonText.gap(json, "b");
              JsonText.gap(json, "c");
            }))
        .containsExactly("{\"\\u0000\":\"\\u0000\",\"b\":", ",\"c\":", "}");
  }
}
