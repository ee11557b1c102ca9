package org.mesohub.format;

import java.util.List;
import org.mesohub.observation.Column;

/** One JSON object per line, as in {@link JsonRows}. */
public final class NdjsonWriter extends JsonRows {
  /** Writes these columns, in this order. */
  public NdjsonWriter(List<Column> columns) {
    this(columns, RowStyle.DEFAULT);
  }

  public NdjsonWriter(List<Column> columns, RowStyle style) {
    super(columns, style);
  }

  @Override
  public void head(ByteBuilder out) {}

  @Override
  void row(int row, byte[] station, byte[] network, long timeMicros, ByteBuilder out) {
    super.row(row, station, network, timeMicros, out);
    out.append('\n');
  }
}
