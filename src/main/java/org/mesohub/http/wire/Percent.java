package org.mesohub.http.wire;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.mesohub.storage.scan.InvalidQueryException;

/** Percent-decoding of the parts of a URL's query, where a plus stands for a space. */
public final class Percent {
  private Percent() {}

  /** The text meant. Throws {@link InvalidQueryException} with the place of what is malformed. */
  public static String decode(String text) {
    if (text.indexOf('%') < 0) {
      return text.replace('+', ' ');
    }
    var bytes = new ByteArrayOutputStream(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '%') {
        bytes.write(hex(text, i));
        i += 2;
      } else if (c == '+') {
        bytes.write(' ');
      } else {
        bytes.writeBytes(String.valueOf(c).getBytes(StandardCharsets.UTF_8));
      }
    }
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes.toByteArray()))
          .toString();
    } catch (CharacterCodingException e) {
      throw new InvalidQueryException(
          "URL: '%s' is not UTF-8 when percent-decoded; encode texts as UTF-8"
              .formatted(cut(text)));
    }
  }

  private static int hex(String text, int at) {
    int high = at + 2 < text.length() ? Character.digit(text.charAt(at + 1), 16) : -1;
    int low = at + 2 < text.length() ? Character.digit(text.charAt(at + 2), 16) : -1;
    if (high < 0 || low < 0) {
      throw new InvalidQueryException(
          "URL: '%s' lacks two hexadecimal digits after its percent sign; a percent sign itself is %%25"
              .formatted(cut(text.substring(at, Math.min(text.length(), at + 3)))));
    }
    return high << 4 | low;
  }

  private static String cut(String text) {
    return text.length() <= 60 ? text : text.substring(0, 60) + "…";
  }
}
