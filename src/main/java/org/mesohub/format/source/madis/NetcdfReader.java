package org.mesohub.format.source.madis;

import java.util.HashMap;
import java.util.Map;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.netcdf.Header;
import org.mesohub.format.read.BatchFiller;

/**
 * Reads netCDF classic files of MADIS as they arrive: a header, then a record for each observation.
 * It holds the provider table and one record at a time.
 */
public final class NetcdfReader implements FormatReader {
  private final BatchFiller filler;
  private final RecordLayout layout;
  private final MadisRowParser rows;

  /** Number of records; -1 if the writer did not set it. */
  private final long declared;

  /** A record that spans pieces of input. */
  private final byte[] held;

  private int heldLength;

  /** Offset in the file of the next byte of its data. */
  private long offset;

  private long records;

  /** The input begins with the first byte of the file; the header's own bytes are skipped. */
  public NetcdfReader(Header header, ReaderOptions options, RowSink sink) {
    this.filler = new BatchFiller(options, sink);
    this.layout = RecordLayout.of(header);
    this.rows = new MadisRowParser(layout.variables(), this::table, filler, sink);
    this.declared = header.records();
    this.held = new byte[layout.recordBytes()];
  }

  @Override
  public String format() {
    return "madis";
  }

  @Override
  public void finish() {
    if (heldLength > 0 || declared > records) {
      throw new FormatException(
          "the netCDF file ends in record "
              + (records + 1)
              + ": it is truncated, send the complete file",
          offset);
    }
    filler.flush();
  }

  private ProviderTable table() {
    Map<String, FixedVariable> variables = new HashMap<>();
    layout.table().forEach((name, fixed) -> variables.put(name, fixed.variable()));
    return new ProviderTable(variables);
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    int at = off;
    int end = off + len;
    if (offset < layout.recordsAt()) {
      long skipped = Math.min(end - at, layout.recordsAt() - offset);
      for (RecordLayout.Fixed fixed : layout.table().values()) {
        fixed.fill(offset, buf, at, (int) skipped);
      }
      offset += skipped;
      at += (int) skipped;
    }
    int size = held.length;
    while (at < end && (declared < 0 || records < declared)) {
      if (heldLength == 0 && end - at >= size) {
        record(buf, at);
        at += size;
        continue;
      }
      int step = Math.min(end - at, size - heldLength);
      System.arraycopy(buf, at, held, heldLength, step);
      heldLength += step;
      at += step;
      if (heldLength == size) {
        heldLength = 0;
        record(held, 0);
      }
    }
  }

  private void record(byte[] buf, int at) {
    records++;
    offset += held.length;
    rows.record(buf, at, records);
  }
}
