package org.mesohub.format.table;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.TableCellParser;
import org.mesohub.observation.Column;

/** Receives the cells of the current row, and the reasons for those that are unreadable. */
public final class CellWriter {
  private final BatchFiller filler;
  final List<String> rejected = new ArrayList<>();

  /** Values of the current row so far, not counting missing ones. */
  int values;

  /** The time of the current row, as it is stored. */
  long micros;

  /** Begins with the station of the current row. */
  byte[] key = {};

  int stationEnd;

  CellWriter(BatchFiller filler) {
    this.filler = filler;
  }

  /** The position by which the other methods address a column; adds the column if it is new. */
  public int slot(Column column) {
    return filler.column(column);
  }

  public long micros() {
    return micros;
  }

  public String station() {
    return new String(key, 0, stationEnd, StandardCharsets.UTF_8);
  }

  void startRow() {
    filler.startRow();
    rejected.clear();
    values = 0;
  }

  /**
   * @param state the digits after the point, as in {@code CellState}
   */
  public void decimal(int slot, long unscaled, int state) {
    filler.decimal(slot, unscaled, state);
    values++;
  }

  public void float32(int slot, float value) {
    filler.float32(slot, value);
    values++;
  }

  /**
   * @param heading names the column if the text is too long
   */
  public void text(int slot, String heading, String value) {
    int max = TableCellParser.TEXT_BYTES_MAX;
    if (value.length() > max / 3 && value.getBytes(StandardCharsets.UTF_8).length > max) {
      reject(heading + " is longer than " + max + " bytes");
    } else {
      filler.text(slot, value);
      values++;
    }
  }

  public void missing(int slot) {
    filler.missing(slot);
  }

  /** Reports an unreadable cell. It stays absent, so that it replaces no stored value. */
  public void reject(String reason) {
    rejected.add(reason);
  }
}
