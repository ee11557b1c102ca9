package org.mesohub.format.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.Resources;

/**
 * Converts lines to UTF-8: from a given encoding, or from one of encodings.tsv or Windows-1252 if a
 * line is not valid UTF-8. Drops the byte order marks that concatenated files have at the start of
 * a line.
 */
public final class LineDecoder {
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  /** More adjacent letters beyond ASCII than Western European words have. */
  private static final int RUN_MAX = 3;

  private static final Pattern JAPANESE =
      Pattern.compile("[\\p{IsHan}\\p{IsHiragana}\\u30A1-\\u30FC]{3}");

  private static final List<String[]> ENCODINGS =
      Resources.lines(LineDecoder.class, "encodings.tsv").map(line -> line.split("\t")).toList();
  private static final int TRIALS_MAX = 10;

  private @Nullable Charset encoding;
  private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();

  private long trials;
  private boolean fellBack;
  private boolean isImplausible;
  private boolean isJapanese;

  /**
   * @param encoding null to detect it
   */
  public LineDecoder(@Nullable Charset encoding) {
    this.encoding = encoding;
  }

  /** The line in UTF-8; null if it needs no change. */
  public byte @Nullable [] decode(byte[] b, int off, int len) {
    if (LineSplitter.isAscii(b, off, off + len)) {
      return null;
    }
    if (encoding != null) {
      return new String(b, off, len, encoding).getBytes(StandardCharsets.UTF_8);
    }
    try {
      var text = utf8.decode(ByteBuffer.wrap(b, off, len));
      return text.get() == '\uFEFF' ? text.toString().getBytes(StandardCharsets.UTF_8) : null;
    } catch (CharacterCodingException e) {
      if (trials++ < TRIALS_MAX) {
        encoding = recognize(b, off, len);
      }
      if (encoding != null) {
        return decode(b, off, len);
      }
      fellBack = true;
      if (!isJapanese) {
        examine(b, off, len);
      }
      return new String(b, off, len, WINDOWS).getBytes(StandardCharsets.UTF_8);
    }
  }

  private static @Nullable Charset recognize(byte[] b, int off, int len) {
    for (String[] line : ENCODINGS) {
      if (Charset.isSupported(line[0])
          && Pattern.compile(line[1])
              .matcher(new String(b, off, len, Charset.forName(line[0])))
              .find()) {
        return Charset.forName(line[0]);
      }
    }
    return null;
  }

  private void examine(byte[] b, int off, int len) {
    int run = 0;
    int controls = 0;
    for (int i = off; i < off + len; i++) {
      run = b[i] < 0 ? run + 1 : 0;
      isImplausible |= run > RUN_MAX;
      controls += b[i] < (byte) 0xA0 ? 1 : 0;
    }
    // Common characters of Shift_JIS begin with these bytes, which other encodings rarely use.
    if (controls >= RUN_MAX && Charset.isSupported("Shift_JIS")) {
      String text = new String(b, off, len, Charset.forName("Shift_JIS"));
      isJapanese = text.indexOf('\uFFFD') < 0 && JAPANESE.matcher(text).find();
    }
  }

  /** Whether a line that was read as Windows-1252 looks like another script. */
  public boolean isImplausible() {
    return isImplausible || isJapanese;
  }

  /** Whether such a line is Japanese text in Shift_JIS. */
  public boolean isShiftJis() {
    return isJapanese;
  }

  /** Whether some line was read as Windows-1252 for lack of a given encoding. */
  public boolean fellBack() {
    return fellBack;
  }
}
