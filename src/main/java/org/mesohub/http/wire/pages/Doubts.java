package org.mesohub.http.wire.pages;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.scan.Channels;
import org.mesohub.storage.scan.ValueMark;

/**
 * The marked values of a row.
 *
 * @param byWord for each word of a {@link ValueMark}, and for {@link #ADJUSTED}, its columns as in
 *     {@link Channels#quantities}
 */
record Doubts(Map<String, Set<Column>> byWord) {
  static final Doubts NONE = new Doubts(Map.of());
  static final String ADJUSTED = "adjusted";

  /** From a row's cells of the failed checks and of the adjusted values; empty for none. */
  static Doubts parse(String failed, String adjusted) {
    var doubts = new Doubts(new HashMap<>());
    for (ValueMark mark : ValueMark.parse(failed)) {
      mark.words().forEach(word -> doubts.add(word, mark.label()));
    }
    for (String label : adjusted.isEmpty() ? new String[0] : adjusted.split(" ", -1)) {
      doubts.add(ADJUSTED, label);
    }
    return doubts;
  }

  private void add(String word, String label) {
    Column column = VariableDictionary.byLabel(label).orElseGet(() -> Column.decimal(label, 0, ""));
    byWord.computeIfAbsent(word, absent -> new HashSet<>()).add(quantity(column));
  }

  private static Column quantity(Column column) {
    return Channels.quantities(List.of(column)).get(0);
  }

  /** Whether the value of a quantity, in whatever unit, has a mark. */
  boolean has(String word, Column column) {
    Set<Column> marked = byWord.get(word);
    return marked != null && marked.contains(quantity(column));
  }
}
