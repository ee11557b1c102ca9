package org.mesohub.format.netcdf;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.container.Layer;
import org.mesohub.format.container.TextReaders;

/**
 * Buffers the header of a classic netCDF file and chooses its reader: a file with a CF time
 * coordinate is a table, and any other goes to the reader of MADIS.
 */
public final class NetcdfDetector implements FormatReader {
  private static final int HEADER_BYTES_MAX = 4 << 20;

  private final Layer layer;
  private final TextReaders texts;
  private final BiFunction<ReaderOptions, RowSink, FormatReader> madis;
  private ByteBuilder held = new ByteBuilder(8 << 10);

  /** Length at which the header is parsed next; doubling keeps the work linear. */
  private int attemptAt = 8 << 10;

  private @Nullable FormatReader reader;

  public NetcdfDetector(
      Layer layer, TextReaders texts, BiFunction<ReaderOptions, RowSink, FormatReader> madis) {
    this.layer = layer;
    this.texts = texts;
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
        choose(attemptAt >= HEADER_BYTES_MAX);
        attemptAt *= 2;
      }
    }
    if (reader != null) {
      reader.feed(buf, at, off + len - at);
    }
  }

  @Override
  public void finish() {
    if (reader == null) {
      choose(true);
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
   * @param last whether no more of the header will come
   * @throws FormatException if the chosen reader refuses the header
   */
  private void choose(boolean last) {
    Header header = null;
    try {
      header = Header.parse(ByteBuffer.wrap(held.array(), 0, held.size()));
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      // The reader of MADIS explains what is wrong with a header that stays unreadable.
      if (!last && e instanceof BufferUnderflowException) {
        return;
      }
    }
    Header.Variable time =
        header == null || header.variable("observationTime") != null ? null : TimeAxis.find(header);
    FormatReader chosen =
        header == null || time == null
            ? madis.apply(layer.options(), layer.sink())
            : new NetcdfTableReader(layer, texts, header, time);
    reader = chosen;
    chosen.feed(held.array(), 0, held.size());
    held = new ByteBuilder(0);
  }
}
