package org.mesohub.format.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Describes how the rows of a table become observations; a layout fills it in and opens it. */
public final class TablePlan {
  /**
   * The observations of one station in each row.
   *
   * @param indexes the cells of which one must be filled; empty if every row counts
   */
  record Series(KeyField station, List<FieldReader> fields, List<Integer> indexes) {}

  final String format;
  final Table table;
  final TimeField time;
  final List<Series> series = new ArrayList<>();
  KeyField network;
  @Nullable Predicate<TableRow> filter;
  @Nullable Predicate<TableRow> requirement;
  @Nullable TableEvidence evidence;
  int variableIndex = -1;
  int widthMin;
  int emptyWidth = -1;
  boolean allowsStrayQuotes;
  boolean joinsReports;
  String titleText = "";

  public TablePlan(String format, Table table, TimeField time) {
    this.format = format;
    this.table = table;
    this.time = time;
    this.network = KeyField.network(table.context());
    this.widthMin = table.width();
  }

  public TablePlan network(KeyField field) {
    network = field;
    return this;
  }

  /** Makes one observation of each row. */
  public TablePlan rows(KeyField station, List<FieldReader> fields) {
    series.add(new Series(station, fields, List.of()));
    return this;
  }

  /** Adds a station that has its own columns; a row in which they are all empty is not its own. */
  public TablePlan stationColumns(
      KeyField station, List<FieldReader> fields, List<Integer> indexes) {
    series.add(new Series(station, fields, indexes));
    return this;
  }

  /** Declares a long table: consecutive rows of one station and time are one observation. */
  public TablePlan variableColumn(int index) {
    variableIndex = index;
    return this;
  }

  /** Makes one observation of consecutive rows of one station and time, each a whole report. */
  public TablePlan joinReports() {
    joinsReports = true;
    return this;
  }

  /** Declares that values come from the title lines, so that their repetition begins a table. */
  public TablePlan titled() {
    titleText = table.preamble().isEmpty() ? "" : table.preamble().get(0).firstCell();
    return this;
  }

  /** Compares the reading with all rows, at the end of the table. */
  public TablePlan checked(TableEvidence by) {
    evidence = by;
    return this;
  }

  /** Skips the rows that do not match, and reports their number. */
  public TablePlan only(Predicate<TableRow> wanted) {
    filter = wanted;
    return this;
  }

  /** Rejects the rows that do not match. */
  public TablePlan require(Predicate<TableRow> valid) {
    requirement = valid;
    return this;
  }

  /** Accepts short rows that reach this position; no field may read beyond it. */
  public TablePlan lastUsedIndex(int index) {
    widthMin = index + 1;
    return this;
  }

  /** Skips the rows that end after this position, and reports their number; -1 for none. */
  public TablePlan emptyAfter(int index) {
    emptyWidth = index < 0 || index + 1 == table.width() ? -1 : index + 1;
    return this;
  }

  /** For formats that do not quote, so that a double quote is an ordinary character. */
  public TablePlan allowStrayQuotes() {
    allowsStrayQuotes = true;
    return this;
  }

  /** Throws {@code FormatException} if the times need another option. */
  public TableSection open() {
    time.requireAnswers();
    return new ObservationSection(this);
  }
}
