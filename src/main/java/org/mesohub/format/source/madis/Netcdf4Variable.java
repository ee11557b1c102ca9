package org.mesohub.format.source.madis;

import io.jhdf.api.Dataset;
import io.jhdf.api.dataset.ChunkedDataset;
import io.jhdf.dataset.DatasetBase;
import io.jhdf.exceptions.HdfException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.netcdf.Hdf5Datasets;
import org.mesohub.format.binary.netcdf.Header.Type;

/**
 * A record variable of a netCDF-4 file: an HDF5 dataset whose first dimension counts records. Holds
 * as many records as a chunk of the file has.
 */
final class Netcdf4Variable {
  /** Largest attribute that is read, bytes; its stated size is allocated unchecked. */
  private static final int ATTRIBUTE_BYTES_MAX = 1 << 16;

  /** Limits of a variable of the provider table, which is read whole. */
  private static final int TABLE_CHUNK_BYTES_MAX = 4 << 20;

  private static final int TABLE_CHUNKS_MAX = 1 << 15;

  private final DatasetBase data;
  private final Type type;
  private final boolean littleEndian;
  private final int elementBytes;

  /** Elements in a record. */
  private final int elements;

  private final int records;

  /** Records that were written; the rest is {@link #fill}. */
  private final int written;

  /** Records and elements in a chunk; all of them where there are no chunks. */
  private final int chunkRecords;

  private final int chunkElements;
  private final byte[] fill;

  /** Records from {@link #heldFrom} to before {@link #heldTo}. */
  private ByteBuffer held = ByteBuffer.allocate(0);

  private int heldFrom;
  private int heldTo;

  private Netcdf4Variable(DatasetBase data, Type type, long[] size) {
    this.data = data;
    this.type = type;
    this.elementBytes = data.getDataType().getSize();
    this.littleEndian = Hdf5Datasets.isLittleEndian(data.getDataType());
    this.records = Math.toIntExact(size[0]);
    this.written = data.isEmpty() ? 0 : records;
    this.elements = size.length == 1 ? 1 : Math.toIntExact(size[1]);
    int[] chunk = data instanceof ChunkedDataset chunked ? chunked.getChunkDimensions() : null;
    this.chunkRecords = chunk == null ? records : chunk[0];
    this.chunkElements = chunk == null || size.length == 1 ? elements : chunk[1];
    if (elementBytes < 1 || (chunk != null && (chunkRecords < 1 || chunkElements < 1))) {
      throw new HdfException("empty chunk in " + data.getName());
    }
    if (elementBytes > RecordLayout.RECORD_BYTES_MAX) {
      throw new HdfException("a value of " + data.getName() + " has " + elementBytes + " bytes");
    }
    this.fill = Hdf5Datasets.fill(data);
  }

  /** That of a dataset; null when it has no numbers or texts, or not for each record. */
  static @Nullable Netcdf4Variable of(Dataset dataset) {
    Type type = Hdf5Datasets.type(dataset.getDataType());
    long[] size = dataset.getDimensionsAsLong();
    return type != null
            && (size.length == 1 || size.length == 2)
            && dataset instanceof DatasetBase base
        ? new Netcdf4Variable(base, type, size)
        : null;
  }

  int records() {
    return records;
  }

  /** Length of its part of a record. */
  long bytes() {
    return (long) elements * elementBytes;
  }

  /** What is held while records are read one after the other. */
  long heldBytes() {
    return data instanceof ChunkedDataset
        ? (long)
            Math.min(
                Integer.MAX_VALUE,
                (double) Math.max(elements, chunkElements) * chunkRecords * elementBytes)
        : 0;
  }

  /** Chunks that its dimensions imply; the library indexes all of them at the first read. */
  long chunks() {
    return data instanceof ChunkedDataset && written > 0
        ? (long)
            Math.min(
                Integer.MAX_VALUE,
                Math.ceil((double) records / chunkRecords)
                    * Math.ceil((double) elements / chunkElements))
        : 0;
  }

  /** As a classic header has it, for records in which it begins at an offset. */
  RecordLayout.Variable described(int at) {
    Double fillValue = attribute("_FillValue") instanceof Double told ? told : null;
    if (fillValue == null && type != Type.CHAR) {
      byte[] record = new byte[elementBytes];
      put(ByteBuffer.wrap(fill), 0, record, 0);
      fillValue = type.read(record, 0);
    }
    return new RecordLayout.Variable(
        type,
        (int) (type == Type.CHAR ? bytes() : elements),
        at,
        attribute("units") instanceof String units ? units.strip() : "",
        fillValue,
        attribute("missing_value") instanceof Double missing ? missing : null,
        Packing.of(data.getName(), attribute("scale_factor"), attribute("add_offset")));
  }

  /** All its data, for a variable whose first dimension counts the entries of a table. */
  FixedVariable fixed() {
    String name = data.getName();
    byte[] all = FixedVariable.allocate(name, Math.multiplyExact(bytes(), records));
    if (heldBytes() > TABLE_CHUNK_BYTES_MAX || chunks() > TABLE_CHUNKS_MAX) {
      throw new HdfException("the chunks of " + name + " are too large or too many");
    }
    for (int entry = 0; entry < records && all.length > 0; entry++) {
      copy(entry, all, entry * (int) bytes());
    }
    Map<String, String> texts = new HashMap<>();
    for (String key : data.getAttributes().keySet()) {
      if (key.startsWith("value") && attribute(key) instanceof String text) {
        texts.put(key, text);
      }
    }
    return new FixedVariable(type, records, texts, all);
  }

  /** A text, or the first number as a Double; null for none. */
  private @Nullable Object attribute(String name) {
    var attribute = data.getAttribute(name);
    if (attribute == null || attribute.isEmpty()) {
      return null;
    }
    if (attribute.getSize() > ATTRIBUTE_BYTES_MAX
        || attribute.getSizeInBytes() > ATTRIBUTE_BYTES_MAX) {
      throw new HdfException("the attribute " + name + " of " + data.getName() + " is too long");
    }
    Object value = attribute.getData();
    Object first = value.getClass().isArray() ? java.lang.reflect.Array.get(value, 0) : value;
    return first instanceof Number number ? (Object) number.doubleValue() : first;
  }

  /** Writes the value of a record, counted from 0, as classic files have it: big-endian. */
  void copy(int number, byte[] record, int at) {
    if (number >= written) { // what was added later need not be there in every variable
      for (int i = 0; i < elements; i++) {
        put(ByteBuffer.wrap(fill), 0, record, at + i * elementBytes);
      }
      return;
    }
    if (number < heldFrom || number >= heldTo) {
      hold(number);
    }
    int from = (number - heldFrom) * elements * elementBytes;
    for (int i = 0; i < elements; i++) {
      put(held, from + i * elementBytes, record, at + i * elementBytes);
    }
  }

  private void put(ByteBuffer from, int offset, byte[] to, int at) {
    for (int i = 0; i < elementBytes; i++) {
      to[at + i] = from.get(offset + (littleEndian ? elementBytes - 1 - i : i));
    }
  }

  private void hold(int number) {
    if (data instanceof ChunkedDataset) {
      heldFrom = number - number % chunkRecords;
      heldTo = Math.min(records, heldFrom + chunkRecords);
      held = ByteBuffer.allocate(0); // frees the last chunk before the next is unpacked
      held = readChunks();
    } else {
      heldFrom = 0;
      heldTo = records;
      held = data.getDataBuffer();
    }
  }

  private ByteBuffer filled(int count) {
    ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(bytes() * count));
    while (all.hasRemaining()) {
      all.put(fill);
    }
    return all;
  }

  /** The chunks beside one another that have the records. */
  private ByteBuffer readChunks() {
    boolean flat = data.getDimensionsAsLong().length == 1;
    int count = heldTo - heldFrom;
    ByteBuffer all = filled(count);
    for (int from = 0; from < elements; from += chunkElements) {
      byte[] chunk =
          Hdf5Datasets.chunk(data, flat ? new int[] {heldFrom} : new int[] {heldFrom, from});
      int width = Math.min(chunkElements, elements - from) * elementBytes;
      for (int i = 0; chunk != null && i < count; i++) {
        all.put(
            (i * elements + from) * elementBytes, chunk, i * chunkElements * elementBytes, width);
      }
    }
    return all;
  }
}
