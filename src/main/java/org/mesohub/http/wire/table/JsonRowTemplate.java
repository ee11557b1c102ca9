package org.mesohub.http.wire.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;

/** Writes rows as JSON values between constant texts. Not thread-safe. */
final class JsonRowTemplate {
  private final byte[][] before;
  private final byte[] after;
  private @Nullable NumberTexts numbers;

  /**
   * @param before by column, what precedes its value
   * @param after what ends a row
   */
  JsonRowTemplate(List<String> before, String after) {
    this.before = before.stream().map(text -> text.getBytes(UTF_8)).toArray(byte[][]::new);
    this.after = after.getBytes(UTF_8);
  }

  void write(Rows rows, ByteBuilder out) {
    Cells[] cells = rows.cells().toArray(Cells[]::new);
    if (numbers == null && rows.count() >= NumberTexts.ROWS_MIN) {
      numbers = new NumberTexts();
    }
    NumberTexts remembered = numbers;
    for (int row = 0; row < rows.count(); row++) {
      for (int i = 0; i < before.length; i++) {
        append(before[i], out);
        if (remembered != null && cells[i] instanceof Cells.Numbers number && number.has(row)) {
          byte[] room = out.reserve(CellText.BYTES_MAX);
          out.advance(
              remembered.write(number.unscaled()[row], number.states()[row], room, out.size()));
        } else {
          CellText.json(cells[i], row, out);
        }
      }
      append(after, out);
    }
  }

  /** For a few bytes, a loop is faster than an array copy. */
  private static void append(byte[] text, ByteBuilder out) {
    byte[] room = out.reserve(text.length);
    int at = out.size();
    for (byte one : text) {
      room[at++] = one;
    }
    out.advance(at);
  }
}
