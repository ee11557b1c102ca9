package org.mesohub.format.binary.netcdf;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.container.Layer;

/**
 * Buffers the header of a classic netCDF file and chooses its reader: a file with a CF time
 * coordinate is a table, and any other goes to the reader of MADIS.
 */
public final class NetcdfDetector implements FormatReader {
  /** Opens the reader of MADIS, which is then fed the file from its first byte. */
  public interface Madis {
    FormatReader open(Header header, ReaderOptions options, RowSink sink);
  }

  private final Layer layer;
  private final Madis madis;
  private ByteBuilder held = new ByteBuilder(8 << 10);

  /** Length at which the header is parsed next; doubling keeps the work linear. */
  private int attemptAt = 8 << 10;

  private @Nullable FormatReader reader;

  public NetcdfDetector(Layer layer, Madis madis) {
    this.layer = layer;
    this.madis = madis;
  }

  @Override
  public String format() {
    return reader == null ? "" : reader.format();
  }

  @Override
  public void feed(byte[] buf, int off, int len) {
    int at = off;
    while (reader == null && at < off + len) {
      int step = Math.min(off + len - at, attemptAt - held.size());
      held.append(buf, at, step);
      at += step;
      if (held.size() == attemptAt) {
        if (!choose() && attemptAt >= Header.BYTES_MAX) {
          throw new FormatException(
              "the netCDF header has more than " + Header.BYTES_MAX + " bytes", attemptAt);
        }
        attemptAt *= 2;
      }
    }
    if (reader != null) {
      reader.feed(buf, at, off + len - at);
    }
  }

  @Override
  public void finish() {
    if (reader == null && !choose()) {
      throw new FormatException(
          "the netCDF file ends in its header: it is truncated, send the complete file");
    }
    if (reader != null) {
      reader.finish();
    }
  }

  @Override
  public void close() {
    if (reader != null) {
      reader.close();
    }
  }

  /**
   * Opens the reader; false if the header is still incomplete.
   *
   * @throws FormatException if the header is damaged, or the chosen reader refuses it
   */
  private boolean choose() {
    Header header;
    try {
      header = Header.parse(ByteBuffer.wrap(held.array(), 0, held.size()));
    } catch (BufferUnderflowException e) {
      return false;
    }
    FormatReader chosen =
        header.variable("observationTime") != null || TimeAxis.find(header) == null
            ? madis.open(header, layer.options(), layer.sink())
            : new NetcdfTableReader(layer, header);
    reader = chosen;
    chosen.feed(held.array(), 0, held.size());
    held = new ByteBuilder(0);
    return true;
  }
}
