package org.mesohub.http.wire.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LetteringTest {
  private static String pixels(String text) {
    var image = new BufferedImage(200, 40, BufferedImage.TYPE_BYTE_GRAY);
    Lettering.write(image.createGraphics(), text, 2, 30, 24, false, 0);
    return Arrays.toString(image.getRGB(0, 0, 200, 40, null, 0, 200));
  }

  @Test
  void different_characters_look_different() {
    List<String> letters = List.of("?", "L", "Ł", "z", "ź", "ș", "ễ", "Ж", "λ", "{", "東", "京");
    assertThat(letters.stream().map(LetteringTest::pixels).distinct().count())
        .isEqualTo(letters.size());
    assertThat(Lettering.width("Łódź", 10, true)).isLessThan(Lettering.width("Lodz.", 10, true));
    assertThat(pixels("z\u0301").equals(pixels("ź"))).isTrue();
  }

  @Test
  void a_long_text_is_cut_to_fit() {
    String fitted = Lettering.fitted("Łódź ".repeat(100), 10, 100);
    assertThat(fitted).startsWith("Łódź").endsWith("…");
    assertThat(Lettering.width(fitted, 10, false)).isBetween(80.0, 100.0);
  }
}
