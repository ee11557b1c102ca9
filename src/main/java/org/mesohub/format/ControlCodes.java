package org.mesohub.format;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Makes untrusted text safe for a terminal. C0 and C1 controls, line separators and bidirectional
 * controls become escapes as in JSON, so JSON keeps its meaning.
 */
public final class ControlCodes {
  private static final String CONTROLS =
      "\\p{Cc}\\u061c\\u200e\\u200f\\u2028-\\u202e\\u2066-\\u2069";
  private static final Pattern IN_LINE = Pattern.compile("[" + CONTROLS + "]");
  private static final Pattern IN_TEXT = Pattern.compile("(?!\r\n)[" + CONTROLS + "&&[^\t\n]]");

  private ControlCodes() {}

  /** Escapes all control codes, for a cell or a single line. */
  public static String inLine(String text) {
    return escape(IN_LINE, text);
  }

  /** Escapes all control codes but tabs and line ends. */
  public static String inText(String text) {
    return escape(IN_TEXT, text);
  }

  private static String escape(Pattern controls, String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
        return controls
            .matcher(text)
            .replaceAll(code -> "\\\\u%04x".formatted((int) code.group().charAt(0)));
      }
    }
    return text;
  }

  /**
   * A stream that applies {@link #inText} to UTF-8, which may be split at any byte. Malformed input
   * becomes U+FFFD, since terminals may take its bytes for C1 controls.
   */
  public static OutputStream escaping(OutputStream terminal) {
    return new FilterOutputStream(terminal) {
      private final CharsetDecoder decoder =
          StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);

      /** The first bytes of a character that the previous write ended in. */
      private ByteBuffer incomplete = ByteBuffer.allocate(0);

      @Override
      public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
      }

      @Override
      public synchronized void write(byte[] bytes, int from, int length) throws IOException {
        ByteBuffer input = ByteBuffer.allocate(incomplete.remaining() + length);
        input.put(incomplete).put(bytes, from, length).flip();
        CharBuffer text = CharBuffer.allocate(input.remaining());
        decoder.decode(input, text, false);
        incomplete = input;
        out.write(inText(text.flip().toString()).getBytes(StandardCharsets.UTF_8));
      }
    };
  }
}
