package org.mesohub.format.table.heading;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Memoizes a pure function of a heading. A logger repeats its headings with every row that it
 * sends, and interpreting them costs more than storing the row. Bounded and thread-safe.
 */
public final class HeadingMemo<K, V> {
  static final int ENTRIES_MAX = 512;

  /** The longest name of a field. A longer heading, with its unit, is not memoized. */
  static final int CHARS_MAX = 256;

  private final Map<K, V> results = new ConcurrentHashMap<>();
  private final Function<K, V> function;

  /**
   * @param function returns immutable values
   */
  public HeadingMemo(Function<K, V> function) {
    this.function = function;
  }

  /** The function's result for a key that holds a heading's text and unit. */
  public V get(K key, String text, String unit) {
    if (text.length() + unit.length() > CHARS_MAX) {
      return function.apply(key);
    }
    V result = results.get(key);
    if (result == null) {
      result = function.apply(key);
      if (results.size() >= ENTRIES_MAX) {
        results.clear();
      }
      results.put(key, result);
    }
    return result;
  }
}
