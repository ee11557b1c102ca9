package org.mesohub.storage.store.engine;

import java.nio.ByteBuffer;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.type.ObjectDataType;

/** The MVStore data type of the keys and positions of an index. */
final class IndexEntryType extends ObjectDataType {
  /** The store reports an unknown type tag as a fault of its own; it is damage to the page. */
  @Override
  public Object read(ByteBuffer buffer) {
    try {
      return super.read(buffer);
    } catch (MVStoreException e) {
      throw DataUtils.newMVStoreException(
          DataUtils.ERROR_FILE_CORRUPT, "an index entry cannot be read", e);
    }
  }
}
