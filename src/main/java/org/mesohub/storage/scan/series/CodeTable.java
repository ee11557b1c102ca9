package org.mesohub.storage.scan.series;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * The dictionary of a file that is being built. It keeps the codes of an earlier file, so that its
 * blocks can be copied, and blanks the entries that are no longer used. Thread-safe.
 */
final class CodeTable<T> {
  private static final int ENTRY_BYTES = 64;

  private final List<T> entries = new ArrayList<>();
  private final Map<T, Integer> codes = new HashMap<>();
  private final BitSet used = new BitSet();
  private final T blank;
  private final ToIntFunction<T> characters;
  private volatile long bytes;

  CodeTable(List<T> earlier, T blank, ToIntFunction<T> characters) {
    this.blank = blank;
    this.characters = characters;
    earlier.forEach(this::append);
  }

  /** Returns the code of an entry, and marks it as used. */
  synchronized int code(T entry) {
    Integer known = codes.get(entry);
    int code = known == null ? append(entry) : known;
    used.set(code);
    return code;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // under the lock, or in the constructor
  private int append(T entry) {
    codes.put(entry, entries.size());
    entries.add(entry);
    bytes += ENTRY_BYTES + characters.applyAsInt(entry);
    return entries.size() - 1;
  }

  /** Marks the codes of copied blocks as used. */
  synchronized void keep(BitSet copied) {
    used.or(copied);
  }

  long heapBytes() {
    return bytes;
  }

  synchronized List<T> toList() {
    var list = new ArrayList<T>();
    for (int code = 0; code < used.length(); code++) {
      list.add(used.get(code) ? entries.get(code) : blank);
    }
    return list;
  }
}
