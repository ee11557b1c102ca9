package org.mesohub.http.wire.mesonet;

import java.text.Normalizer;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Values that are wanted, or not wanted when they are written behind an exclamation mark; in any
 * case.
 *
 * @param spelled the wanted values as they were written
 */
record Choice(Set<String> wanted, Set<String> unwanted, List<String> spelled) {
  private static final int SCANNED_MAX = 4;

  static Choice of(List<String> values) {
    var wanted = new HashSet<String>();
    var unwanted = new HashSet<String>();
    for (String value : values) {
      if (value.startsWith("!")) {
        unwanted.add(fold(value.substring(1)));
      } else {
        wanted.add(fold(value));
      }
    }
    return new Choice(
        wanted, unwanted, values.stream().filter(value -> !value.startsWith("!")).toList());
  }

  static String fold(String value) {
    return Normalizer.normalize(value.strip(), Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
  }

  /** Whether any value may be a station id with its network. */
  boolean hasSlash() {
    return Stream.concat(wanted.stream(), unwanted.stream()).anyMatch(value -> value.contains("/"));
  }

  boolean isEmpty() {
    return wanted.isEmpty() && unwanted.isEmpty();
  }

  /** The same as {@link #has(String...)}; a short list is compared without allocation. */
  boolean hasName(String name) {
    if (wanted.isEmpty() || spelled.size() > SCANNED_MAX || !unwanted.isEmpty()) {
      return has(name);
    }
    for (int i = 0; i < spelled.size(); i++) {
      if (spelled.get(i).equalsIgnoreCase(name.strip())) {
        return true;
      }
    }
    return false;
  }

  /** Whether something that goes by any of these names is chosen. */
  boolean has(String... names) {
    if (isEmpty()) {
      return true;
    }
    boolean found = wanted.isEmpty();
    for (String name : names) {
      String folded = fold(name);
      if (unwanted.contains(folded)) {
        return false;
      }
      found |= wanted.contains(folded);
    }
    return found;
  }
}
