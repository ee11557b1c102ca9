package org.mesohub.http.wire.table;

import java.nio.charset.StandardCharsets;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.DecimalText;
import org.mesohub.format.JsonText;
import org.mesohub.observation.Timestamps;

/** Writes single cells as JSON or for CSV. */
public final class CellText {
  private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

  /** Most bytes of a number or a time. */
  static final int BYTES_MAX = Math.max(DecimalText.BYTES_MAX + 2, Timestamps.BYTES_MAX);

  private CellText() {}

  private static byte[] quoted(String text) {
    return JsonText.quote(text).getBytes(StandardCharsets.UTF_8);
  }

  /** Appends a value; null for a missing one. */
  public static void json(Cells cells, int row, ByteBuilder out) {
    if (!cells.has(row)) {
      out.append(NULL);
    } else if (cells instanceof Cells.Texts texts) {
      out.append(texts.encoded(row, CellText::quoted));
    } else {
      byte[] to = out.reserve(BYTES_MAX + 2);
      int at = out.size();
      boolean quoted = cells instanceof Cells.Times;
      if (quoted) {
        to[at++] = '"';
      }
      at = write(cells, row, to, at);
      if (quoted) {
        to[at++] = '"';
      }
      out.advance(at);
    }
  }

  /**
   * Writes a number or a time into room for {@link #BYTES_MAX}, NaN for a missing one. Returns the
   * position after it.
   */
  static int write(Cells cells, int row, byte[] to, int pos) {
    if (cells instanceof Cells.Times times) {
      return times.has(row) ? Timestamps.writeIso(to, pos, times.micros()[row]) : pos;
    }
    var numbers = (Cells.Numbers) cells;
    byte state = numbers.states()[row];
    if (state >= 0) {
      return DecimalText.writeTrimmed(to, pos, numbers.unscaled()[row], state, 1);
    }
    to[pos] = 'N';
    to[pos + 1] = 'a';
    to[pos + 2] = 'N';
    return pos + 3;
  }
}
