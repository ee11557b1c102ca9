package org.mesohub.format.table;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** Declared codes for a missing value. Numbers compare as numbers: -999 covers -999.00. */
final class MissingCodes {
  private final double[] numbers;
  private final Set<String> words;

  MissingCodes(List<String> codes) {
    List<BigDecimal> parsed = new ArrayList<>();
    for (String code : codes) {
      if (code.matches("[-+]?[0-9]{1,18}(?:[.,][0-9]{0,18})?(?:[eE][-+]?[0-9]{1,2})?")) {
        parsed.add(new BigDecimal(code.replace(',', '.')));
      }
    }
    numbers = parsed.stream().mapToDouble(BigDecimal::doubleValue).toArray();
    words = codes.stream().map(code -> code.toLowerCase(Locale.ROOT)).collect(Collectors.toSet());
  }

  boolean isEmpty() {
    return words.isEmpty();
  }

  boolean hasNumber(double value) {
    for (double number : numbers) {
      if (number == value) {
        return true;
      }
    }
    return false;
  }

  DoubleStream numbers() {
    return Arrays.stream(numbers);
  }

  boolean hasWord(String text) {
    return !words.isEmpty() && words.contains(text.toLowerCase(Locale.ROOT));
  }

  /** Whether a number is written as missing codes usually are: -99, 999.9, 7999, 8888, 3276.7. */
  static boolean looksLikeCode(long unscaled, int scale) {
    BigDecimal size = BigDecimal.valueOf(Math.abs(unscaled), scale).stripTrailingZeros();
    String digits = size.unscaledValue().toString();
    return (digits.matches("99+") && size.doubleValue() > 9)
        || (digits.matches("888+|7777+|3276[78]|65535") && size.doubleValue() > 320)
        || Arrays.asList("6999", "7999").contains(size.toPlainString());
  }
}
