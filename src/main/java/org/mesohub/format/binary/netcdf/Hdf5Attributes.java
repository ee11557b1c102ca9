package org.mesohub.format.binary.netcdf;

import io.jhdf.Constants;
import io.jhdf.ObjectHeader;
import io.jhdf.Utils;
import io.jhdf.btree.BTreeV2;
import io.jhdf.btree.record.AttributeNameForIndexedAttributesRecord;
import io.jhdf.object.message.AttributeInfoMessage;
import io.jhdf.object.message.AttributeMessage;
import io.jhdf.storage.HdfBackingStorage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the attributes of an HDF5 object. More than eight lie in a fractal heap (HDF5 File Format
 * Specification, III.G), which the library cannot read if a long text made it skip blocks.
 */
final class Hdf5Attributes {
  /** Bytes of the heap's header before its statistics. */
  private static final int PREFIX_BYTES = 14;

  /** A block's signature and version. */
  private static final int SIGNATURE_BYTES = 5;

  /** The signature FHDB. */
  private static final int DIRECT_BLOCK = 0x42444846;

  private final HdfBackingStorage file;
  private final int width;
  private final long firstBlockBytes;
  private final int offsetBytes;
  private final long root;
  private final int rows;

  private Hdf5Attributes(HdfBackingStorage file, long address) {
    int length = file.getSizeOfLengths();
    int offset = file.getSizeOfOffsets();
    this.file = file;
    ByteBuffer table =
        read(address + PREFIX_BYTES + 10L * length + 2L * offset, 8 + 2 * length + offset);
    this.width = Utils.readBytesAsUnsignedInt(table, 2);
    this.firstBlockBytes = Utils.readBytesAsUnsignedLong(table, length);
    Utils.readBytesAsUnsignedLong(table, length); // the largest direct block
    this.offsetBytes = (Utils.readBytesAsUnsignedInt(table, 2) + 7) / 8;
    table.getShort(); // the initial rows
    this.root = Utils.readBytesAsUnsignedLong(table, offset);
    this.rows = Utils.readBytesAsUnsignedInt(table, 2);
  }

  /** Those of the object at an address, without any of more than 4 KiB, such as a long history. */
  static List<AttributeMessage> of(HdfBackingStorage file, long address) {
    ObjectHeader header = ObjectHeader.readObjectHeader(file, address);
    var all = new ArrayList<>(header.getMessagesOfType(AttributeMessage.class));
    for (AttributeInfoMessage info : header.getMessagesOfType(AttributeInfoMessage.class)) {
      if (info.getFractalHeapAddress() == Constants.UNDEFINED_ADDRESS) {
        continue;
      }
      var heap = new Hdf5Attributes(file, info.getFractalHeapAddress());
      var index =
          new BTreeV2<AttributeNameForIndexedAttributesRecord>(
              file, info.getAttributeNameBTreeAddress());
      for (AttributeNameForIndexedAttributesRecord record : index.getRecords()) {
        ByteBuffer id = record.getHeapId().order(ByteOrder.LITTLE_ENDIAN);
        boolean isInBlock = id.get() == 0;
        if (isInBlock) {
          all.add(new AttributeMessage(heap.object(id), file, record.getFlags()));
        }
      }
    }
    return all;
  }

  /** Blocks form rows of equal width; from the third row on, their size doubles. */
  private ByteBuffer object(ByteBuffer id) {
    long offset = Utils.readBytesAsUnsignedLong(id, offsetBytes);
    int length = Utils.readBytesAsUnsignedInt(id, 2);
    if (rows == 0) {
      return read(root + offset, length);
    }
    int row = Long.SIZE - Long.numberOfLeadingZeros(offset / (firstBlockBytes * width));
    long blockBytes = firstBlockBytes << Math.max(0, row - 1);
    long entry = (long) row * width + offset / blockBytes % width;
    int addressBytes = file.getSizeOfOffsets();
    ByteBuffer child =
        read(root + SIGNATURE_BYTES + offsetBytes + (entry + 1) * addressBytes, addressBytes);
    long block = Utils.readBytesAsUnsignedLong(child, addressBytes);
    if (row >= rows || read(block, Integer.BYTES).getInt() != DIRECT_BLOCK) {
      throw Header.damaged("has an attribute outside the blocks of its heap");
    }
    return read(block + offset % blockBytes, length);
  }

  private ByteBuffer read(long address, int length) {
    return file.readBufferFromAddress(address, length).order(ByteOrder.LITTLE_ENDIAN);
  }
}
