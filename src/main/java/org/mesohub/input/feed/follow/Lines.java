package org.mesohub.input.feed.follow;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The whole lines at the start of some bytes. A line ends in LF, CRLF or CR, except inside a quoted
 * cell. Bytes are not decoded beyond their code units, so any ASCII-compatible character set works.
 */
final class Lines {
  /** A quote that stays open for more code units is taken for an ordinary character. */
  static final int QUOTED_MAX = 4_096;

  /** What separates the cells of delimited text. */
  static final String DELIMITERS = ",;\t|";

  private static final int INCOMPLETE = -1;

  /** The code units of a text, with its byte order mark. */
  enum Encoding {
    BYTES(""),
    UTF_16LE("\u00FF\u00FE"),
    UTF_16BE("\u00FE\u00FF");

    private final String mark;

    Encoding(String mark) {
      this.mark = mark;
    }

    static Encoding of(byte[] start) {
      var text = new String(start, 0, Math.min(2, start.length), StandardCharsets.ISO_8859_1);
      return text.equals(UTF_16LE.mark) ? UTF_16LE : text.equals(UTF_16BE.mark) ? UTF_16BE : BYTES;
    }

    byte[] mark() {
      return mark.getBytes(StandardCharsets.ISO_8859_1);
    }

    private int unitBytes() {
      return this == BYTES ? 1 : 2;
    }

    private String units(byte[] bytes) {
      if (this == BYTES) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
      }
      int high = this == UTF_16LE ? 1 : 0;
      char[] units = new char[bytes.length / 2];
      for (int i = 0; i < units.length; i++) {
        units[i] = (char) ((bytes[2 * i + high] & 0xFF) << 8 | (bytes[2 * i + 1 - high] & 0xFF));
      }
      return new String(units);
    }
  }

  private final String text;
  private final int unitBytes;
  private final boolean complete;
  private int[] starts = new int[64];
  private int count;

  /**
   * @param complete whether nothing will follow that could close a quote
   */
  Lines(byte[] bytes, Encoding encoding, boolean complete) {
    this.text = encoding.units(bytes);
    this.unitBytes = encoding.unitBytes();
    this.complete = complete;
    for (int end = endOfLine(0); end != INCOMPLETE; end = endOfLine(end)) {
      if (++count == starts.length) {
        starts = Arrays.copyOf(starts, 2 * count);
      }
      starts[count] = end;
    }
  }

  int count() {
    return count;
  }

  /** The byte offset of a line; for {@link #count()}, the end of the last. */
  int start(int line) {
    return starts[line] * unitBytes;
  }

  /** The first line that starts at or after a byte offset, else {@link #count()}. */
  int firstFrom(long offset) {
    int line = 0;
    while (line < count && start(line) < offset) {
      line++;
    }
    return line;
  }

  /** A line without byte order mark and surrounding white space. */
  String text(int line) {
    String whole = text.substring(starts[line], starts[line + 1]);
    int mark = whole.startsWith("\uFEFF") ? 1 : whole.startsWith("\u00EF\u00BB\u00BF") ? 3 : 0;
    return whole.substring(mark).strip();
  }

  /** Line breaks as an editor counts them, also in quoted cells: LFs or, without any, CRs. */
  static long breaks(byte[] bytes, Encoding encoding) {
    String units = encoding.units(bytes);
    char end = units.indexOf('\n') >= 0 ? '\n' : '\r';
    return units.chars().filter(c -> c == end).count();
  }

  private int endOfLine(int start) {
    for (int at = start; at < text.length(); at++) {
      char c = text.charAt(at);
      if (c == '\n') {
        return at + 1;
      }
      if (c == '\r') {
        return text.startsWith("\n", at + 1) ? at + 2 : at + 1;
      }
      if (c == '"' && startsCell(start, at)) {
        at = closingQuote(at);
        if (at == INCOMPLETE) {
          break;
        }
      }
    }
    return INCOMPLETE;
  }

  private boolean startsCell(int lineStart, int quote) {
    int at = quote;
    while (at > lineStart && text.charAt(at - 1) == ' ') {
      at--;
    }
    return at == lineStart || DELIMITERS.indexOf(text.charAt(at - 1)) >= 0;
  }

  /** The quote that closes a cell, or the opening one if none does, as in a torn line. */
  private int closingQuote(int opening) {
    int limit = opening + QUOTED_MAX;
    for (int at = opening + 1; at < limit; at++) {
      if (at + 1 >= text.length()) {
        return complete ? opening : INCOMPLETE;
      }
      if (text.charAt(at) == '"') {
        char next = text.charAt(at + 1);
        if (next != '"') {
          return DELIMITERS.indexOf(next) >= 0 || Character.isWhitespace(next) ? at : opening;
        }
        at++;
      }
    }
    return opening;
  }
}
