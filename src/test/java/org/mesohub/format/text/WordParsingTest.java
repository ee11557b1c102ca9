package org.mesohub.format.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.CellState;

/** The parsers that read eight bytes at a time, on slices amid other bytes. */
class WordParsingTest {
  private static String text(Random random, String alphabet, int lengthMax) {
    var text = new StringBuilder();
    random
        .ints(random.nextInt(lengthMax + 1), 0, alphabet.length())
        .forEach(i -> text.append(alphabet.charAt(i)));
    return text.toString();
  }

  @Test
  void decimals_are_those_of_BigDecimal() {
    var parser = new DecimalParser();
    for (int seed = 0; seed < 100_000; seed++) {
      var random = new Random(seed);
      String alphabet = seed % 2 == 0 ? "000123456789." : "0123456789..-+/:®°ÿ";
      String before = text(random, alphabet, 10);
      String cell = text(random, "-", 1) + text(random, alphabet, 10);
      byte[] bytes = (before + cell + text(random, alphabet, 2)).getBytes(ISO_8859_1);

      int state = parser.parse(bytes, before.length(), before.length() + cell.length());

      if (cell.matches("[-+]?(\\d+\\.?\\d*|\\.\\d+)")) {
        var expected = new BigDecimal(cell);
        assertThat(BigDecimal.valueOf(parser.unscaled, CellState.scale(state)))
            .as("seed %d", seed)
            .isEqualTo(expected);
        assertThat(CellState.isNegativeZero(state))
            .as("seed %d", seed)
            .isEqualTo(cell.startsWith("-") && expected.signum() == 0);
      } else {
        assertThat(state).as("seed %d", seed).isNegative();
      }
    }
  }

  @Test
  void a_decimal_comma_is_read_as_a_point_is() {
    var comma = new DecimalParser();
    var point = new DecimalParser();
    for (int seed = 0; seed < 20_000; seed++) {
      String line = "0,1;2.3;" + text(new Random(seed), "00123456789,,.-+", 9);
      String swapped = line.replace('.', '?').replace(',', '.');

      int state = comma.parseShort(line.getBytes(UTF_8), 8, line.length(), ',');

      assertThat(state)
          .as(line)
          .isEqualTo(point.parseShort(swapped.getBytes(UTF_8), 8, line.length(), '.'));
      assertThat(comma.unscaled).as(line).isEqualTo(point.unscaled);
    }
  }

  @Test
  void fields_are_those_of_String_split() {
    var fields = new CsvFields();
    for (int seed = 0; seed < 10_000; seed++) {
      var random = new Random(seed);
      String before = text(random, ",a", 10);
      String line = text(random, ",,-+a1 \t¬", 200);
      byte[] bytes = (before + line + text(random, ",a", 10)).getBytes(UTF_8);

      fields.splitPlain(bytes, before.length(), (before + line).getBytes(UTF_8).length);

      assertThat(fields.strings())
          .as("seed %d", seed)
          .isEqualTo(Arrays.stream(line.split(",", -1)).map(String::strip).toList());
    }
  }
}
