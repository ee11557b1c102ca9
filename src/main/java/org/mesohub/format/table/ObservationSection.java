package org.mesohub.format.table;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.LocalDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.read.BatchFiller;
import org.mesohub.format.table.evidence.RejectedRows;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Timestamps;

/**
 * Executes a {@link TablePlan}. A row is rejected if its shape, time or station is unreadable, or
 * if it has unreadable cells and no value; otherwise an unreadable cell costs only itself.
 */
final class ObservationSection implements TableSection {
  /** Rows of a long table that are joined into one observation. */
  private static final int GROUP_ROWS_MAX = 256;

  private final TablePlan plan;
  private final TableContext context;
  private final BatchFiller filler;
  private final CellWriter cells;
  private final RepeatedHours repeated;
  private final RejectedRows rejected = new RejectedRows();
  private final TableStations stations;
  private final int width;
  private final int paddedWidth;
  private final byte[] key = new byte[2 * KeyField.BYTES_MAX];
  private final List<TableRow> group = new ArrayList<>();
  private final Map<String, TableRow> rowByVariable = new HashMap<>();
  private final byte[] groupKey = new byte[key.length + 1];
  private final byte[] rowKey = new byte[key.length + 1];
  private @Nullable Set<String> lastCells;
  private boolean endsInNumbers;
  private final Supplier<StationSelector> currentStation = this::currentStation;
  private int groupKeyEnd;
  private long groupMicros;
  private int networkEnd;

  /** The clock of the latest row, less its instant. */
  private long offsetMicros;

  /** Of the latest row. */
  private boolean hasShortYear;

  private long skipped;
  private long empty;

  ObservationSection(TablePlan plan) {
    this.plan = plan;
    this.context = plan.table.context();
    this.filler = context.filler;
    this.cells = context.cells;
    cells.key = key;
    this.repeated = new RepeatedHours(context, this::write);
    this.stations = new TableStations(context);
    this.width = plan.table.width();
    this.paddedWidth = plan.table.paddedWidth();
  }

  @Override
  public String format() {
    return plan.format;
  }

  @Override
  public Table table() {
    return plan.table;
  }

  @Override
  public String titleText() {
    return plan.titleText;
  }

  @Override
  public @Nullable String read(TableRow row) {
    String fault = readRow(row);
    // A line without values is a remark, or the heading of the next table.
    if (fault != null && !row.isComment() && row.hasValues()) {
      rejected.addRejected(row.line, fault);
    }
    return fault;
  }

  private @Nullable String readRow(TableRow row) {
    if (plan.filter != null && !plan.filter.test(row)) {
      skipped++;
      return null;
    }
    if (plan.requirement != null && !plan.requirement.test(row)) {
      return "the row is misaligned, or a cell has a value that the format does not allow; correct the row and put it again";
    }
    if (row.hasStrayQuote && !plan.allowsStrayQuotes) {
      return "a double quote is not closed or stands inside a field";
    }
    if (row.count() == plan.emptyWidth) {
      empty++;
      return null;
    }
    if (row.count() < plan.widthMin || !(row.isEmptyFrom(paddedWidth) || endsInRemark(row))) {
      return "row has " + row.count() + " fields, expected " + width;
    }
    long micros = plan.time.read(row);
    if (micros != Timestamps.INVALID) {
      if (!row.isEmptyFrom(width)) {
        context.rejectCell(row, "a cell after the last column has no heading");
      }
      repeated.observe(micros);
      offsetMicros = plan.time.parsed.shownMicros - micros;
      hasShortYear = plan.time.parsed.hasShortYear;
      write(row, micros);
      return null;
    }
    ZoneOffsetTransition overlap = plan.time.zone.overlap;
    if (overlap == null) {
      return plan.time.error;
    }
    String series = stationOf(row) + " " + row.cell(plan.variableIndex);
    repeated.hold(series, overlap, row, plan.time.parsed.shownMicros, plan.time.error);
    return null;
  }

  /**
   * Whether the cells beyond the heading are a remark, and not the end of a row that a stray
   * separator has shifted. In such a row, they would be what the last column usually has.
   */
  private boolean endsInRemark(TableRow row) {
    String first = row.cell(width);
    String last = row.cell(width - 1);
    if (lastCells == null) {
      lastCells = Set.copyOf(plan.table.values(width - 1));
      endsInNumbers = CellKinds.content(plan.table.values(width - 1)) == CellKinds.Content.NUMBERS;
    }
    return plan.table.sample().separator() != ' '
        && first.chars().limit(1).anyMatch(Character::isLetter)
        && !CellKinds.isMissingWord(first)
        && !lastCells.contains(first)
        && row.cells().stream().skip(width).noneMatch(CellKinds::isValue)
        && (endsInNumbers ? CellKinds.isNumber(last) : last.isEmpty() && lastCells.contains(""));
  }

  private String stationOf(TableRow row) {
    return plan.network.id(row) + " " + plan.series.get(0).station().id(row);
  }

  private void write(TableRow row, long micros) {
    if (plan.variableIndex >= 0 || plan.joinsReports) {
      // Other variables of a long table may hold words, which says nothing about its reading.
      rejected.addReadable();
      addToGroup(row, micros);
      return;
    }
    for (int i = 0; i < plan.series.size(); i++) {
      TablePlan.Series series = plan.series.get(i);
      if (hasCells(series, row)) {
        startRow(series, row, micros);
        readFields(series, row);
        if (cells.values == 0 && !cells.rejected.isEmpty()) {
          reject(row, cells.rejected.get(0));
        } else if (endRow(row, micros)) {
          rejected.addReadable();
          for (int cell = 0; cell < cells.rejected.size(); cell++) {
            context.rejectCell(row, cells.rejected.get(cell));
          }
        }
      }
    }
  }

  private void reject(TableRow row, String reason) {
    rejected.addRejected(row.line, reason);
    context.reject(row, reason);
  }

  private static boolean hasCells(TablePlan.Series series, TableRow row) {
    return series.indexes().isEmpty()
        || series.indexes().stream().anyMatch(index -> !row.fields().isEmpty(index));
  }

  private void startRow(TablePlan.Series series, TableRow row, long micros) {
    cells.startRow();
    cells.stationEnd = series.station().write(row, key, 0);
    networkEnd = plan.network.write(row, key, cells.stationEnd);
    cells.micros = plan.time.stamp(micros);
    if (plan.evidence != null) {
      // In a wide table, the columns already separate the stations.
      plan.evidence.startRow(
          key, plan.series.size() > 1 ? 0 : networkEnd, micros + offsetMicros, hasShortYear);
      if (plan.series.size() == 1) {
        plan.evidence.join(cells.micros, currentStation);
      }
    }
  }

  private StationSelector currentStation() {
    String network = new String(key, cells.stationEnd, networkEnd - cells.stationEnd, UTF_8);
    return new StationSelector(
        network.isEmpty() ? context.options().defaultNetwork() : network, cells.station());
  }

  private void readFields(TablePlan.Series series, TableRow row) {
    List<FieldReader> fields = series.fields();
    for (int i = 0; i < fields.size(); i++) {
      fields.get(i).read(row, cells);
    }
  }

  private boolean endRow(TableRow row, long micros) {
    if (plan.time.hasBareDates() && micros % Day.MICROS != 0) {
      writeDate(micros);
    }

    int station = filler.stations.intern(key, 0, cells.stationEnd, cells.stationEnd, networkEnd);
    if (station < 0) {
      reject(row, filler.stations.error());
      return false;
    }
    if (cells.micros != micros && !TimeRange.ALL.contains(cells.micros)) {
      reject(row, "its interval ends after 2199");
      return false;
    }
    stations.add(station, currentStation);
    filler.endRow(station, cells.micros);
    return true;
  }

  /** Records the date of a local midnight, by which statistics keep a row on it in any zone. */
  private void writeDate(long micros) {
    LocalDateTime clock = plan.time.zone.clock(micros);
    if (clock.getHour() <= 1) { // some zones skip midnight when summer time begins
      filler.text(filler.column(Day.TABLE_DATE), clock.toLocalDate().toString());
    }
  }

  private void addToGroup(TableRow row, long micros) {
    int end = plan.series.get(0).station().write(row, rowKey, 0);
    rowKey[end] = ' ';
    end = plan.network.write(row, rowKey, end + 1);
    if (micros != groupMicros
        || !Arrays.equals(rowKey, 0, end, groupKey, 0, groupKeyEnd)
        || group.size() == GROUP_ROWS_MAX) {
      writeGroup();
      System.arraycopy(rowKey, 0, groupKey, 0, end);
      groupKeyEnd = end;
    }
    groupMicros = micros;
    group.add(row.copy());
  }

  /** Each row of a long table is one value, so an unreadable value rejects its row. */
  private void writeGroup() {
    if (group.isEmpty()) {
      return;
    }
    TablePlan.Series series = plan.series.get(0);
    startRow(series, group.get(0), groupMicros);
    TableRow readable = null;
    rowByVariable.clear();
    for (TableRow row : group) {
      String variable = row.cell(plan.variableIndex);
      TableRow earlier = plan.joinsReports ? null : rowByVariable.get(variable);
      if (earlier != null && !earlier.cells().equals(row.cells())) {
        context.reject(
            row,
            "an earlier row has this variable for the same station and time; select rows with 'where COLUMN : VALUE' in a mapping");
        continue;
      }
      int valuesBefore = cells.values;
      readFields(series, row);
      if (cells.rejected.isEmpty() || (plan.joinsReports && cells.values > valuesBefore)) {
        readable = row;
        if (cells.values > valuesBefore) {
          rowByVariable.putIfAbsent(variable, row);
        }
        cells.rejected.forEach(reason -> context.rejectCell(row, reason));
      } else {
        context.reject(row, cells.rejected.get(0));
      }
      cells.rejected.clear();
    }
    if (readable != null) {
      endRow(readable, groupMicros);
    }
    group.clear();
  }

  @Override
  public void finish() {
    repeated.finish();
    writeGroup();
    if (plan.evidence != null) {
      plan.evidence.finish(plan, rejected);
    }
    stations.finish();
    plan.time.finish();
    plan.series.forEach(series -> series.fields().forEach(FieldReader::finish));
    if (empty > 0) {
      context.note(empty + " rows without observations were skipped");
    }
    if (skipped > 0) {
      context.note(skipped + " rows of other kinds were skipped");
    }
  }
}
