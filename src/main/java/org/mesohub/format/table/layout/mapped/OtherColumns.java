package org.mesohub.format.table.layout.mapped;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ColumnMeanings;
import org.mesohub.format.table.layout.columns.Meaning;
import org.mesohub.format.table.layout.columns.Meaning.Certainty;
import org.mesohub.format.table.layout.columns.Proposals;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.columns.UnknownColumns;
import org.mesohub.format.table.mapping.ColumnMapping;
import org.mesohub.format.table.mapping.Glob;
import org.mesohub.observation.Column;

/** Looks among the columns that a profile does not name for variables that it has not found. */
record OtherColumns(FoundTable found, ColumnMapping profile, Proposals proposals) {

  /**
   * Proposes the likely variables, and returns the certain ones by position.
   *
   * @param others the own names of the remaining columns
   */
  Map<Integer, Column> weigh(Map<Integer, Column> named, Map<Integer, Column> others) {
    Table table = found.table;
    RowPeriod period =
        !profile.timing().isDaily()
            ? RowPeriod.INSTANT
            : profile.timing().seconds() == ColumnNames.MONTH_SECONDS
                ? RowPeriod.MONTH
                : RowPeriod.DAY;
    List<ColumnMeanings.Field> fields = new ArrayList<>();
    others.forEach((index, own) -> fields.add(field(index, own, Basis.NONE)));
    named.forEach((index, column) -> fields.add(field(index, column, Basis.EXACT)));
    Set<String> present =
        named.values().stream().map(OtherColumns::quantity).collect(Collectors.toSet());
    Iterator<Meaning> meanings = ColumnMeanings.of(fields, period).iterator();
    Map<Integer, Column> certain = new HashMap<>();
    for (int index : others.keySet()) {
      Meaning meaning = meanings.next();
      if (meaning.certainty() == Certainty.OWN
          || present.contains(quantity(meaning.column()))
          || !Meaning.isMain(meaning.column())) {
        continue;
      }
      String reference = found.report.uses.reference(index);
      // A factor is a line of its own, which only an answer can add.
      boolean isScaled = meaning.factor().compareTo(BigDecimal.ONE) != 0;
      if (!Glob.matchesAny(profile.source().kept(), table.name(index))) {
        proposals.addSkipped(reference, meaning, period);
      } else if (proposals.takes(reference, isScaled ? meaning.atMostLikely() : meaning, period)) {
        certain.put(index, meaning.column());
      }
    }
    if (named.isEmpty() && certain.isEmpty()) {
      UnknownColumns.ask(table, others, found.report.uses, proposals);
      UnknownColumns.warn(table, proposals);
    }
    if (!proposals.questions().isEmpty()) {
      table.warn(
          "a mapping replaces this file's profile, unless it begins with 'columns : profile'");
    }
    proposals.report();
    return certain;
  }

  private ColumnMeanings.Field field(int index, Column column, Basis basis) {
    return new ColumnMeanings.Field(
        found.table.heading(index),
        () -> found.table.values(index),
        new ColumnGuess(column, basis));
  }

  /** A producer often writes its rain and pressure in several forms, of which one is enough. */
  private static String quantity(Column column) {
    String variable = column.variable();
    return variable.contains("precipitation")
        ? "precipitation"
        : variable.contains("air_pressure") ? "pressure" : variable;
  }
}
