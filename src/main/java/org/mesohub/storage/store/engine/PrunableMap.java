package org.mesohub.storage.store.engine;

import java.io.EOFException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.zip.DataFormatException;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.Page;
import org.h2.mvstore.RootReference;
import org.h2.mvstore.type.DataType;
import org.jspecify.annotations.Nullable;

/**
 * A map of the store file from which damaged pages can be cut. A B-tree with an unreadable page
 * fails every read, insert and removal of that page's keys for good.
 */
final class PrunableMap<K, V> extends MVMap<K, V> {
  private PrunableMap(Map<String, Object> config, DataType<K> keys, DataType<V> values) {
    super(config, keys, values);
  }

  /** Opens a map, or makes it. */
  static <K, V> PrunableMap<K, V> open(
      MVStore store, String name, DataType<K> keys, DataType<V> values) {
    return (PrunableMap<K, V>)
        store.openMap(
            name,
            new MVMap.Builder<K, V>() {
              @Override
              protected MVMap<K, V> create(Map<String, Object> config) {
                return new PrunableMap<>(config, keys, values);
              }
            }.keyType(keys).valueType(values));
  }

  /** Whether a failure comes from the content of the file; an error of the disk may pass. */
  static boolean isDamage(RuntimeException failure) {
    return failure instanceof MVStoreException store
        && (store.getErrorCode() == DataUtils.ERROR_FILE_CORRUPT
            || store.getErrorCode() == DataUtils.ERROR_CHUNK_NOT_FOUND
            || store.getCause() instanceof DataFormatException
            || (store.getErrorCode() == DataUtils.ERROR_READING_FAILED
                && store.getCause() instanceof EOFException));
  }

  /**
   * Reads every page, and cuts those that are unreadable or whose keys are out of order. Nobody may
   * write to the map meanwhile.
   *
   * @param valid which entries a leaf may hold
   * @return whether a page was cut
   */
  boolean prune(BiPredicate<K, V> valid) {
    while (true) {
      RootReference<K, V> root = flushAndGetRoot();
      List<Page<K, V>> replaced = new ArrayList<>();
      Page<K, V> pruned = pruned(root.root, null, null, valid, replaced);
      if (pruned == root.root) {
        return false;
      }
      if (updateRoot(root, pruned == null ? createEmptyLeaf() : pruned, 1)) {
        replaced.forEach(page -> page.removePage(root.version));

        return true;
      }
    }
  }

  /**
   * The page itself when all below it is intact, null when nothing is, else a copy without the
   * rest.
   *
   * @param low least key that it may hold; null for any
   * @param high key above all that it may hold; null for none
   */
  private @Nullable Page<K, V> pruned(
      Page<K, V> page,
      @Nullable K low,
      @Nullable K high,
      BiPredicate<K, V> valid,
      List<Page<K, V>> replaced) {
    if (!isInOrder(page, low, high)
        || (page.isLeaf()
            && !IntStream.range(0, page.getKeyCount())
                .allMatch(i -> valid.test(page.getKey(i), page.getValue(i))))) {
      replaced.add(page);
      return null;
    }
    if (page.isLeaf()) {
      return page;
    }

    // The copy names its children by position: leaves hold chunks, and are not kept in memory.
    Page<K, V> copy = page;
    for (int i = page.getKeyCount(); i >= 0; i--) {
      Page<K, V> child = child(page, i);
      Page<K, V> kept =
          child == null
              ? null
              : pruned(
                  child,
                  i == 0 ? low : page.getKey(i - 1),
                  i == page.getKeyCount() ? high : page.getKey(i),
                  valid,
                  replaced);
      if (kept != null && kept == child) {
        continue;
      }
      if (copy == page) {
        replaced.add(page);
        copy = page.copy();
      }
      if (kept != null) {
        copy.setChild(i, kept);
      } else if (copy.getKeyCount() == 0) {
        return null;
      } else {
        copy.remove(i);
      }
    }
    if (copy == page || copy.getKeyCount() > 0) {
      return copy;
    }
    // A node needs two children; a root must be a page that is not saved yet.
    replaced.add(copy.getChildPage(0));
    return copy.getChildPage(0).copy();
  }

  private @Nullable Page<K, V> child(Page<K, V> page, int index) {
    try {
      return page.getChildPage(index);
    } catch (MVStoreException e) {
      if (isDamage(e)) {
        return null;
      }
      throw e;
    }
  }

  private boolean isInOrder(Page<K, V> page, @Nullable K low, @Nullable K high) {
    for (int i = 0; i < page.getKeyCount(); i++) {
      K key = page.getKey(i);
      if (key == null
          || (low != null && getKeyType().compare(key, low) < 0)
          || (high != null && getKeyType().compare(key, high) >= 0)
          || (i > 0 && getKeyType().compare(page.getKey(i - 1), key) >= 0)) {
        return false;
      }
    }
    return true;
  }
}
