package org.mesohub.format.text;

import java.nio.charset.StandardCharsets;

/** A field of a file, as messages quote it. */
public final class FieldText {
  /** Bytes of a bad field quoted in a reason. */
  private static final int QUOTED_BYTES_MAX = 40;

  private FieldText() {}

  /** Why a number did not parse. */
  public static String number(String column, int result, byte[] b, int off, int end) {
    return switch (result) {
      case DecimalParser.BLANK -> column + " is blank";
      case DecimalParser.TOO_MANY_DIGITS ->
          column + " " + quote(b, off, end) + " has more than 18 digits";
      default -> column + " " + quote(b, off, end) + " is not a number";
    };
  }

  public static String quote(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return quote(bytes, 0, bytes.length);
  }

  /** A field as text in quotes, cut and with control characters shown as '?'. */
  public static String quote(byte[] b, int off, int end) {
    String text =
        new String(b, off, Math.min(end - off, QUOTED_BYTES_MAX), StandardCharsets.UTF_8).strip();
    var quoted = new StringBuilder("'");
    text.codePoints().forEach(c -> quoted.appendCodePoint(Character.isISOControl(c) ? '?' : c));
    return quoted.append(end - off > QUOTED_BYTES_MAX ? "...'" : "'").toString();
  }
}
