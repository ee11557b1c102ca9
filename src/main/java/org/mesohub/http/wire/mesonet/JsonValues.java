package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.DecimalText;
import org.mesohub.http.wire.Site;

/** Writes numbers and times as the API spells them. NaN is written as null. */
final class JsonValues {
  private static final int SCALE = 6;

  private JsonValues() {}

  static void number(JsonGenerator json, String name, double value) throws IOException {
    json.writeFieldName(name);
    number(json, value);
  }

  static void number(JsonGenerator json, double value) throws IOException {
    if (Double.isFinite(value)) {
      json.writeNumber(digits(value));
    } else {
      json.writeNull();
    }
  }

  /** Always with a point, because clients infer a column's type from it. */
  private static String digits(double value) {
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

  static void periodOfRecord(JsonGenerator json, @Nullable String start, @Nullable String end)
      throws IOException {
    json.writeObjectFieldStart("PERIOD_OF_RECORD");
    json.writeStringField("start", start);
    json.writeStringField("end", end);
    json.writeEndObject();
  }

  /** A text for {@link JsonGenerator#writeString(String)}, which writes null as null. */
  static @Nullable String time(TimeText format, Site site, double micros) {
    return Double.isNaN(micros) ? null : format.text((long) micros, site);
  }
}
