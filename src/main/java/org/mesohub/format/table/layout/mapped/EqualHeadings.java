package org.mesohub.format.table.layout.mapped;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ColumnText;
import org.mesohub.format.Question;
import org.mesohub.format.SensorRecord;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.UnknownColumns;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.observation.Column;

/**
 * Finds the columns that their headings do not tell apart. No question about them has a default.
 */
public record EqualHeadings(Table table, ColumnUses uses, MappingOverrides corrections) {

  /**
   * @param isDetected whether only its heading and values say what the column at an index is
   */
  public List<Question> questions(IntPredicate isDetected) {
    List<Question> questions = new ArrayList<>();
    Map<List<String>, Map<Integer, Column>> alike = new LinkedHashMap<>();
    Map<Integer, List<SensorRecord>> rivals = table.context().recall().rivals();
    for (int index = 0; index < table.width(); index++) {
      Column column = uses.target(index);
      if (corrections.target(index) != null || corrections.isIgnored(index)) {
        continue;
      }
      List<SensorRecord> records = rivals.get(index);
      List<SensorRecord> others = otherVariables(index, column);
      if (records != null || !others.isEmpty()) {
        questions.add(which(index, records == null ? others : records));
      } else if (column != null
          && table.indexesOf(table.name(index)).size() > 1
          && UnknownColumns.isMeasurement(column)
          && isDetected.test(index)) {
        alike
            .computeIfAbsent(
                List.of(table.name(index), column.variable()), any -> new LinkedHashMap<>())
            .put(index, column);
      }
    }
    alike.values().stream().filter(this::areOpen).map(this::whetherSensors).forEach(questions::add);
    return questions;
  }

  /** The records of other tables that a column's reading would pass over in silence. */
  private List<SensorRecord> otherVariables(int index, @Nullable Column read) {
    return table.context().recall().elsewhere().getOrDefault(index, List.of()).stream()
        .filter(one ->
            read != null
                && !one.variable().equals(read.variable())
                && (one.isMarked()
                    || (UnknownColumns.isMeasurement(read)
                        && !corrections.proposals.asksAbout(uses.reference(index)))))
        .toList();
  }

  private Question which(int index, List<SensorRecord> records) {
    String reference = uses.reference(index);
    Map<String, Question.Choice> choices = new LinkedHashMap<>();
    for (SensorRecord one : records) {
      String lines = Target.lines(one, reference);
      choices.put(lines, new Question.Choice(lines, ColumnText.everyday(one)));
    }
    Column read = uses.target(index);
    if (read != null && !read.unit().equals(HeadingVocabulary.UNKNOWN_UNIT)) {
      String line = Target.line(read, reference);
      choices.putIfAbsent(line, new Question.Choice(line, ColumnText.everyday(read)));
    }
    return Question.ofColumn(
        reference,
        "column $%d, '%s', is like one of earlier files (%s), but nothing shows which of them it is"
            .formatted(
                index + 1,
                table.name(index),
                records.stream()
                    .map(ColumnText::everyday)
                    .distinct()
                    .collect(Collectors.joining("; "))),
        "",
        List.copyOf(choices.values()));
  }

  /** Whether some columns have different values, and are neither running series nor asked about. */
  private boolean areOpen(Map<Integer, Column> columns) {
    long different =
        columns.keySet().stream()
            .map(index -> List.copyOf(table.values(index)))
            .filter(cells -> !cells.stream().allMatch(String::isEmpty))
            .distinct()
            .count();
    return different > 1
        && !columns.values().stream().allMatch(corrections.proposals::isStored)
        && columns.keySet().stream()
            .map(uses::reference)
            .noneMatch(corrections.proposals::asksAbout);
  }

  /** One of them may be in the soil or indoors, and yet become the station's main sensor. */
  private Question whetherSensors(Map<Integer, Column> columns) {
    int first = columns.keySet().iterator().next();
    String lines =
        columns.entrySet().stream()
            .map(one -> Target.line(one.getValue(), uses.reference(one.getKey())))
            .collect(Collectors.joining("\n"));
    return Question.ofColumn(
        uses.reference(first),
        "the columns %s have the same heading '%s' and different values, so they may measure different things"
            .formatted(
                columns.keySet().stream().map(uses::reference).collect(Collectors.joining(" and ")),
                table.name(first)),
        "",
        List.of(new Question.Choice(lines, "sensors of one variable")));
  }
}
