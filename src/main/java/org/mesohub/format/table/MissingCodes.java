package org.mesohub.format.table;

import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** Declared codes for a missing value. Numbers compare as numbers: -999 covers -999.00. */
final class MissingCodes {
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?[0-9]{1,18}(?:[.,][0-9]{0,18})?(?:[eE][-+]?[0-9]{1,2})?");
  private final double[] numbers;
  private final Set<String> words = new HashSet<>();

  MissingCodes(List<String> codes) {
    double[] parsed = new double[codes.size()];
    int count = 0;
    for (String code : codes) {
      words.add(code.toLowerCase(Locale.ROOT));
      if (NUMBER.matcher(code).matches()) {
        parsed[count++] = new BigDecimal(code.replace(',', '.')).doubleValue();
      }
    }
    numbers = Arrays.copyOf(parsed, count);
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
