package org.mesohub.format.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;

/**
 * Iterates over the tokens of a JSON value that {@link JsonParts} has parsed. Values stay in their
 * original bytes, so numbers keep their digits and no tree is built.
 */
public final class JsonCursor {
  private static final int DEPTH_MAX = 64;

  static final String TOO_DEEP =
      "the JSON is nested more than " + DEPTH_MAX + " levels deep: check that it is the right file";

  private static final JsonFactory STRINGS =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .enable(JsonReadFeature.ALLOW_BACKSLASH_ESCAPING_ANY_CHARACTER)
          .build();

  public final byte[] bytes;
  private final BitSet tokenEnds;
  private int at;

  JsonCursor(byte[] bytes, BitSet tokenEnds, int at) {
    this.bytes = bytes;
    this.tokenEnds = tokenEnds;
    this.at = at;
  }

  /** An independent cursor at an offset that {@link #start} returned. */
  public JsonCursor at(int offset) {
    return new JsonCursor(bytes, tokenEnds, offset);
  }

  /** Length of the whole value, which begins at offset 0 of {@link #bytes}. */
  public int length() {
    return tokenEnds.length() - 1;
  }

  /** Where the next value begins. */
  public int start() {
    while (isSeparator(bytes[at])) {
      at++;
    }
    return at;
  }

  /** Where the last value ended. */
  public int position() {
    return at;
  }

  /** First character of the next value. */
  public char peek() {
    return (char) bytes[start()];
  }

  /** Enters the next value if it opens with this bracket; otherwise skips it and returns false. */
  public boolean enter(char bracket) {
    if (peek() != bracket) {
      skip();
      return false;
    }
    at++;
    return true;
  }

  /** The next name of the object that was entered; null after the last, which leaves the object. */
  public @Nullable String name() {
    return element() ? text() : null;
  }

  /** Whether the array that was entered has another value; leaves it otherwise. */
  public boolean element() {
    if (nesting(bytes[start()]) < 0) {
      at++;
      return false;
    }
    return true;
  }

  /** The next value as text: a string without its escapes, another value as it is written. */
  public String text() {
    int from = start();
    skip();
    return text(bytes, from, at);
  }

  private static String text(byte[] b, int from, int to) {
    if (b[from] != '"') {
      return new String(b, from, to - from, StandardCharsets.UTF_8);
    }
    String raw = new String(b, from + 1, to - from - 2, StandardCharsets.UTF_8);
    if (raw.indexOf('\\') < 0) {
      return raw;
    }
    try (JsonParser parser = STRINGS.createParser('"' + raw + '"')) {
      return parser.nextTextValue();
    } catch (IOException invalidEscape) {
      return raw; // the backslashes are literal, as in a Windows path
    }
  }

  /** Skips the next value. */
  public void skip() {
    int depth = 0;
    do {
      depth += nesting(bytes[start()]);
      if (depth > DEPTH_MAX) {
        throw new FormatException(TOO_DEEP, at);
      }
      at = tokenEnds.nextSetBit(at + 1);
    } while (depth > 0);
  }

  /** Whether a byte may stand between tokens. */
  static boolean isSeparator(byte c) {
    return c == ',' || c == ':' || c == ' ' || c == '\n' || c == '\r' || c == '\t';
  }

  /** 1 for an opening bracket, -1 for a closing one, otherwise 0. */
  static int nesting(byte c) {
    return switch (c) {
      case '{', '[' -> 1;
      case '}', ']' -> -1;
      default -> 0;
    };
  }
}
