package org.mesohub.format.detect;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.FormatException;
import org.mesohub.format.FormatReader;
import org.mesohub.format.binary.container.CompressedReader;
import org.mesohub.format.binary.container.Compression;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.container.TarFiles;
import org.mesohub.format.binary.container.WeewxDatabaseReader;
import org.mesohub.format.binary.container.ZipReader;
import org.mesohub.format.binary.netcdf.NetcdfDetector;
import org.mesohub.format.binary.parquet.ParquetReader;
import org.mesohub.format.binary.workbook.Workbook;
import org.mesohub.format.binary.workbook.XlsReader;
import org.mesohub.format.source.bufr.BufrReader;
import org.mesohub.format.source.madis.Netcdf4Reader;
import org.mesohub.format.source.madis.NetcdfReader;

/**
 * Recognizes containers and binary formats by their first bytes. A signature of letters alone does
 * not count, because a table may begin with a station of that name.
 */
final class BinaryFormats {
  /** Bytes that decide. */
  static final int HEAD_BYTES = TarFiles.BLOCK_BYTES;

  private static final Pattern ZIP =
      Pattern.compile("PK(\\x03\\x04|\\x05\\x06|\\x07\\x08|00PK\\x03)");
  private static final Pattern BZIP2 = Pattern.compile("BZh[1-9](1AY&SY|\\x17rE8P\\x90)");

  /** A frame, or a skippable frame as pzstd writes first. */
  private static final Pattern ZSTD = Pattern.compile("\\(\\xb5/\\xfd|[P-_]\\*M\\x18");

  /** Classic, with 64-bit offsets, and with 64-bit data. */
  private static final Pattern NETCDF = Pattern.compile("CDF[\\x01\\x02\\x05]");

  /** The signature and the first field of a Thrift structure. */
  private static final Pattern PARQUET = Pattern.compile("PAR1[\\x00-\\x08\\x15-\\x1c]");

  /** The signature, the length and the edition. */
  private static final Pattern BUFR =
      Pattern.compile(UnsupportedFormats.BULLETIN + "BUFR...[\\x00-\\x04]", Pattern.DOTALL);

  /** NetCDF-4 is HDF5 inside. */
  private static final String HDF5 = "\u0089HDF\r\n\u001a\n";

  private BinaryFormats() {}

  /**
   * The reader for an input that is not text; null if it may be text.
   *
   * @param b {@link #HEAD_BYTES}, unless the input is shorter
   * @throws FormatException for a known format that is not supported
   */
  static @Nullable FormatReader reader(byte[] b, Layer layer) {
    if (b.length == HEAD_BYTES && TarFiles.isHeader(b)) {
      return new TarFiles(layer);
    }
    String head = new String(b, StandardCharsets.ISO_8859_1);
    if (head.startsWith("\u001f\u008b")) {
      return new CompressedReader(layer, Compression.GZIP);
    }
    if (begins(head, ZIP)) {
      return new ZipReader(layer, archive -> Workbook.read(archive, layer));
    }
    if (begins(head, XlsReader.SIGNATURE)) {
      return new XlsReader(layer);
    }
    if (begins(head, BZIP2)) {
      return new CompressedReader(layer, Compression.BZIP2);
    }
    if (head.startsWith("\u00fd7zXZ")) {
      return new CompressedReader(layer, Compression.XZ);
    }
    if (begins(head, ZSTD)) {
      return new CompressedReader(layer, Compression.ZSTD);
    }
    if (begins(head, PARQUET)) {
      return new ParquetReader(layer);
    }
    if (head.startsWith("SQLite format 3\0")) {
      return new WeewxDatabaseReader(layer);
    }
    if (head.startsWith(HDF5)) {
      return new Netcdf4Reader(layer);
    }
    if (begins(head, NETCDF)) {
      return new NetcdfDetector(layer, NetcdfReader::new);
    }
    if (begins(head, BUFR)) {
      return new BufrReader(layer.options(), layer.sink());
    }
    String unsupported = UnsupportedFormats.describe(head);
    if (unsupported != null) {
      throw new FormatException("input is " + unsupported);
    }
    return null;
  }

  private static boolean begins(String head, Pattern signature) {
    return signature.matcher(head).lookingAt();
  }
}
