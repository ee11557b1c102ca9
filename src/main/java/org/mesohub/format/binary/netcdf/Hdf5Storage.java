package org.mesohub.format.binary.netcdf;

import static org.mesohub.format.binary.netcdf.NetcdfTableReader.DECODING;

import io.jhdf.HdfFile;
import io.jhdf.api.dataset.ChunkedDataset;
import io.jhdf.dataset.DatasetBase;
import io.jhdf.object.datatype.DataType;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.container.Layer;
import org.mesohub.format.binary.netcdf.Header.Dimension;
import org.mesohub.format.binary.netcdf.Header.Variable;
import org.mesohub.format.read.LongValues;

/**
 * The data of a netCDF-4 file. Of each variable it holds the chunks that one index of the outer
 * dimension touches, so that each is decompressed once.
 */
public final class Hdf5Storage implements Storage {
  private final Map<String, DatasetBase> datasets;
  private final Hdf5Heap heap;
  private final long length;

  private Hdf5Storage(Map<String, DatasetBase> datasets, Hdf5Heap heap, long length) {
    this.datasets = datasets;
    this.heap = heap;
    this.length = length;
  }

  /** Reads a file of a length as a table. */
  public static void readTable(HdfFile file, long length, Layer layer) {
    var heap = new Hdf5Heap(file.getHdfBackingStorage());
    var root = new Hdf5Header(file, heap, layer.sink());
    new NetcdfTable(layer, root.header, new Hdf5Storage(root.datasets, heap, length)).read();
  }

  @Override
  public double capacityBytes() {
    return (double) length * Hdf5Datasets.DEFLATE_RATIO_MAX;
  }

  @Override
  public double heldBytes(Variable variable, @Nullable Dimension outer) {
    return DECODING.call(() -> new Chunks(variable, outer).heldBytes());
  }

  @Override
  public Elements open(Variable variable, @Nullable Dimension outer) {
    return DECODING.call(() -> new Chunks(variable, outer));
  }

  /** A dataset without chunks counts as one chunk, which stays in the mapped file. */
  private final class Chunks implements Elements {
    private final Variable variable;
    private final DatasetBase data;
    private final DataType stored;
    private final int elementBytes;

    /** What was written; a variable may be shorter than an unlimited dimension. */
    private final int[] size;

    private final int[] chunk;
    private final int outerAxis;
    private final int[] origin;
    private final Map<Long, ByteBuffer> held = new HashMap<>();
    private int heldOuter;
    private long currentKey = -1;

    /** Empty for a chunk that was never written. */
    private ByteBuffer current = ByteBuffer.allocate(0);

    /** Of the located element in its buffer, bytes. */
    private int offset;

    Chunks(Variable variable, @Nullable Dimension outer) {
      this.variable = variable;
      this.data = Objects.requireNonNull(datasets.get(variable.name()));
      this.stored = data.getDataType();
      this.elementBytes = stored.getSize();
      this.size = data.getDimensions();
      this.chunk = data instanceof ChunkedDataset chunked ? chunked.getChunkDimensions() : size;
      this.outerAxis = variable.shape().indexOf(outer);
      this.origin = new int[size.length];
      boolean isEmptyChunk =
          data instanceof ChunkedDataset && Arrays.stream(chunk).anyMatch(one -> one < 1);
      if (elementBytes < 1 || chunk.length != size.length || isEmptyChunk) {
        throw DECODING.damaged("a variable has chunks of an impossible shape");
      }
    }

    double heldBytes() {
      double values = 4.0 * elementBytes + 4.0 * variable.valueBytes();
      if (!(data instanceof ChunkedDataset)) {
        return values;
      }
      double chunkBytes = elementBytes;
      double all = 1;
      double touched = 1;
      for (int axis = 0; axis < size.length; axis++) {
        double count = Math.ceil((double) size[axis] / chunk[axis]);
        chunkBytes *= chunk[axis];
        all *= count;
        touched *= axis == outerAxis ? 1 : count;
      }
      return values
          + (touched + Hdf5Datasets.CHUNK_COPIES) * chunkBytes
          + (all + touched) * Hdf5Datasets.INDEX_ENTRY_BYTES;
    }

    @Override
    public double number(long index) {
      return DECODING.call(() -> {
        ByteBuffer from = locate(index);
        return from == null
            ? Double.NaN
            : Hdf5Datasets.number(variable.type(), stored, from, offset);
      });
    }

    @Override
    public String text(long index) {
      return DECODING.call(() -> elementBytes > 1 ? string(index) : characters(index));
    }

    private String string(long index) {
      ByteBuffer from = locate(index);
      return from == null ? "" : Hdf5Datasets.text(stored, from.slice(offset, elementBytes), heap);
    }

    private String characters(long index) {
      var bytes = new byte[(int) Math.min(variable.valueBytes(), 4L * LongValues.CHARS_MAX + 4)];
      int count = 0;
      while (count < bytes.length && (count == 0 || bytes[count - 1] != 0)) {
        ByteBuffer from = locate(index * variable.valueBytes() + count);
        bytes[count] = from == null ? 0 : from.get(offset);
        count++;
      }
      return Header.text(ByteBuffer.wrap(bytes), count);
    }

    /** The buffer that has an element, at {@link #offset}; null if it was never written. */
    private @Nullable ByteBuffer locate(long index) {
      long rest = index;
      long key = 0;
      long keyStride = 1;
      long within = 0;
      long stride = elementBytes;
      for (int axis = size.length - 1; axis >= 0; axis--) {
        long extent = variable.dimensions().get(axis).length();
        int at = (int) (rest % extent);
        if (at >= size[axis]) {
          return null;
        }
        rest /= extent;
        origin[axis] = at - at % chunk[axis];
        key += origin[axis] * keyStride;
        keyStride *= extent;
        within += (at - origin[axis]) * stride;
        stride *= chunk[axis];
      }
      if (key != currentKey) {
        if (outerAxis >= 0 && origin[outerAxis] != heldOuter) {
          held.clear();
          heldOuter = origin[outerAxis];
        }
        current = held.computeIfAbsent(key, any -> load());
        currentKey = key;
      }
      offset = Math.toIntExact(within);
      return current.limit() == 0 ? null : current;
    }

    private ByteBuffer load() {
      if (data instanceof ChunkedDataset) {
        byte[] bytes = Hdf5Datasets.chunk(data, origin);
        return ByteBuffer.wrap(bytes == null ? new byte[0] : bytes);
      }
      return data.isEmpty() ? ByteBuffer.allocate(0) : data.getDataBuffer().slice();
    }
  }
}
