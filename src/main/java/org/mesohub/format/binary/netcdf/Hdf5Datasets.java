package org.mesohub.format.binary.netcdf;

import io.jhdf.api.dataset.ChunkedDataset;
import io.jhdf.dataset.DatasetBase;
import io.jhdf.exceptions.HdfException;
import io.jhdf.object.datatype.DataType;
import io.jhdf.object.datatype.FixedPoint;
import io.jhdf.object.datatype.FloatingPoint;
import io.jhdf.object.datatype.OrderedDataType;
import io.jhdf.object.datatype.StringData;
import io.jhdf.object.datatype.VariableLength;
import io.jhdf.object.message.FillValueMessage;
import io.jhdf.object.message.FilterPipelineMessage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.netcdf.Header.Type;

/** The types, fill values and chunks of HDF5 datasets, for the readers of netCDF-4. */
public final class Hdf5Datasets {
  /** Copies of a chunk that exist while it is unpacked. */
  public static final int CHUNK_COPIES = 2;

  /** Heap of a chunk in the library's index, bytes. */
  public static final int INDEX_ENTRY_BYTES = 160;

  /** The best ratio of deflate, by which the length of a file bounds its data. */
  public static final int DEFLATE_RATIO_MAX = 1_032;

  private Hdf5Datasets() {}

  /** The classic type of numbers, or of texts of a fixed length; null for any other. */
  public static @Nullable Type type(DataType type) {
    if (type instanceof FixedPoint number) {
      return switch (number.getSize()) {
        case 1 -> number.isSigned() ? Type.BYTE : Type.UBYTE;
        case 2 -> number.isSigned() ? Type.SHORT : Type.USHORT;
        case 4 -> number.isSigned() ? Type.INT : Type.UINT;
        case 8 -> number.isSigned() ? Type.INT64 : Type.UINT64;
        default -> null;
      };
    }
    if (type instanceof FloatingPoint) {
      return type.getSize() == Type.DOUBLE.bytes
          ? Type.DOUBLE
          : type.getSize() == Type.FLOAT.bytes ? Type.FLOAT : null;
    }
    return type instanceof StringData ? Type.CHAR : null;
  }

  /** As {@link #type}, with strings as texts. */
  static @Nullable Type tableType(DataType type) {
    return type instanceof VariableLength list && list.isVariableLengthString()
        ? Type.CHAR
        : type(type);
  }

  public static boolean isLittleEndian(DataType type) {
    return type instanceof OrderedDataType ordered
        && ordered.getByteOrder().equals(ByteOrder.LITTLE_ENDIAN);
  }

  static double number(Type type, DataType stored, ByteBuffer from, int offset) {
    var bytes = new byte[type.bytes];
    boolean isReversed = isLittleEndian(stored);
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = from.get(offset + (isReversed ? bytes.length - 1 - i : i));
    }
    return type.read(bytes, 0);
  }

  /** The text of one element. */
  static String text(DataType stored, ByteBuffer element, Hdf5Heap heap) {
    if (stored instanceof VariableLength) {
      return heap.text(element);
    }
    var bytes = new byte[element.remaining()];
    element.get(bytes);
    return Header.text(ByteBuffer.wrap(bytes), bytes.length);
  }

  /** What an element has that was never written; zeros unless the file says otherwise. */
  public static byte[] fill(DatasetBase data) {
    byte[] fill = new byte[data.getDataType().getSize()];
    if (data.getHeader().hasMessageOfType(FillValueMessage.class)) {
      var message = data.getHeader().getMessageOfType(FillValueMessage.class);
      if (message.isFillValueDefined() && message.getFillValue().remaining() == fill.length) {
        message.getFillValue().duplicate().get(fill);
      }
    }
    return fill;
  }

  /** The unpacked chunk that begins at an element; null if it was never written. */
  public static byte @Nullable [] chunk(DatasetBase data, int[] origin) {
    var chunked = (ChunkedDataset) data;
    ByteBuffer packed;
    try {
      packed = chunked.getRawChunkBuffer(origin);
    } catch (HdfException e) {
      if (String.valueOf(e.getMessage()).startsWith("No chunk with offset")) {
        return null; // the library reports an absent chunk in no other way
      }
      throw e;
    }
    byte[] bytes = new byte[packed.remaining()];
    packed.get(bytes);
    var header = data.getHeader();
    return Hdf5Filters.unpacked(
        bytes,
        header.hasMessageOfType(FilterPipelineMessage.class)
            ? header.getMessageOfType(FilterPipelineMessage.class).getFilters()
            : List.of(),
        Arrays.stream(chunked.getChunkDimensions())
            .reduce(data.getDataType().getSize(), Math::multiplyExact));
  }
}
