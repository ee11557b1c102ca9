package org.mesohub.format.records;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.Glob;

/**
 * What the user has said about the fields of messages: a mapping, and answers by field.
 *
 * @param matched collects the mapping's references that have matched a field
 */
record FieldRules(ColumnMapping mapping, ReaderOptions options, Set<String> matched) {
  static boolean matches(String reference, String field) {
    return Glob.matchesAny(Glob.alternatives(reference), field);
  }

  boolean isMapped(String field) {
    return Glob.matchesAny(mapping.source().ignored(), field)
        || mapping.values().keySet().stream().anyMatch(reference -> matches(reference, field));
  }

  String answer(String field) {
    return options.answers().lines(options.defaultNetwork(), List.of(field));
  }

  boolean names(String field) {
    return isMapped(field) || !answer(field).isBlank();
  }

  void saw(Collection<String> fields) {
    unmatched().stream()
        .filter(reference -> fields.stream().anyMatch(field -> matches(reference, field)))
        .forEach(matched::add);
  }

  void warnOfUnmatched(RowSink sink) {
    for (String reference : unmatched()) {
      sink.warn(
          "the mapping's '%s' has matched no field so far; check its spelling"
              .formatted(reference));
    }
  }

  private List<String> unmatched() {
    return mapping.values().keySet().stream()
        .filter(reference -> !reference.startsWith("$") && !matched.contains(reference))
        .toList();
  }
}
