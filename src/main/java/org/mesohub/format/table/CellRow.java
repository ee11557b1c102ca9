package org.mesohub.format.table;

import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.DecimalText;
import org.mesohub.format.read.LongValues;
import org.mesohub.format.text.BinaryDecimal;
import org.mesohub.format.text.CsvFields;
import org.mesohub.observation.Timestamps;

/** The cells of one row of a format that separates them itself. It is reused for each row. */
public final class CellRow {
  private static final long FIRST_MICROS = Timestamps.parse("0001-01-01T00:00:00Z");
  private static final long LAST_MICROS = Timestamps.parse("9999-12-31T23:59:59Z");

  /** The cells with a comma after each, which is how a reject shows its row. */
  private final ByteBuilder bytes = new ByteBuilder(1024);

  private final BinaryDecimal decimal = new BinaryDecimal();
  private final TableRow row = new TableRow(new CsvFields());
  private int[] ends = new int[32];
  private int count;

  /** Adds a cell without a value. */
  public void empty() {
    endCell();
  }

  public void text(String text) {
    bytes.append(LongValues.truncate(text).getBytes(StandardCharsets.UTF_8));
    endCell();
  }

  /** The shortest decimal that stands for a double or a float; no value for NaN. */
  public void number(double value, boolean isDouble) {
    int state = decimal.of(value, isDouble);
    if (state != BinaryDecimal.NONE) {
      byte[] room = bytes.reserve(DecimalText.BYTES_MAX);
      bytes.advance(DecimalText.write(room, bytes.size(), decimal.unscaled, state));
    } else if (!Double.isNaN(value)) {
      bytes.append(Double.toString(value));
    }
    endCell();
  }

  /** An instant, or with {@code utc} false a local time, in microseconds since 1970. */
  public void time(long micros, boolean utc) {
    if (micros < FIRST_MICROS || micros > LAST_MICROS) {
      // The table rejects the row.
      text(LocalDateTime.ofEpochSecond(micros / 1_000_000, 0, ZoneOffset.UTC) + "Z");
      return;
    }
    byte[] room = bytes.reserve(Timestamps.BYTES_MAX);
    bytes.advance(
        utc
            ? Timestamps.writeIso(room, bytes.size(), micros)
            : Timestamps.writePlain(room, bytes.size(), micros));
    endCell();
  }

  private void endCell() {
    if (count == ends.length) {
      ends = Arrays.copyOf(ends, 2 * count);
    }
    ends[count++] = bytes.size();
    bytes.append(',');
  }

  /** The length of its cells and their separators, bytes. */
  public int size() {
    return bytes.size();
  }

  public List<String> texts() {
    return record(0).fields().strings();
  }

  public void clear() {
    bytes.clear();
    count = 0;
  }

  /** Valid until the row changes. */
  TableRow record(long line) {
    row.fields().wrap(bytes.array(), ends, count);
    row.line = line;
    row.raw = bytes.array();
    row.rawTo = Math.max(0, bytes.size() - 1);
    return row;
  }
}
