package org.mesohub.format.source.nccsv;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The backslash escapes of NCCSV, which are those of JSON. */
final class Escapes {
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|([\\\\/'\"bfnrt]))");

  private Escapes() {}

  /** The text that a value stands for. A backslash that begins no escape stays. */
  static String decode(String value) {
    return value.indexOf('\\') < 0
        ? value
        : ESCAPE
            .matcher(value)
            .replaceAll(escape ->
                Matcher.quoteReplacement(
                    String.valueOf(
                        escape.group(1) == null
                            ? character(escape.group(2).charAt(0))
                            : (char) Integer.parseInt(escape.group(1), 16))));
  }

  private static char character(char letter) {
    int control = "bfnrt".indexOf(letter);
    return control < 0 ? letter : "\b\f\n\r\t".charAt(control);
  }
}
