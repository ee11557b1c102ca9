package org.mesohub.http.wire.mesonet;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.DecimalText;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Site;

/** Builds a small JSON object. NaN is written as null. */
final class JsonMembers {
  private static final int SCALE = 6;

  private final StringBuilder members = new StringBuilder(128);

  void json(String name, Object json) {
    members.append(isEmpty() ? "" : ",").append(JsonText.quote(name)).append(':').append(json);
  }

  void text(String name, String text) {
    json(name, JsonText.quote(text));
  }

  void number(String name, double value) {
    json(name, number(value));
  }

  /** Always with a point, because clients infer a column's type from it. */
  static String number(double value) {
    if (!Double.isFinite(value)) {
      return "null";
    }
    long unscaled = Math.round(value * 1e6);
    if (Math.abs(value) < 1e8 && (double) unscaled / 1e6 == value) {
      var text = new byte[DecimalText.BYTES_MAX];
      return new String(
          text,
          0,
          DecimalText.writeTrimmed(text, 0, unscaled, SCALE, 1),
          StandardCharsets.ISO_8859_1);
    }
    String digits = BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    return digits.contains(".") ? digits : digits + ".0";
  }

  static String time(TimeText format, Site site, double micros) {
    return Double.isNaN(micros) ? "null" : JsonText.quote(format.text((long) micros, site));
  }

  static String array(Stream<?> json) {
    return json.map(Object::toString).collect(Collectors.joining(",", "[", "]"));
  }

  boolean isEmpty() {
    return members.isEmpty();
  }

  @Override
  public String toString() {
    return "{" + members + "}";
  }
}
