package org.mesohub.format.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Converts lines to UTF-8: from a given single-byte encoding, or from Windows-1252 if a line is not
 * valid UTF-8. Drops the byte order marks that concatenated files have at the start of a line.
 */
public final class LineDecoder {
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  private final @Nullable Charset encoding;
  private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder();
  private boolean fellBack;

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
      fellBack = true;
      return new String(b, off, len, WINDOWS).getBytes(StandardCharsets.UTF_8);
    }
  }

  /** Whether some line was read as Windows-1252 for lack of a given encoding. */
  public boolean fellBack() {
    return fellBack;
  }
}
