package org.mesohub.format.binary.container;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.CsvText;
import org.mesohub.format.DecimalText;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.text.BinaryDecimal;
import org.mesohub.observation.Timestamps;

/** Writes the cells of a binary table as CSV into a text reader. The text counts as unpacked. */
public final class CsvFeed {
  private static final int PIECE_BYTES = 64 << 10;
  private static final long MICROS_PER_SECOND = 1_000_000;
  private static final long FIRST_MICROS = micros("0001-01-01T00:00:00Z");
  private static final long LAST_MICROS = micros("9999-12-31T23:59:59Z");

  private final Layer layer;
  private final String format;
  private final FormatReader reader;
  private final ByteBuilder out = new ByteBuilder(2 * PIECE_BYTES);
  private final BinaryDecimal decimal = new BinaryDecimal();
  private boolean inRow;

  /**
   * @param format name of the binary format, for messages
   */
  public CsvFeed(Layer layer, String format, FormatReader reader) {
    this.layer = layer;
    this.format = format;
    this.reader = reader;
  }

  private static long micros(String instant) {
    return Instant.parse(instant).getEpochSecond() * MICROS_PER_SECOND;
  }

  /** A heading as ERDDAP's csvp has it: {@code air_temperature (degree_C)}. */
  public void heading(String name, String units) {
    text(headingOf(name, units));
  }

  public static String headingOf(String name, String units) {
    return units.isEmpty() ? name : name + " (" + units + ")";
  }

  public void empty() {
    if (out.size() >= PIECE_BYTES) {
      flush();
    }
    if (inRow) {
      out.append(',');
    }
    inRow = true;
  }

  /** A cell as a spreadsheet would save it. */
  public void cell(String text) {
    empty();
    out.append(CsvText.field(text));
  }

  /** A text that keeps a leading apostrophe, which the reader would take for the formula guard. */
  public void text(String text) {
    cell(FormulaGuard.isGuarded(text) ? "'" + text : text);
  }

  /** The shortest decimal that stands for a double or a float; nothing for NaN. */
  public void number(double value, boolean isDouble) {
    empty();
    int state = decimal.of(value, isDouble);
    if (state != BinaryDecimal.NONE) {
      byte[] room = out.reserve(DecimalText.BYTES_MAX);
      out.advance(DecimalText.write(room, out.size(), decimal.unscaled, state));
    } else if (!Double.isNaN(value)) {
      out.append(Double.toString(value));
    }
  }

  /** An instant, or with {@code utc} false a local time, in microseconds since 1970. */
  public void time(long micros, boolean utc) {
    empty();
    if (micros < FIRST_MICROS || micros > LAST_MICROS) {
      // The reader rejects the row.
      out.append(LocalDateTime.ofEpochSecond(micros / MICROS_PER_SECOND, 0, ZoneOffset.UTC) + "Z");
      return;
    }
    byte[] room = out.reserve(Timestamps.BYTES_MAX);
    out.advance(
        utc
            ? Timestamps.writeIso(room, out.size(), micros)
            : Timestamps.writePlain(room, out.size(), micros));
  }

  public void endRow() {
    out.append('\n');
    inRow = false;
    if (out.size() >= PIECE_BYTES) {
      flush();
    }
  }

  /**
   * Ends the reader's input.
   *
   * @throws FormatException if the reader refuses the table
   */
  public void finish() {
    flush();
    reader.finish();
  }

  private void flush() {
    layer.countUnpacked(format, out.size());
    reader.feed(out.array(), 0, out.size());
    out.clear();
  }
}
