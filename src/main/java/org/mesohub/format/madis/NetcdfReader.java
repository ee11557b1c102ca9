package org.mesohub.format.madis;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.BatchFiller;

/**
 * Reads netCDF classic files of MADIS as they arrive: a header, then a record for each observation.
 * What is held is the header, the provider table, and one record at a time.
 */
public final class NetcdfReader implements FormatReader {
  /** Longest header read, bytes; that of a MADIS file with 186 variables has 70 KB. */
  static final int HEADER_BYTES_MAX = 4 << 20;

  /** Longest record read, bytes; one of MADIS has 2 KB. */
  static final int RECORD_BYTES_MAX = 1 << 20;

  private static final int HEADER_BYTES_FIRST = 8 << 10;

  private final BatchFiller filler;
  private final RowSink sink;
  private byte[] held = new byte[HEADER_BYTES_FIRST];
  private int heldLength;
  private @Nullable NetcdfHeader header;
  private @Nullable MadisRowParser rows;

  /** Offset in the file of the next byte of its data. */
  private long offset;

  private long records;

  public NetcdfReader(ReaderOptions options, RowSink sink) {
    this.filler = new BatchFiller(options, sink);
    this.sink = sink;
  }

  @Override
  public String format() {
    return "madis";
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    int at = off;
    int end = off + len;
    while (header == null && at < end) {
      int step = Math.min(end - at, held.length - heldLength);
      System.arraycopy(buf, at, held, heldLength, step);
      heldLength += step;
      at += step;
      if (heldLength == held.length && !parsed()) {
        if (held.length >= HEADER_BYTES_MAX) {
          throw new FormatException(
              "the netCDF header has more than " + HEADER_BYTES_MAX + " bytes", heldLength);
        }
        held = Arrays.copyOf(held, held.length * 2);
      }
    }
    if (header != null && at < end) {
      data(header, buf, at, end);
    }
  }

  @Override
  public void finish() {
    if (header == null && !parsed()) {
      throw truncated("its header");
    }
    NetcdfHeader known = header;
    boolean missing = known != null && known.records() > records;
    if (heldLength > 0 || missing) {
      throw truncated("record " + (records + 1));
    }
    filler.flush();
  }

  private FormatException truncated(String where) {
    return new FormatException(
        "the netCDF file ends in " + where + ": it is truncated, send the complete file", offset);
  }

  /** Whether the header was whole; what came after it has been read then. */
  private boolean parsed() {
    NetcdfHeader found;
    try {
      found = NetcdfHeader.parse(held, heldLength);
    } catch (NetcdfHeader.IncompleteException e) {
      return false;
    }
    header = found;
    rows = new MadisRowParser(found.variables(), () -> table(found), filler, sink);
    byte[] first = held;
    int length = heldLength;
    held = new byte[(int) found.recordBytes()];
    heldLength = 0;
    data(found, first, 0, length);
    return true;
  }

  private static ProviderTable table(NetcdfHeader header) {
    Map<String, FixedVariable> variables = new HashMap<>();
    header.table().forEach((name, fixed) -> variables.put(name, fixed.variable()));
    return new ProviderTable(variables);
  }

  private void data(NetcdfHeader known, byte[] buf, int off, int end) {
    int at = off;
    if (offset < known.recordsAt()) {
      long skipped = Math.min(end - at, known.recordsAt() - offset);
      for (NetcdfHeader.Fixed fixed : known.table().values()) {
        fixed.fill(offset, buf, at, (int) skipped);
      }
      offset += skipped;
      at += (int) skipped;
    }
    int size = held.length;
    while (at < end && (known.records() < 0 || records < known.records())) {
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
    if (rows != null) {
      rows.record(buf, at, records);
    }
  }
}
