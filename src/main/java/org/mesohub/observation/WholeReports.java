package org.mesohub.observation;

import java.util.Set;

/**
 * The rules of a format whose rows are decoded from reports that replace each other wholly, not
 * cell by cell. A row is such a report if it has a {@link #text} and no cell outside {@link
 * #columns}. Implementations are immutable.
 */
public interface WholeReports {
  /** The column with the text of a report. */
  Column text();

  /** Every column that a report may have a cell in. */
  Set<Column> columns();

  /** The columns that the text of a report has values for; none if it is not a report. */
  Set<Column> columnsOf(String report);

  /** Whether a report replaces one of the same station and time that arrived before it. */
  boolean replaces(String later, String earlier);

  /** The same for reports whose rows may have a {@link CorrectionNumber}. */
  default boolean replaces(
      String later, int laterCorrection, String earlier, int earlierCorrection) {
    return replaces(later, earlier);
  }
}
