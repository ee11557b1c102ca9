package org.mesohub.format.source.madis;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import org.mesohub.format.ArrayInput;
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

  /** The input begins with the first byte of the file; the header's own bytes are skipped. */
  public NetcdfReader(Header header, ReaderOptions options, RowSink sink) {
    this.filler = new BatchFiller(options, sink);
    this.layout = RecordLayout.of(header);
    this.rows = new MadisRowParser(layout.variables(), this::table, filler, sink);
    this.declared = header.records();
  }

  @Override
  public String read(InputStream input) throws IOException {
    var in = new BufferedInputStream(input, ArrayInput.PIECE_BYTES);
    long offset = readFixed(in);
    var record = new byte[layout.recordBytes()];
    for (long records = 0; declared < 0 || records < declared; offset += record.length) {
      int length = in.readNBytes(record, 0, record.length);
      if (length == 0 && declared < 0) {
        break;
      }
      if (length < record.length) {
        throw new FormatException(
            "the netCDF file ends in record "
                + (records + 1)
                + ": it is truncated, send the complete file",
            offset);
      }
      rows.record(record, 0, ++records);
    }
    filler.flush();
    return "madis";
  }

  /** Reads what precedes the records, and returns its length. */
  private long readFixed(InputStream in) throws IOException {
    var piece = new byte[ArrayInput.PIECE_BYTES];
    long offset = 0;
    int count;
    while ((count =
            in.readNBytes(piece, 0, Math.clamp(layout.recordsAt() - offset, 0, piece.length)))
        > 0) {
      for (RecordLayout.Fixed fixed : layout.table().values()) {
        fixed.fill(offset, piece, 0, count);
      }
      offset += count;
    }
    return offset;
  }

  private ProviderTable table() {
    Map<String, FixedVariable> variables = new HashMap<>();
    layout.table().forEach((name, fixed) -> variables.put(name, fixed.variable()));
    return new ProviderTable(variables);
  }
}
