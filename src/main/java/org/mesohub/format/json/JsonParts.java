package org.mesohub.format.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.async.ByteArrayFeeder;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.BitSet;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatException;
import org.mesohub.format.text.FieldText;

/**
 * Splits a streamed JSON object into its members, and selected arrays into their elements, with
 * Jackson's non-blocking parser; or likewise a {@link #sequence} of values. One part is buffered at
 * a time.
 *
 * <p>Jackson checks the structure and finds the tokens. The content of scalars is masked from it
 * and read from the original bytes, because Jackson cannot continue after an error: a value such as
 * {@code None} or {@code 1.2.3} must cost at most its row, not the file.
 */
public final class JsonParts {
  static final int PART_BYTES_MAX = 32 << 20;

  private static final int SLICE_BYTES = 1 << 12;
  private static final int CONTEXT_BYTES = 30;

  /** Valid in a string, in a number and in an unquoted name. */
  private static final byte MASK = '1';

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .streamReadConstraints(
              StreamReadConstraints.builder().maxNumberLength(PART_BYTES_MAX).build())
          .build();

  /** Receives the parts. */
  public interface Parts {
    /** Whether the elements of a member that is an array are wanted one by one. */
    default boolean inElements(String name) {
      return false;
    }

    /**
     * Whether the object or array that begins here is split, rather than being one part.
     *
     * @param depth 1 for a value of a sequence, 2 for its members or elements, and so on
     * @param name of the latest member
     */
    default boolean splits(int depth, String name, char bracket) {
      return depth == 2 && bracket == '[' && inElements(name);
    }

    /** A member's value, or one of its elements; valid during the call only. */
    void part(String name, JsonCursor value);

    /** Called before the buffer for a part grows to this many bytes. */
    default void growing(int bytes) {}
  }

  private final Parts parts;
  private final boolean isSequence;
  private final JsonParser parser;
  private final byte[] masked = new byte[SLICE_BYTES];
  private boolean inString;
  private boolean escaped;
  private boolean inScalar;
  private int maskDepth;

  /** The original bytes of the current part, and the offsets in them at which tokens end. */
  private byte[] buffer = new byte[SLICE_BYTES];

  private final BitSet tokenEnds = new BitSet();
  private int length;
  private String name = "";

  /** Nesting depth of the parts: 0 outside the object, 1 for members, 2 for elements. */
  private int partDepth;

  private boolean afterName;
  private boolean ended;

  /** Bytes of input consumed. */
  private long offset;

  /** Bytes passed to the parser before the current slice. */
  private long parsed;

  private long line = 1;
  private long partLine = 1;

  /** Reads one object. */
  public JsonParts(Parts parts) {
    this(parts, false);
  }

  /** Reads any number of values, with white space or commas between them. */
  public static JsonParts sequence(Parts parts) {
    return new JsonParts(parts, true);
  }

  private JsonParts(Parts parts, boolean isSequence) {
    this.parts = parts;
    this.isSequence = isSequence;
    try {
      this.parser = JSON.createNonBlockingByteArrayParser();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Takes the rest of a stream. */
  public void read(InputStream in) throws IOException {
    var piece = new byte[ArrayInput.PIECE_BYTES];
    for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
      feed(piece, 0, count);
    }
  }

  public void feed(byte[] b, int off, int len) {
    int end = off + len;
    int at = off;
    while (at < end && !ended) {
      int to = at + Math.min(SLICE_BYTES, end - at);
      at = mask(b, at, to) ? parse(b, at, to) : append(b, at, to);
    }
    for (; at < end; at++, offset++) {
      if (b[at] > ' ') {
        throw new FormatException(
            "the JSON has more data after its end: put each response as a separate file", offset);
      }
    }
  }

  /** Whether the whole object has been read, or a sequence stands between two values. */
  public boolean ended() {
    return isSequence ? partDepth == 0 && length == 0 : ended;
  }

  /** How many split objects and arrays enclose the current part. */
  public int depth() {
    return partDepth;
  }

  /** The line in which the current part begins. */
  public long line() {
    return partLine;
  }

  /**
   * Fills {@link #masked}. Returns false for a slice that only continues a scalar; the parser is
   * not given those, so it never buffers a long one.
   */
  private boolean mask(byte[] b, int from, int to) {
    Arrays.fill(masked, 0, to - from, MASK);
    int lastDelimiter = -1;
    for (int i = from; i < to; i++) {
      byte c = b[i];
      if (escaped) {
        escaped = false;
      } else if (inString && c != '"') {
        escaped = c == '\\';
      } else if (c == '"' || JsonCursor.isSeparator(c) || JsonCursor.nesting(c) != 0) {
        inString ^= c == '"';
        maskDepth += JsonCursor.nesting(c);
        masked[i - from] = isSequence && maskDepth == 0 && c == ',' ? (byte) ' ' : c;
        lastDelimiter = i;
      }
    }
    boolean continuation = inScalar && lastDelimiter < 0;
    inScalar = lastDelimiter < to - 1;
    return !continuation;
  }

  /** Parses a masked slice; returns its end, or the end of the object if that comes first. */
  private int parse(byte[] b, int from, int to) {
    int at = from;
    try {
      ((ByteArrayFeeder) parser.getNonBlockingInputFeeder()).feedInput(masked, 0, to - from);
      while (!ended && parser.nextToken() != JsonToken.NOT_AVAILABLE) {
        at = append(b, at, from + parsedInSlice());
        token(parser.currentToken());
      }
    } catch (StreamConstraintsException e) {
      throw new FormatException(JsonCursor.TOO_DEEP, offset, e);
    } catch (IOException e) {
      int near = Math.max(from, Math.min(to, from + parsedInSlice()) - CONTEXT_BYTES);
      throw new FormatException(
          "the JSON has a missing or misplaced value, comma, colon, quote or bracket after byte %d, near %s: correct the file or download it again"
              .formatted(offset, FieldText.quote(b, near, to)),
          offset);
    }
    parsed += to - from;
    return ended ? at : append(b, at, to);
  }

  private int parsedInSlice() {
    return (int) (parser.currentLocation().getByteOffset() - parsed);
  }

  private void token(JsonToken token) throws JsonParseException {
    // The non-blocking parser accepts {"name":}, unlike the blocking one.
    if (afterName && token.isStructEnd()) {
      throw new JsonParseException(parser, "member without a value");
    }
    afterName = token == JsonToken.FIELD_NAME;
    tokenEnds.set(length);
    int depth = parser.getParsingContext().getNestingDepth();
    if (!isSequence && partDepth == 0 && token != JsonToken.START_OBJECT) {
      throw new FormatException("the JSON is not an object: it must begin with '{'", offset);
    }
    boolean split =
        token.isStructStart()
            && depth == partDepth + 1
            && ((depth == 1 && !isSequence)
                || parts.splits(depth, name, token.asString().charAt(0)));
    if (split || depth < partDepth) {
      partDepth = depth;
      ended = depth == 0 && !isSequence;
    } else if (depth > partDepth) {
      return;
    } else if (token == JsonToken.FIELD_NAME) {
      name = new JsonCursor(buffer, tokenEnds, 0).text();
    } else {
      parts.part(name, new JsonCursor(buffer, tokenEnds, 0));
    }
    length = 0;
    tokenEnds.clear();
  }

  /** Adds input to the current part, except separators before it; returns {@code to}. */
  private int append(byte[] b, int from, int to) {
    int start = from;
    while (length == 0 && start < to && JsonCursor.isSeparator(b[start])) {
      line += b[start++] == '\n' ? 1 : 0;
    }
    partLine = length == 0 ? line : partLine;
    for (int i = start; i < to; i++) {
      line += b[i] == '\n' ? 1 : 0;
    }
    if (length + to - start > buffer.length) {
      if (buffer.length >= PART_BYTES_MAX) {
        throw new FormatException(
            "a part of the JSON (%s) is longer than %d bytes: request fewer days per file"
                .formatted(FieldText.quote(buffer, 0, length), PART_BYTES_MAX),
            offset);
      }
      parts.growing(buffer.length * 2);
      buffer = Arrays.copyOf(buffer, buffer.length * 2);
    }
    System.arraycopy(b, start, buffer, length, to - start);
    length += to - start;
    offset += to - from;
    return to;
  }
}
