package org.mesohub.format.binary.netcdf;

import io.jhdf.object.message.FilterPipelineMessage.FilterInfo;
import java.util.Arrays;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.mesohub.format.FormatException;

/**
 * Decodes the HDF5 chunk filters that netCDF-4 uses: deflate, shuffle and Fletcher's checksum. The
 * library's own filters decompress without a size limit.
 */
final class Hdf5Filters {
  private static final int DEFLATE = 1;
  private static final int SHUFFLE = 2;
  private static final int FLETCHER32 = 3;
  private static final int CHECKSUM_BYTES = 4;

  private Hdf5Filters() {}

  /**
   * @param filters in the order in which they were applied
   * @param length bytes of a chunk, without which it is damaged
   */
  static byte[] unpacked(byte[] chunk, List<FilterInfo> filters, int length) {
    byte[] bytes = chunk;
    for (int i = filters.size() - 1; i >= 0; i--) {
      FilterInfo filter = filters.get(i);
      bytes =
          switch (filter.getId()) {
            case DEFLATE -> inflated(bytes, length + CHECKSUM_BYTES);
            case SHUFFLE -> ordered(bytes, filter.getData()[0]);
            case FLETCHER32 -> Arrays.copyOf(bytes, bytes.length - CHECKSUM_BYTES);
            default ->
                throw new FormatException(
                    "the netCDF-4 file is compressed with %s (filter %d); recompress it with deflate (nccopy -F none IN OUT)"
                        .formatted(filter.getName(), filter.getId()));
          };
    }
    if (bytes.length != length) {
      throw new IllegalArgumentException(bytes.length + " bytes in a chunk of " + length);
    }
    return bytes;
  }

  private static byte[] inflated(byte[] packed, int bytesMax) {
    var inflater = new Inflater();
    try {
      inflater.setInput(packed);
      byte[] out = new byte[bytesMax];
      int length = 0;
      int more = 1;
      while (more > 0) {
        more = inflater.inflate(out, length, bytesMax - length);
        length += more;
      }
      return Arrays.copyOf(out, length);
    } catch (DataFormatException e) {
      throw new IllegalArgumentException("a chunk cannot be decompressed", e);
    } finally {
      inflater.end();
    }
  }

  /** First bytes of all elements come first, then all second ones. */
  private static byte[] ordered(byte[] shuffled, int elementBytes) {
    int count = shuffled.length / elementBytes;
    byte[] ordered = shuffled.clone(); // what is left over at the end stays where it is
    for (int i = 0, from = 0; i < elementBytes && count > 0; i++) {
      for (int element = 0; element < count; element++) {
        ordered[element * elementBytes + i] = shuffled[from++];
      }
    }
    return ordered;
  }
}
