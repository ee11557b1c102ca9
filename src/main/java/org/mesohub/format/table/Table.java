package org.mesohub.format.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.format.read.LongValues;
import org.mesohub.format.table.heading.Heading;
import org.mesohub.format.table.heading.KeyHeadings;
import org.mesohub.format.table.heading.UnitNames;
import org.mesohub.observation.notice.Notice;

/** A sample seen under one heading: the names and units of its columns, and its first rows. */
public final class Table {
  /** Rows whose cells decide the kind and the decimal mark of a column. */
  private static final int VALUES_MAX = 500;

  /** Planners try patterns on these cells, in more than linear time. */
  private static final int VALUE_CHARS_MAX = 256;

  private static final int CELLS_PER_ODD = 50;
  private static final Pattern ROW_NAME = Pattern.compile("\"[0-9]{1,7}\"");

  private static final Set<String> UNIT_WORDS = Set.of("utc", "text", "code", "-", "[-]", "(-)");

  private final TableSample sample;
  private final int headingRow;
  private final int firstRow;
  private final List<String> names;
  private final List<String> units;
  private @Nullable List<Heading> headings;
  private @Nullable List<TableRow> rows;
  private @Nullable Map<String, List<Integer>> byName;

  Table(TableSample sample, int headingRow, int firstRow) {
    this(sample, headingRow, firstRow, names(sample, headingRow, firstRow), List.of());
  }

  private Table(
      TableSample sample, int headingRow, int firstRow, List<String> names, List<String> units) {
    this.sample = sample;
    this.headingRow = headingRow;
    this.firstRow = Math.min(firstRow, sample.rows().size());
    this.names = names;
    this.units = units;
  }

  private static List<String> names(TableSample sample, int headingRow, int firstRow) {
    if (headingRow < 0) {
      int width = sample.rows().get(firstRow).count();
      return IntStream.rangeClosed(1, width).mapToObj(number -> "$" + number).toList();
    }
    List<String> names = new ArrayList<>(sample.rows().get(headingRow).cells());
    if (sample.separator() == ' ' && names.get(0).equals("#")) {
      names.remove(0);
    }
    if (hasRowNumbers(sample.rows(), headingRow)) {
      names.add(0, "");
    }
    if (headingRow + 2 < sample.rows().size() && sample.separator() != ' ') {
      // The row of units may name further columns.
      TableRow units = sample.rows().get(headingRow + 1);
      int width = Math.min(units.count(), sample.rows().get(headingRow + 2).count());
      if (width > names.size()
          && !units.hasValues()
          && units.cells().subList(0, names.size()).stream().filter(Table::isUnit).count()
              > names.size() / 2) {
        names.addAll(units.cells().subList(names.size(), width));
      }
    }
    while (!names.isEmpty() && names.getLast().isEmpty()) {
      names.removeLast();
    }
    return names;
  }

  /** R's write.table numbers the rows in a first column that has no heading. */
  private static boolean hasRowNumbers(List<TableRow> rows, int headingRow) {
    int width = rows.get(headingRow).count() + 1;
    List<TableRow> first = rows.subList(headingRow + 1, Math.min(rows.size(), headingRow + 4));
    return first.size() > 1
        && IntStream.range(0, first.size())
            .allMatch(i -> {
              TableRow row = first.get(i);
              return row.count() == width
                  && !row.isEmptyFrom(width - 1)
                  && (ROW_NAME.matcher(row.text()).lookingAt()
                      || (row.cell(0).equals(Integer.toString(i + 1))
                          && KeyHeadings.isTime(Heading.of(rows.get(headingRow).cell(0)))));
            })
        && first.stream().map(row -> row.cell(0)).distinct().count() == first.size();
  }

  public TableSample sample() {
    return sample;
  }

  public TableContext context() {
    return sample.context();
  }

  public void warn(String text) {
    context().warn(text);
  }

  public void warn(Notice notice) {
    context().warn(notice);
  }

  public void note(String text) {
    context().note(text);
  }

  public void note(Notice notice) {
    context().note(notice);
  }

  public boolean hasHeading() {
    return headingRow >= 0;
  }

  /** The records above the heading. */
  public List<TableRow> preamble() {
    return sample.rows().subList(0, headingRow < 0 ? firstRow : headingRow);
  }

  /** Position in the sample of the first row of data. */
  public int firstRow() {
    return firstRow;
  }

  /** The record where the rows begin so far; null at the end of the sample. */
  public @Nullable TableRow next() {
    return firstRow < sample.rows().size() ? sample.rows().get(firstRow) : null;
  }

  /** The same table with one more record in its header. */
  public Table skipRow() {
    return new Table(sample, headingRow, firstRow + 1, names, units);
  }

  /** The same table with the next record as its row of units. */
  public Table takeUnitRow() {
    TableRow next = next();
    return next == null ? this : new Table(sample, headingRow, firstRow + 1, names, next.cells());
  }

  /** {@link #takeUnitRow} if the next record has units and no values. */
  public Table withUnitRowIfAny() {
    TableRow next = next();
    if (next == null || headingRow < 0) {
      return this;
    }
    List<String> cells = next.cells();
    boolean isUnits =
        cells.stream().noneMatch(cell -> !cell.equals("1") && CellKinds.isValue(cell))
            && cells.stream().anyMatch(Table::isUnit);
    return isUnits ? takeUnitRow() : this;
  }

  private static boolean isUnit(String cell) {
    return UNIT_WORDS.contains(cell.toLowerCase(Locale.ROOT))
        || (!cell.equals("1") && UnitNames.code(Heading.of("unit", cell).unit()).isPresent());
  }

  /** The same table with given names, for a format that defines its columns. */
  public Table withNames(List<String> defined) {
    return new Table(sample, headingRow, firstRow, defined, units);
  }

  /** Whether the names are those of the heading, by which a mapping can refer to columns. */
  public boolean hasWrittenNames() {
    return names.equals(
        hasHeading() ? sample.under(headingRow).names : names(sample, -1, firstRow));
  }

  public int width() {
    return names.size();
  }

  /** The fields of the heading, including empty ones at its end. */
  public int paddedWidth() {
    int fields = headingRow < 0 ? 0 : sample.rows().get(headingRow).count();
    return sample.separator() == ' ' ? width() : Math.max(width(), fields);
  }

  public List<String> names() {
    return names;
  }

  /**
   * The names, followed by the cells of a row of units. Answers apply to tables with equal ones.
   */
  public List<String> signature() {
    Stream<String> withUnits =
        IntStream.range(0, width())
            .filter(i -> !unit(i).isEmpty())
            .mapToObj(i -> name(i) + " [" + unit(i) + "]");
    return Stream.concat(names.stream(), withUnits).toList();
  }

  public String name(int index) {
    return names.get(index);
  }

  /** A column's cell in the row of units; empty for none. */
  public String unit(int index) {
    return index < units.size() ? units.get(index) : "";
  }

  public List<Heading> headings() {
    if (headings == null) {
      headings =
          IntStream.range(0, width()).mapToObj(i -> Heading.of(uncommented(i), unit(i))).toList();
    }
    return headings;
  }

  public Heading heading(int index) {
    return headings().get(index);
  }

  private String uncommented(int index) {
    return index == 0 && name(0).startsWith("#") ? name(0).substring(1) : name(index);
  }

  /** Positions of the columns with exactly this name. */
  @Internal
  public List<Integer> indexesOf(String name) {
    if (byName == null) {
      byName = IntStream.range(0, width()).boxed().collect(Collectors.groupingBy(names::get));
    }
    return byName.getOrDefault(name, List.of());
  }

  /** Position of a column by its name, exact or else in any case; -1 if there is none. */
  public int indexOf(String name) {
    int exact =
        byName == null || indexesOf(name).isEmpty() ? names.indexOf(name) : indexesOf(name).get(0);
    for (int i = 0; exact < 0 && i < width(); i++) {
      if (uncommented(i).strip().equalsIgnoreCase(name) || name(i).equalsIgnoreCase(name)) {
        return i;
      }
    }
    return exact;
  }

  /** Position of the column with the earliest of these {@link Heading#key}s; -1 for none. */
  public int indexOfKey(List<String> keys) {
    List<Heading> own = headings();
    for (String key : keys) {
      for (int i = 0; i < own.size(); i++) {
        if (own.get(i).key().equals(key)) {
          return i;
        }
      }
    }
    return -1;
  }

  /** Position of the first column that passes a test; -1 for none. */
  @Internal
  public int indexWhere(IntPredicate test) {
    return IntStream.range(0, width()).filter(test).findFirst().orElse(-1);
  }

  /** Whether the filled cells of a column pass a test, but for a few such as a footer's. */
  @Internal
  public boolean isMostly(int index, Predicate<String> test) {
    int passed = 0;
    int failed = 0;
    List<String> cells = values(index);
    for (int i = 0; i < cells.size() && failed <= VALUES_MAX / CELLS_PER_ODD; i++) {
      String cell = cells.get(i);
      if (!cell.isEmpty() && test.test(cell)) {
        passed++;
      } else if (!cell.isEmpty() && rows().get(i).hasValues()) {
        failed++;
      }
    }
    return passed > 2 * failed && failed <= 1 + passed / CELLS_PER_ODD;
  }

  public boolean hasAll(String... wanted) {
    return List.of(wanted).stream().allMatch(name -> indexOf(name) >= 0);
  }

  /** The sampled rows of full width, up to the next heading. */
  public List<TableRow> rows() {
    if (rows == null) {
      rows = new ArrayList<>();
      for (TableRow row : sample.rows().subList(firstRow, sample.rows().size())) {
        if (TableSections.beginsTable(row, headingText())) {
          break;
        }
        if (row.count() >= width() && row.isEmptyFrom(paddedWidth())) {
          rows.add(row);
        }
      }
    }
    return rows;
  }

  /** A cell that only this table's heading has; empty without a heading. */
  String headingText() {
    return headingRow < 0 ? "" : sample.rows().get(headingRow).firstCell();
  }

  /** The first cells of a column; long ones are truncated. */
  public List<String> values(int index) {
    return new LazyTexts(
        rows().subList(0, Math.min(rows().size(), VALUES_MAX)),
        row -> LongValues.truncate(row.cell(index), VALUE_CHARS_MAX));
  }
}
