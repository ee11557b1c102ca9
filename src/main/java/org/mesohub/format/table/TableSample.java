package org.mesohub.format.table;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.table.heading.ColumnNames;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.HeadingVocabulary;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.Synonyms;

/** The first records of a table, from which a layout makes its plan. */
public final class TableSample {
  /** Records that may precede the heading. */
  private static final int TITLE_ROWS_MAX = 100;

  private static final int CELLS_SCORED_MAX = 64;
  private static final List<String> YEARS = KeyHeadings.list("year");

  /** Thrown by {@link #requireLonger}; the reader then plans again with more rows. */
  static final class TooShort extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TooShort() {
      super(null, null, false, false);
    }
  }

  private final TableContext context;
  private final List<TableRow> rows;
  private final char separator;
  private final boolean mayGrow;

  /** Every layout looks at the same candidates, which for a small put costs more than its rows. */
  private final Map<Integer, Table> byHeading = new HashMap<>();

  private @Nullable Integer likeliestHeading;

  TableSample(TableContext context, List<TableRow> rows, char separator, boolean mayGrow) {
    this.context = context;
    this.rows = rows;
    this.separator = separator;
    this.mayGrow = mayGrow;
  }

  public TableContext context() {
    return context;
  }

  /** Never empty. */
  public List<TableRow> rows() {
    return rows;
  }

  public char separator() {
    return separator;
  }

  /** Abandons planning if more rows can be sampled; returns if not. */
  public void requireLonger() {
    if (mayGrow) {
      throw new TooShort();
    }
  }

  /** The table under the first record that is the wanted heading; null if there is none. */
  public @Nullable Table find(Predicate<Table> isWanted) {
    return find(TITLE_ROWS_MAX, isWanted);
  }

  /** As {@link #find(Predicate)}, among a number of records. */
  public @Nullable Table find(int rowsMax, Predicate<Table> isWanted) {
    for (int i = 0; i < Math.min(rows.size(), rowsMax); i++) {
      Table table = under(i);
      if (isWanted.test(table)) {
        return table;
      }
    }
    return null;
  }

  /** The table whose heading is a record. */
  public Table under(int heading) {
    return byHeading.computeIfAbsent(heading, row -> new Table(this, row, row + 1));
  }

  /** The table without a heading, from a record on. Its columns are named $1, $2 and so on. */
  public Table withoutHeading(int firstRow) {
    return new Table(this, -1, firstRow);
  }

  /**
   * The table under the record that looks most like a heading: no values, and the most known names.
   * Null if there is none.
   */
  public @Nullable Table likeliest() {
    if (likeliestHeading == null) {
      likeliestHeading = findLikeliest();
    }
    return likeliestHeading < 0 ? null : under(likeliestHeading);
  }

  private int findLikeliest() {
    int best = -1;
    int bestScore = 0;
    for (int i = 0; i < Math.min(rows.size(), TITLE_ROWS_MAX); i++) {
      TableRow row = rows.get(i);
      if (mayBeHeading(row) || (i + 1 < rows.size() && isAboveTime(row, rows.get(i + 1)))) {
        int score = score(row);
        if (score > bestScore || (best >= 0 && best == i - 1 && isBelowGroups(i))) {
          best = i;
          bestScore = Math.max(score, bestScore);
        }
      } else if (best >= 0
          && isRowOf(rows.get(best), row)
          && isHeading(rows.get(best))
          && !isTitle(rows.get(best))) {
        break;
      }
    }
    return best;
  }

  /** A heading may have numbers, such as days, depths or station ids, after that of its time. */
  private static boolean isAboveTime(TableRow row, TableRow next) {
    for (int i = 0; isRowOf(row, next) && i < row.count() && !CellKinds.isValue(row.cell(i)); i++) {
      if (CellKinds.isValue(next.cell(i)) && namesKey(Heading.of(row.cell(i)))) {
        return true;
      }
    }
    return false;
  }

  private static boolean namesKey(Heading heading) {
    return KeyHeadings.isOnlyTime(heading)
        || KeyHeadings.STATION.contains(heading.key())
        || YEARS.contains(heading.key());
  }

  /** As "High, Low" below a merged "Temperature". */
  private boolean isBelowGroups(int index) {
    TableRow row = rows.get(index);
    return IntStream.range(1, row.count())
        .anyMatch(i ->
            rows.get(index - 1).cell(i).isEmpty()
                && Synonyms.namesExtreme(Heading.of(row.cell(i))));
  }

  /** A line such as "Station, Lund", which may be followed by "Elevation, 40". */
  private static boolean isTitle(TableRow row) {
    return row.isEmptyFrom(2) && KeyHeadings.STATION.contains(Heading.of(row.cell(0)).key());
  }

  private static boolean isRowOf(TableRow heading, TableRow row) {
    return row.count() == heading.count() && !row.isComment();
  }

  private static int score(TableRow row) {
    int score = 0;
    for (int i = 0; i < Math.min(row.count(), CELLS_SCORED_MAX); i++) {
      if (!row.cell(i).isEmpty()) {
        score += isKnown(Heading.of(row.cell(i))) ? 4 : 1;
      }
    }
    return score;
  }

  private static boolean isKnown(Heading heading) {
    return namesKey(heading)
        || ColumnNames.code(heading.name()).isPresent()
        || ColumnNames.dictionary(heading).isPresent()
        || HeadingVocabulary.column(heading).isPresent();
  }

  private static boolean mayBeHeading(TableRow row) {
    return !row.hasValues() && row.cells().stream().filter(cell -> !cell.isEmpty()).count() >= 2;
  }

  /** Whether a record is a heading beyond doubt: it has no values, and names a time or station. */
  static boolean isHeading(TableRow row) {
    return mayBeHeading(row)
        && row.cells().stream().map(Heading::of).anyMatch(TableSample::namesKey);
  }
}
