package org.mesohub.format.records;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.format.FieldChanges;
import org.mesohub.format.FieldNames;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.Proposals;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.format.table.mapping.SensorNumbers;
import org.mesohub.observation.Column;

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

  FieldChanges changes() {
    return options.answers().records().fields(options.defaultNetwork());
  }

  Proposals proposals(Reading reading, String field, RowSink sink) {
    String station =
        reading.station().isEmpty() ? options.hints().settings().station() : reading.station();
    return new Proposals(
        options.answers(), sink, options.defaultNetwork(), station, List.of(field));
  }

  boolean names(String field) {
    return isMapped(field) || !answer(field).isBlank();
  }

  /** A field's column, or with a warning its next free sensor. */
  Column distinct(String field, Column column, SensorNumbers sensors, RowSink sink) {
    Column free = sensors.distinct(column);
    if (!free.equals(column)) {
      sink.warn(
          "'%s' is a further sensor of %s, and takes the first one's place in a message without that; to keep it apart, run: %s"
              .formatted(
                  field,
                  column.variable(),
                  FieldNames.command(options.defaultNetwork(), field, free)));
    }
    return free;
  }

  /** Warns of the fields of a plain message whose names or answers give the same column. */
  void warnOfSharedColumns(Collection<String> fields, RowSink sink) {
    var sensors = new SensorNumbers();
    for (String field : fields) {
      String answer = answer(field);
      Stream<Column> columns =
          answer.isBlank()
              ? Stream.of(ColumnGuess.ofName(field))
                  .filter(ColumnGuess::isKnown)
                  .map(ColumnGuess::column)
              : ColumnTable.parse(answer).values().values().stream();
      columns
          .filter(column -> !column.unit().equals(HeadingVocabulary.UNKNOWN_UNIT))
          .forEach(column -> distinct(field, column, sensors, sink));
    }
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
