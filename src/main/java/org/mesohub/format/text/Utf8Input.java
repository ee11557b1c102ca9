package org.mesohub.format.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.commons.io.input.ReaderInputStream;
import org.apache.commons.lang3.ArrayUtils;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.Encodings;
import org.mozilla.universalchardet.UniversalDetector;

/**
 * A text in UTF-8, whichever encoding its bytes have. One encoding holds for the whole text. It is
 * chosen at the first character beyond ASCII, which may be anywhere.
 */
public final class Utf8Input extends ArrayInput {
  private static final Charset WESTERN = Charset.forName("windows-1252");

  /** The detector sees so many bytes before and after that character. */
  private static final int BYTES_BEFORE = 256;

  private static final int BYTES_AFTER = 4 << 10;

  private static final int UTF16_CHARS = 8;
  private static final Pattern UTF16_START =
      Pattern.compile("([\\t-\\xff]\\x00){%1$d}|(\\x00[\\t-\\xff]){%1$d}".formatted(UTF16_CHARS));

  private final InputStream in;
  private final @Nullable Charset stated;
  private final Function<byte[], @Nullable Charset> known;
  private byte[] head = {};
  private byte[] block = {};
  private InputStream text = InputStream.nullInputStream();
  private @Nullable Charset encoding;
  private boolean isGuessed;

  /**
   * @param stated yields only to a byte order mark; null if the sender has stated none
   * @param known the encoding of a text that is not UTF-8 and begins with some bytes; null to have
   *     it detected
   */
  public Utf8Input(
      InputStream in, @Nullable Charset stated, Function<byte[], @Nullable Charset> known) {
    this.in = in;
    this.stated = stated;
    this.known = known;
  }

  /** A short text as a whole. */
  public static byte[] of(byte[] text) {
    try {
      return new Utf8Input(new ByteArrayInputStream(text), null, head -> null).readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Null while none is stated and the text so far is ASCII. */
  public @Nullable Charset encoding() {
    return encoding;
  }

  /** Whether the encoding rests only on the frequencies of the letters. */
  public boolean isGuessed() {
    return isGuessed;
  }

  @Override
  protected int readSome(byte[] into, int off, int len) throws IOException {
    int count = text.read(into, off, len);
    if (count >= 0 || encoding != null) {
      return count;
    }
    int length = nextBlock();
    if (stated == null && unmarkedUtf16() == null && LineSplitter.isAscii(block, 0, length)) {
      text = new ByteArrayInputStream(block, 0, length);
    } else {
      byte[] ahead = ArrayUtils.addAll(Arrays.copyOf(block, length), in.readNBytes(BYTES_AFTER));
      encoding = choose(ahead);
      text = transcoded(rewound(ahead, in), encoding);
    }
    return text.read(into, off, len);
  }

  /** Blocks are read whole, so that the choice does not depend on how the input arrives. */
  private int nextBlock() throws IOException {
    if (head.length > 0) {
      return in.readNBytes(block, 0, block.length);
    }
    head = in.readNBytes(PIECE_BYTES);
    block = head.clone();
    return block.length;
  }

  private Charset choose(byte[] bytes) throws IOException {
    Charset marked = Encodings.named(UniversalDetector.detectCharsetFromBOM(head)).orElse(null);
    if (marked != null) {
      return marked;
    }
    if (stated != null) {
      return stated;
    }
    Charset wide = unmarkedUtf16();
    if (wide != null) {
      return wide;
    }
    int first = 0;
    while (bytes[first] >= 0) {
      first++;
    }
    // The detector takes some UTF-8, such as "ºC", for Thai.
    if (isUtf8Line(bytes, first)) {
      return UTF_8;
    }
    Charset found = known.apply(head);
    if (found == null) {
      isGuessed = true;
      int from = Math.max(0, first - BYTES_BEFORE);
      var sample = new ByteArrayInputStream(bytes, from, first + BYTES_AFTER - from);
      found = Encodings.named(UniversalDetector.detectCharset(sample)).orElse(null);
    }
    return Objects.requireNonNullElse(found, WESTERN);
  }

  /** The detector knows UTF-16 only by its mark. Null for any other text. */
  private @Nullable Charset unmarkedUtf16() {
    String start = new String(head, 0, Math.min(head.length, 2 * UTF16_CHARS), ISO_8859_1);
    if (!UTF16_START.matcher(start).matches()) {
      return null;
    }
    return head[0] == 0 ? UTF_16BE : UTF_16LE;
  }

  private static boolean isUtf8Line(byte[] bytes, int from) {
    int end = LineSplitter.indexOf(bytes, from, bytes.length, (byte) '\n');
    var line = ByteBuffer.wrap(bytes, from, (end < 0 ? bytes.length : end + 1) - from);
    boolean isLast = bytes.length < PIECE_BYTES + BYTES_AFTER;
    return !UTF_8
        .newDecoder()
        .decode(line, CharBuffer.allocate(line.remaining()), isLast)
        .isError();
  }

  private static InputStream transcoded(InputStream bytes, Charset encoding) throws IOException {
    return encoding.equals(UTF_8)
        ? bytes
        : ReaderInputStream.builder()
            .setReader(new InputStreamReader(bytes, encoding))
            .setCharset(UTF_8)
            .get();
  }
}
