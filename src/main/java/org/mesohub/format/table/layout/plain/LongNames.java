package org.mesohub.format.table.layout.plain;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.mesohub.format.FormatException;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.LongValues;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.layout.columns.ColumnGuess;
import org.mesohub.format.table.layout.columns.ColumnGuess.Basis;
import org.mesohub.format.table.layout.columns.ColumnMeanings;
import org.mesohub.format.table.layout.columns.ColumnUses;
import org.mesohub.format.table.layout.columns.Meaning;
import org.mesohub.format.table.layout.columns.Meaning.Certainty;
import org.mesohub.format.table.layout.columns.RowPeriod;
import org.mesohub.format.table.layout.mapped.FoundTable;
import org.mesohub.format.table.mapping.Target;
import org.mesohub.format.table.mapping.Target.Style;
import org.mesohub.observation.Column;

/** Detects the variables that the rows of a long table name. */
final class LongNames {
  private static final int CELLS_MAX = 500;

  private final MappingDraft draft;
  private final PlainColumns columns;
  private final Set<String> seen = new HashSet<>();

  /** The names so far, which keep their sensors. */
  private final List<ColumnMeanings.Field> settled = new ArrayList<>();

  LongNames(MappingDraft draft, PlainColumns columns) {
    this.draft = draft;
    this.columns = columns;
  }

  /** Reads the names for which a saved mapping has no line. */
  static Function<Heading, ColumnGuess> ofSavedMapping(FoundTable found, RowPeriod period) {
    var names = new WholeNames(found, period);
    return name -> {
      ColumnGuess guess = names.guess(name);
      if (guess.lacksUnit()) {
        throw new FormatException(
            "the variable '%s' has no unit; nothing was stored: add '%s' to the mapping, with the unit for the ?"
                .formatted(name.text(), Target.line(guess.column(), name.text())));
      }
      return guess;
    };
  }

  /**
   * @param unit -1 for none
   */
  void detect(int variable, int value, int unit) {
    Map<List<String>, List<String>> sampled = new LinkedHashMap<>();
    for (TableRow row : draft.found.table.rows()) {
      List<String> cells =
          sampled.computeIfAbsent(
              List.of(row.cell(variable), row.cell(unit)), any -> new ArrayList<>());
      if (cells.size() < CELLS_MAX) {
        cells.add(LongValues.truncate(row.cell(value), CELLS_MAX));
      }
    }
    sampled.keySet().removeIf(key -> key.get(0).isEmpty());
    BatchFiller.checkColumns(sampled.size());
    draft.corrections.mapping.targets().forEach(draft::store);
    List<ColumnMeanings.Field> fields = new ArrayList<>();
    sampled.forEach((key, cells) -> fields.add(field(Heading.of(key.get(0), key.get(1)), cells)));
    Iterator<Meaning> meanings =
        ColumnMeanings.of(fields, columns.period, draft.corrections.units::unitOf).iterator();
    fields.forEach(field -> decide(field, meanings.next()));
    draft.found.otherNames = this::unlisted;
  }

  private ColumnMeanings.Field field(Heading name, List<String> cells) {
    Column stated = draft.corrections.target(name.text());
    return new ColumnMeanings.Field(
        name,
        () -> cells,
        stated == null
            ? guess(name)
            : new ColumnGuess(columns.period.applied(stated), Basis.EXACT));
  }

  private ColumnGuess guess(Heading name) {
    return columns.orRunning(name.text(), name, 0, columns.names.guess(name));
  }

  private void decide(ColumnMeanings.Field field, Meaning meaning) {
    Heading name = field.heading();
    ColumnGuess guess = field.former();
    if (!seen.add(name.text())) {
      return;
    }
    boolean isKnown = guess.basis() != Basis.NONE && !guess.lacksUnit();
    ColumnGuess decided = isKnown ? guess : columns.decide(name.text(), name, guess, meaning);
    settled.add(
        new ColumnMeanings.Field(name, List::of, new ColumnGuess(meaning.column(), Basis.EXACT)));
    if (columns.running.contains(name.text())) {
      // Without a line, the saved mapping would read the name as its variable.
      draft.store(new Target(name.text(), columns.period.removed(guess.column()), Style.USUAL));
    } else if (!decided.equals(guess)) {
      draft.store(new Target(name.text(), columns.period.removed(decided.column()), Style.USUAL));
      if (!draft.corrections.mapping.scales().containsKey(name.text())) {
        draft.scale(name.text(), meaning.factor());
      }
    }
    ColumnUses.Use use = draft.uses.ofName(name.text());
    use.target = decided.column();
    // A line would fix the kind and the sensor, which the rows decide for the other names.
    if (draft.corrections.target(name.text()) != null
        || guess.lacksUnit()
        || (!isKnown && meaning.certainty() != Certainty.OWN)) {
      columns.offer(name.text(), name, decided, use);
    }
  }

  /** A name below the sample is only proposed, since the mapping is already being executed. */
  private ColumnGuess unlisted(Heading name) {
    var field = new ColumnMeanings.Field(name, List::of, guess(name));
    if (field.former().lacksUnit()) {
      seen.remove(name.text());
    }
    if (!seen.contains(name.text())) {
      List<ColumnMeanings.Field> all = new ArrayList<>(settled);
      all.add(field);
      decide(field, ColumnMeanings.of(all, columns.period).get(settled.size()).atMostLikely());
      if (field.former().lacksUnit()) {
        draft.refuse("'" + name.text() + "' has no unit");
        throw draft.refusal();
      }
      draft.corrections.proposals.report();
    }
    return field.former();
  }
}
