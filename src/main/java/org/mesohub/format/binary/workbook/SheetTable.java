package org.mesohub.format.binary.workbook;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.binary.container.ArchiveMembers;
import org.mesohub.format.binary.container.BinaryTable;
import org.mesohub.format.binary.workbook.MergedRanges.Range;

/**
 * Writes the rows of a sheet as a plain table, each on the line of its number: merged headings are
 * joined, merged keys are repeated, and notes to the right of the table are left out.
 */
final class SheetTable {
  /** Rows without observations that are held until it is known whether they are a heading. */
  private static final int HEADING_ROWS_MAX = 8;

  /** Headings of numbers that describe each of the rows that they are merged across. */
  private static final Pattern KEY =
      Pattern.compile(
          "(?i)(station|site|stn|id|wmo|year|month|day|doy|hour|lat(itude)?|lon(gitude)?|elev(ation)?"
              + "|alt(itude)?)([ _.]*(id|no|number|code))?\\.?( ?[(\\[].*)?");

  /** The text of a merged range, and its last row. */
  private record Fill(String text, int bottom) {}

  private final MergedRanges merges;
  private final BinaryTable table;
  private final List<Line> held = new ArrayList<>();
  private final Map<Integer, Fill> fills = new TreeMap<>();
  private final Findings notes = new Findings();
  private final Findings mergedValues = new Findings();
  private Line heading = new Line(0, List.of(), List.of());

  /** Columns up to the last heading; 0 before the first table. */
  private int tableWidth;

  private int previousFirst;
  private int lines;
  private int width;

  SheetTable(MergedRanges merges, BinaryTable table) {
    this.merges = merges;
    this.table = table;
  }

  /** Adds a row that has a value. */
  void add(int number, List<String> cells) {
    var line = new Line(number, cells, merges.startingAt(number));
    if (tableWidth > 0 && line.first() >= tableWidth) {
      dropNotes(line);
      return;
    }
    if (!fills.isEmpty()) {
      fills.values().removeIf(fill -> fill.bottom() < number);
      fills.forEach((column, fill) -> line.set(column, fill.text()));
    }
    boolean isData = line.dateColumn() >= 0 || isUndatedData(line);
    previousFirst = line.first();
    if (!isData) {
      if (held.size() == HEADING_ROWS_MAX) {
        write(held.remove(0));
      }
      held.add(line);
      return;
    }
    if (!held.isEmpty()) {
      endHeading(line);
    }
    line.merges().forEach(range -> startFill(line, range));
    // A number next to the last column may be a shifted row, which the table's reader rejects.
    if (tableWidth > 0 && cells.size() > tableWidth && !Line.isNumber(line.cell(tableWidth))) {
      dropNotes(line);
    }
    write(line);
  }

  /** Numbers that start further right than the row above are labels, such as depths. */
  private boolean isUndatedData(Line line) {
    return line.first() <= previousFirst && 2 * line.numbers() >= line.values();
  }

  private void endHeading(Line firstRow) {
    MergedHeadings.join(held, firstRow.first());
    Line fullest = held.stream().max(Comparator.comparingLong(Line::values)).orElseThrow();
    if (fullest.values() > 1
        && fullest.cells().size() >= tableWidth
        && 2 * fullest.values() > firstRow.values()
        && firstRow.numbers() > 0) {
      heading = fullest;
      tableWidth = fullest.cells().size();
    }
    flush();
  }

  /** A merged measurement is not repeated: a day's rain would count once for each hour. */
  private void startFill(Line line, Range range) {
    int column = range.left();
    String text = line.cell(column);
    if (range.bottom() == range.top() || text.isEmpty()) {
      return;
    }
    if (!Line.isNumber(text)
        || column < line.dateColumn()
        || KEY.matcher(heading.cell(column).strip()).matches()) {
      fills.put(column, new Fill(text, range.bottom()));
    } else {
      mergedValues.add(line, column);
    }
  }

  private void dropNotes(Line line) {
    for (int column = tableWidth; column < line.cells().size(); column++) {
      if (!line.cell(column).isBlank()) {
        notes.add(line, column);
      }
    }
    line.cells().subList(tableWidth, line.cells().size()).clear();
  }

  private void flush() {
    held.forEach(this::write);
    held.clear();
  }

  private void write(Line line) {
    if (line.cells().isEmpty()) {
      return;
    }
    for (; lines < line.number() - 1; lines++) {
      table.endRow();
    }
    width = Math.max(width, line.cells().size());
    for (int column = 0; column < width; column++) {
      table.row.text(FormulaGuard.remove(line.cell(column)));
    }
    table.endRow();
    lines++;
  }

  /** Ends the table, and returns its format; empty if the sheet had no values. */
  String finish() {
    flush();
    return lines > 0 ? table.finish() : "";
  }

  /** Names the cells that were left out. */
  void report(Consumer<String> warnings) {
    notes.report("cells to the right of the last heading were not stored", warnings);
    mergedValues.report("numbers merged across rows were stored in their first row only", warnings);
  }

  /** A count of cells, with the first as an example. */
  private static final class Findings {
    private long count;
    private String first = "";

    void add(Line line, int column) {
      if (count++ == 0) {
        first = "'%s' in row %d".formatted(ArchiveMembers.label(line.cell(column)), line.number());
      }
    }

    void report(String what, Consumer<String> warnings) {
      if (count > 0) {
        warnings.accept(what + ": " + first + (count > 1 ? " and " + (count - 1) + " more" : ""));
      }
    }
  }
}
