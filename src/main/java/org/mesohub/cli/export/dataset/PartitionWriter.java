package org.mesohub.cli.export.dataset;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.ParquetChunkBuilder;
import org.mesohub.format.ParquetFile;
import org.mesohub.observation.StationKey;
import org.mesohub.support.hash.Sha256;

/** Writes rows into one Parquet file, holding one row group and the footer. */
final class PartitionWriter {
  /** Heap at which a row group ends early. */
  private static final int GROUP_BYTES_MAX = 48 << 20;

  /** The same in cells, since nulls take a bit each. */
  private static final int GROUP_CELLS_MAX = 1 << 27;

  private static final int FOOTER_BYTES_MAX = 48 << 20;

  private final ExportSchema schema;
  private final OutputStream out;
  private final ParquetFile file;
  private final ParquetChunkBuilder[] chunks;
  private final int rowsMax;
  private final ByteBuilder buffer = new ByteBuilder(1 << 16);
  private final MessageDigest digest = Sha256.newDigest();
  private ByteBuffer network = ByteBuffer.allocate(0);
  private ByteBuffer station = network;
  private int rows;
  private long bytes;

  PartitionWriter(ExportSchema schema, OutputStream out) {
    this.schema = schema;
    this.out = out;
    this.file = new ParquetFile(schema.fields());
    this.chunks = new ParquetChunkBuilder[schema.fields().size()];
    this.rowsMax = Math.min(ParquetChunkBuilder.ROWS_MAX, GROUP_CELLS_MAX / chunks.length);
    file.head(buffer);
    startGroup();
  }

  /** Sets the station of the following rows. */
  void station(StationKey key) {
    network = ByteBuffer.wrap(key.network().getBytes(StandardCharsets.UTF_8));
    station = ByteBuffer.wrap(key.station().getBytes(StandardCharsets.UTF_8));
  }

  /** Sets a cell of the current row, as {@link ParquetChunkBuilder#add} takes it. */
  void cell(int position, Object value) {
    bytes += chunks[position].add(rows, value);
  }

  void endRow(long timeMicros) throws IOException {
    cell(0, network);
    cell(1, station);
    cell(2, timeMicros);
    rows++;
    if (rows == rowsMax || bytes >= GROUP_BYTES_MAX) {
      endGroup();
    }
  }

  /** Ends the file and returns its SHA-256. */
  String finish() throws IOException {
    if (rows > 0) {
      endGroup();
    }
    file.tail(schema.metadata(), buffer);
    flush();
    return HexFormat.of().formatHex(digest.digest());
  }

  private void startGroup() {
    Arrays.setAll(chunks, i -> new ParquetChunkBuilder(schema.fields().get(i).type()));
    rows = 0;
    bytes = 0;
  }

  private void endGroup() throws IOException {
    file.rowGroup(rows, column -> chunks[column].build(rows), buffer);
    if (file.footerBytes() > FOOTER_BYTES_MAX) {
      throw new ExportException(
          "a month has too many rows for one file of %d columns; select fewer with --var or --network"
              .formatted(chunks.length));
    }
    flush();
    startGroup();
  }

  private void flush() throws IOException {
    digest.update(buffer.array(), 0, buffer.size());
    out.write(buffer.array(), 0, buffer.size());
    buffer.clear();
  }
}
