package org.mesohub.format.binary.netcdf;

import io.jhdf.GlobalHeap;
import io.jhdf.Utils;
import io.jhdf.storage.HdfBackingStorage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.Map;

/** Reads HDF5's values of variable length, without the library's unbounded copies. */
final class Hdf5Heap {
  private static final int COLLECTIONS_MAX = 4;
  private static final int TEXT_BYTES_MAX = 64 << 10;

  private final HdfBackingStorage file;
  private final Map<Long, GlobalHeap> collections = new HashMap<>();

  Hdf5Heap(HdfBackingStorage file) {
    this.file = file;
  }

  /** The text of a reference, truncated if it is very long. */
  String text(ByteBuffer reference) {
    ByteBuffer value = value(reference);
    var bytes = new byte[Math.min(value.remaining(), TEXT_BYTES_MAX)];
    value.get(bytes);
    return Header.text(ByteBuffer.wrap(bytes), bytes.length);
  }

  /** The first address in the list of a reference; -1 if it is empty. */
  long address(ByteBuffer reference) {
    ByteBuffer value = value(reference);
    return value.hasRemaining()
        ? Utils.readBytesAsUnsignedLong(value, file.getSizeOfOffsets())
        : -1;
  }

  /** A reference has a length, the address of a collection, and an index in it. */
  private ByteBuffer value(ByteBuffer reference) {
    if (reference.order(ByteOrder.LITTLE_ENDIAN).getInt() == 0) {
      return ByteBuffer.allocate(0);
    }
    long address = Utils.readBytesAsUnsignedLong(reference, file.getSizeOfOffsets());
    if (collections.size() == COLLECTIONS_MAX && !collections.containsKey(address)) {
      collections.clear();
    }
    return collections
        .computeIfAbsent(address, at -> new GlobalHeap(file, at))
        .getObjectData(reference.getInt())
        .order(ByteOrder.LITTLE_ENDIAN);
  }
}
