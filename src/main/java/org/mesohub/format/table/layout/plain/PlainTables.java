package org.mesohub.format.table.layout.plain;

import org.jspecify.annotations.Nullable;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.table.CellKinds;
import org.mesohub.format.table.Table;
import org.mesohub.format.table.TableRow;
import org.mesohub.format.table.TableSample;
import org.mesohub.format.table.TableSection;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.layout.columns.ExportKind;
import org.mesohub.format.table.layout.mapped.FoundTable;
import org.mesohub.format.table.layout.mapped.MappedPlanner;
import org.mesohub.format.table.mapping.ColumnMapping;

/**
 * Detects the mapping of a table from its headings and first rows: Mesohub's own CSV, its HTTP
 * tables, and anybody's CSV.
 */
public final class PlainTables {
  private PlainTables() {}

  /** The table in a sample; null if it has neither a heading nor rows of values. */
  public static @Nullable Table find(TableSample sample) {
    Table headed = sample.likeliest();
    if (headed != null) {
      Table table = GroupHeadings.joined(headed).withUnitRowIfAny();
      if (table.rows().stream().anyMatch(TableRow::hasValues)
          || table.headings().stream().anyMatch(KeyHeadings::isOnlyTime)) {
        return table;
      }
    }
    for (int i = 0; i < sample.rows().size(); i++) {
      TableRow row = sample.rows().get(i);
      if (row.count() > 1
          && 2 * row.cells().stream().filter(CellKinds::isValue).count() > row.count()) {
        return aboveRows(sample, i);
      }
    }
    return null;
  }

  /**
   * Between blanks, a sentence in the title can look more like a heading than the line that is
   * directly above the rows, or above their units.
   */
  private static Table aboveRows(TableSample sample, int firstRow) {
    int width = sample.rows().get(firstRow).count();
    for (int i = firstRow - 1; i >= Math.max(0, firstRow - 2); i--) {
      TableRow row = sample.rows().get(i);
      if (row.count() != width || row.hasValues()) {
        break;
      }
      Table table = sample.under(i).withUnitRowIfAny();
      if (table.firstRow() == firstRow
          && table.headings().stream().anyMatch(one -> HeadingVocabulary.column(one).isPresent())) {
        return table;
      }
    }
    return sample.withoutHeading(firstRow);
  }

  /**
   * @param given the sender's settings and corrections, or a mapping that was detected before
   */
  public static TableSection open(Table table, ColumnMapping given) {
    BatchFiller.checkColumns(table.width() - 3);
    var found = new FoundTable(table, ExportKind.of(table));
    if (given.describesColumns()) {
      found.otherNames = LongNames.ofSavedMapping(found, TableKeys.statedPeriod(given));
      return MappedPlanner.open(given, found);
    }
    var draft = new MappingDraft(found, given);
    draft.uses.allowJoinedNames();
    if (!table.hasHeading() && !draft.corrections.hasTargets()) {
      throw HeadlessDraft.refusal(draft);
    }
    draft.layout("plain");
    new TableShape(draft).detect();
    return draft.execute();
  }
}
