package org.mesohub.format;

import java.util.List;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;

/**
 * CSV (RFC 4180 with LF): {@code network,station,time} and the columns' labels, times as {@code
 * 2018-03-16T22:10:00Z}, decimals digit for digit. Absent and missing cells are both empty.
 */
public final class CsvWriter extends RowWriter {
  private final FormulaGuard guard;
  private final RowStyle style;
  private final char separator;

  /**
   * @param separator a comma or a tab
   */
  public CsvWriter(List<Column> columns, FormulaGuard guard, RowStyle style, char separator) {
    super(columns);
    this.guard = guard;
    this.style = style;
    this.separator = separator;
  }

  @Override
  public void head(ByteBuilder out) {
    out.append("network,station,time".replace(',', separator));
    for (Column column : columns) {
      out.append(separator);
      out.append(CsvText.field(style.heading(column), guard));
    }
    out.append('\n');
  }

  @Override
  byte[] station(StationKey key) {
    var text = new ByteBuilder(64);
    text.append(CsvText.field(key.network(), guard));
    text.append(separator);
    text.append(CsvText.field(key.station(), guard));
    text.append(separator);
    return text.toBytes();
  }

  @Override
  int writeTime(byte[] out, int pos, long micros) {
    return style.writeTime(out, pos, micros);
  }

  @Override
  void row(int row, byte[] station, byte[] network, long timeMicros, ByteBuilder out) {
    int cellsMax = (columns.size() + 1) * (DecimalText.BYTES_MAX + 1);
    byte[] o = out.reserve(station.length + Timestamps.BYTES_MAX + cellsMax);
    int at = putTime(o, put(o, out.size(), station), timeMicros);
    for (int i = 0; i < states.length; i++) {
      o[at++] = (byte) separator;
      byte[] own = states[i];
      if (own.length > 0) {
        int state = own[row];
        if (state >= 0) {
          at = DecimalText.write(o, at, digits[i][row], state);
        }
      } else if (state(i, row) >= 0) {
        out.advance(at);
        out.append(CsvText.field(text(i, row), guard));
        o = out.reserve(cellsMax);
        at = out.size();
      }
    }
    o[at] = '\n';
    out.advance(at + 1);
  }
}
