package org.mesohub.web.mesonet;

import java.math.BigDecimal;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.format.JsonText;
import org.mesohub.web.Site;

/** Builds a small JSON object. NaN is written as null. */
final class JsonMembers {
  private final StringJoiner members = new StringJoiner(",", "{", "}");

  void json(String name, Object json) {
    members.add(JsonText.quote(name) + ":" + json);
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
    return members.length() == "{}".length();
  }

  @Override
  public String toString() {
    return members.toString();
  }
}
