package org.mesohub.format.table.layout.plain;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.heading.FlagHeadings;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.FlagFields;
import org.mesohub.observation.Column;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;

/** Finds the columns of a plain table that hold the quality flags of another. */
record FlagColumns(Table table) {
  /** Makes a column such as {@code temp_qc} the flags of the one that its heading names. */
  Set<Integer> assign(Map<Integer, ColumnGuess> guesses, List<Integer> inexact) {
    Set<Integer> assigned = new HashSet<>();
    Map<Integer, List<String>> stems = new LinkedHashMap<>();
    inexact.stream()
        .sorted(Comparator.comparing(index -> !table.heading(index).key().endsWith("qc")))
        .forEach(index -> stems.put(index, FlagHeadings.flagged(table.heading(index))));
    stems.values().removeIf(List::isEmpty);
    Set<Column> taken = new HashSet<>();
    guesses.values().forEach(guess -> taken.add(guess.column()));
    for (int index : stems.keySet()) {
      guesses.computeIfPresent(
          index, (any, guess) -> guess.with(FlagFields.aligned(guess.column(), taken)));
      taken.add(Objects.requireNonNull(guesses.get(index)).column());
    }
    stems.forEach((index, stem) -> {
      List<Integer> flagged = startingWith(stem, guesses, stems.keySet());
      if (flagged.size() == 1) {
        ColumnGuess values = Objects.requireNonNull(guesses.get(flagged.get(0)));
        Column column = VariableDictionary.flags(values.column());
        // Beside an own column such as signal, signal_quality is a measurement.
        boolean isMeasured =
            values.basis() == Basis.NONE && table.heading(index).key().endsWith("quality");
        if (!isMeasured && taken.add(column)) {
          guesses.put(index, new ColumnGuess(column, Basis.NAME));
          assigned.add(index);
        }
      }
    });
    return assigned;
  }

  /** The columns of numbers whose headings are some words, or else are those and a unit. */
  private List<Integer> startingWith(
      List<String> stem, Map<Integer, ColumnGuess> guesses, Set<Integer> except) {
    var exact = new ArrayList<Integer>();
    var longer = new ArrayList<Integer>();
    guesses.forEach((index, guess) -> {
      List<String> words = table.heading(index).words();
      if (except.contains(index)
          || Collections.indexOfSubList(words, stem) != 0
          || guess.column().kind() == ValueKind.TEXT
          || (guess.basis() == Basis.NONE
              && CellKinds.content(table.values(index)) == CellKinds.Content.TEXT)) {
        return;
      }
      String rest = String.join("", words.subList(stem.size(), words.size()));
      if (rest.isEmpty()) {
        exact.add(index);
      } else if (UnitNames.code(rest, guess.column().unit()).isPresent()) {
        longer.add(index);
      }
    });
    return exact.isEmpty() ? longer : exact;
  }
}
