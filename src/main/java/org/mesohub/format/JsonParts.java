package org.mesohub.format;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Cuts an object of JSON, fed in pieces, into its members, and an array among them into its
 * elements. One part is held at a time.
 */
final class JsonParts {
  /** Longest part, bytes. */
  static final int PART_BYTES_MAX = 32 << 20;

  /** Takes parts; the bytes are valid during the call only. */
  interface Parts {
    /** Whether the elements of a member that is an array are wanted one by one. */
    boolean inElements(String name);

    /** A member's value, or one of its elements. */
    void part(String name, byte[] b, int from, int to);

    /** Called before the buffer for a part grows to this many bytes. */
    default void growing(int bytes) {}
  }

  private final Parts parts;
  private byte[] held = new byte[1 << 12];
  private int length;
  private String name = "";
  private boolean named;

  /** Brackets open around the next byte. */
  private int depth;

  private boolean inString;
  private boolean escaped;

  /** Whether elements of the member are handed on one by one. */
  private boolean elements;

  private boolean ended;
  private long offset;

  JsonParts(Parts parts) {
    this.parts = parts;
  }

  void feed(byte[] b, int off, int len) {
    for (int i = off; i < off + len; i++) {
      next(b[i]);
      offset++;
    }
  }

  /** Whether the whole object has come. */
  boolean ended() {
    return ended;
  }

  private void next(byte c) {
    if (inString) {
      keep(c);
      if (escaped) {
        escaped = false;
      } else if (c == '\\') {
        escaped = true;
      } else if (c == '"') {
        inString = false;
      }
      return;
    }
    if (depth == 0 && c != '{' && c > ' ') {
      throw new FormatException(
          "the JSON " + (ended ? "goes on after its end" : "is no object"), offset);
    }
    switch (c) {
      case '"' -> {
        inString = true;
        keep(c);
      }
      case '{', '[' -> open(c);
      case '}', ']' -> close(c);
      case ',' -> {
        if (depth == top()) {
          part();
        } else {
          keep(c);
        }
      }
      case ':' -> {
        if (depth == 1 && !named) {
          name = new JsonCursor(held, 0, length).text();
          named = true;
          length = 0;
        } else {
          keep(c);
        }
      }
      case ' ', '\n', '\r', '\t' -> {
        // Blanks mean nothing outside of strings; a value they stand in is damaged anyway.
        if (length > 0) {
          keep(c);
        }
      }
      default -> keep(c);
    }
  }

  /** Brackets around the commas that end parts. */
  private int top() {
    return elements ? 2 : 1;
  }

  private void open(byte c) {
    if (ended) {
      throw new FormatException("the JSON goes on after its end", offset);
    }
    depth++;
    if (depth == 2 && c == '[' && named && length == 0 && parts.inElements(name)) {
      elements = true;
    } else if (depth > 1) {
      keep(c);
    }
  }

  private void close(byte c) {
    if (depth == top()) {
      part();
      if (elements) {
        elements = false;
        depth--;
        return;
      }
    } else {
      keep(c);
    }
    depth--;
    ended = depth == 0;
  }

  private void part() {
    if (length > 0 && named) {
      parts.part(name, held, 0, length);
    }
    length = 0;
    if (!elements) {
      named = false;
    }
  }

  private void keep(byte c) {
    if (length == held.length) {
      if (length >= PART_BYTES_MAX) {
        throw new FormatException(
            "a part of the JSON ("
                + new String(held, 0, 40, StandardCharsets.UTF_8)
                + "...) is longer than "
                + PART_BYTES_MAX
                + " bytes: ask for fewer days at once",
            offset);
      }
      parts.growing(length * 2);
      held = Arrays.copyOf(held, length * 2);
    }
    held[length++] = c;
  }
}
