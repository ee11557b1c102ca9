package org.mesohub.format.binary.netcdf;

import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.commons.lang3.ArrayUtils;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ArrayInput;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.binary.container.Layer;

/**
 * Parses the header of a classic netCDF file and chooses its reader: a file with a CF time
 * coordinate is a table, and any other goes to the reader of MADIS.
 */
public final class NetcdfDetector implements FormatReader {
  /** Opens the reader of MADIS, which then reads the file from its first byte. */
  public interface Madis {
    FormatReader open(Header header, ReaderOptions options, RowSink sink);
  }

  private static final int FIRST_BYTES = 8 << 10;

  private final Layer layer;
  private final Madis madis;

  public NetcdfDetector(Layer layer, Madis madis) {
    this.layer = layer;
    this.madis = madis;
  }

  @Override
  public String read(InputStream in) throws IOException {
    byte[] head = {};
    // Doubling the length at which the header is parsed keeps the work linear.
    for (int length = FIRST_BYTES; ; length *= 2) {
      head = ArrayUtils.addAll(head, in.readNBytes(length - head.length));
      Header header = parse(head);
      if (header != null) {
        return reader(header).read(ArrayInput.rewound(head, in));
      }
      if (head.length < length) {
        throw new FormatException(
            "the netCDF file ends in its header: it is truncated, send the complete file");
      }
      if (length >= Header.BYTES_MAX) {
        throw new FormatException(
            "the netCDF header has more than " + Header.BYTES_MAX + " bytes", length);
      }
    }
  }

  /** Null if the header is incomplete. */
  private static @Nullable Header parse(byte[] head) {
    try {
      return Header.parse(ByteBuffer.wrap(head));
    } catch (BufferUnderflowException e) {
      return null;
    }
  }

  private FormatReader reader(Header header) {
    return header.variable("observationTime") != null || TimeAxis.find(header) == null
        ? madis.open(header, layer.options(), layer.sink())
        : new NetcdfTableReader(layer, header);
  }
}
