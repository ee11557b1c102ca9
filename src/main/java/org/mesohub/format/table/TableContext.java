package org.mesohub.format.table;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.Recall;
import org.mesohub.format.RowSink;
import org.mesohub.format.SensorRecords;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.read.RejectReporter;
import org.mesohub.format.table.mapping.ColumnTable;
import org.mesohub.format.table.time.DateOrder;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.notice.Notice;

/** The state of one input that all its tables share. */
public final class TableContext {
  private final ReaderOptions options;
  private final TableSettings given;
  private TableSettings settings;
  private final RowSink sink;
  private final RejectReporter rejects;
  private NumberSyntax numbers;
  final BatchFiller filler;
  final CellWriter cells;

  /** The order of dates that an earlier table of this input has settled. */
  @Nullable DateOrder dateOrder;

  /** What earlier puts contribute to the current table. */
  private Recall recall = Recall.NONE;

  /** Under which the current table is recorded; null if it is not. */
  public SensorRecords.@Nullable TableKey recordedAs;

  /** All that is said about the current table. */
  public ColumnTable columns = new ColumnTable(List.of());

  /** Whether the series that the current table continues have values in a column. */
  public Predicate<Column> isStored = column -> false;

  /** What the current table has shown for later ones, as in {@link Recall#settings}. */
  public final Map<String, String> shown = new HashMap<>();

  /** The zone that a comment of this input has declared for its tables. */
  public @Nullable ZoneId declaredZone;

  /** Whether the columns are the keys that some records have, so that others may lack them. */
  public boolean hasKeyedRecords;

  public TableContext(ReaderOptions options, TableSettings settings, RowSink sink) {
    this.options = options;
    this.given = settings;
    this.settings = settings;
    this.sink = sink;
    this.rejects = new RejectReporter(sink);
    this.numbers = new NumberSyntax(settings.decimal());
    this.filler = new BatchFiller(options, sink);
    this.cells = new CellWriter(filler);
  }

  public ReaderOptions options() {
    return options;
  }

  public TableSettings settings() {
    return settings;
  }

  /** Completes what the sender has stated with what is known of the current table. */
  public void complete(
      String station,
      @Nullable ZoneId zone,
      String timeFormat,
      @Nullable Character decimal,
      List<String> missing) {
    if (given.decimal() == null && !Objects.equals(decimal, settings.decimal())) {
      numbers = new NumberSyntax(decimal);
    }
    settings =
        new TableSettings(
            given.station().isEmpty() ? station : given.station(),
            given.network(),
            given.zone() == null ? zone : given.zone(),
            given.timeFormat().isEmpty() ? timeFormat : given.timeFormat(),
            given.decimal() == null ? decimal : given.decimal(),
            given.missing().isEmpty() ? missing : given.missing(),
            given.separator(),
            given.lines());
  }

  /** Forgets what was known of the previous table. */
  public void beginTable() {
    complete("", null, "", null, List.of());
    recall = Recall.NONE;
    recordedAs = null;
    columns = new ColumnTable(List.of());
    isStored = column -> false;
    shown.clear();
  }

  public Recall recall() {
    return recall;
  }

  public void recall(Recall ofTable) {
    recall = ofTable;
  }

  public RowSink sink() {
    return sink;
  }

  public void warn(String text) {
    sink.warn(text);
  }

  public void warn(Notice notice) {
    sink.warn(notice);
  }

  public void note(String text) {
    sink.note(text);
  }

  public void note(Notice notice) {
    sink.note(notice);
  }

  public CellWriter cells() {
    return cells;
  }

  public NumberSyntax numbers() {
    return numbers;
  }

  /** The latest year that two digits may stand for: the year after the input arrived. */
  public int yearMax() {
    return LocalDate.ofEpochDay(Day.epochDayOf(options.hints().arrivalMicros())).getYear() + 1;
  }

  void reject(TableRow row, String reason) {
    rejects.add(row.line, reason, row.raw, row.rawFrom, row.rawTo - row.rawFrom);
  }

  public void rejectCell(TableRow row, String reason) {
    rejects.addCell(row.line, reason, row.raw, row.rawFrom, row.rawTo - row.rawFrom);
  }
}
