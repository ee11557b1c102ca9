package org.mesohub.format.binary.netcdf;

import java.util.List;
import org.mesohub.format.binary.container.BinaryTable;

/**
 * Writes observations as rows. A value over time bounds is stamped with their end, so it may belong
 * to a later row than the instantaneous values of its observation.
 */
final class TableRows {
  /** The row in which a column has the value of an observation. */
  enum Stamp {
    /** The column is the time itself. */
    TIME,
    /** Any: the column describes the station. */
    ANY,
    INSTANT,
    END
  }

  interface Test {
    boolean test(long station, long row);
  }

  /** A column of the CSV. */
  record Output(String heading, Stamp stamp, Test isPresent, Geometry.Visitor cell) {}

  private static final long NO_ROW = -1;

  private final List<Output> outputs;
  private final List<Output> instants;
  private final List<Output> periods;
  private final TimeCoordinate times;
  private final boolean isPadded;
  private final BinaryTable table;

  /** The observation whose values over bounds are not yet written. */
  private long heldRow = NO_ROW;

  private long heldStation;
  private long heldEnd;

  /**
   * @param isPadded whether an observation without values only fills an array
   */
  TableRows(List<Output> outputs, TimeCoordinate times, boolean isPadded, BinaryTable table) {
    this.outputs = outputs;
    this.instants = outputs.stream().filter(one -> one.stamp == Stamp.INSTANT).toList();
    this.periods = outputs.stream().filter(one -> one.stamp == Stamp.END).toList();
    this.times = times;
    this.isPadded = isPadded || !periods.isEmpty();
    this.table = table;
    outputs.forEach(output -> table.row.text(output.heading));
    table.endRow();
  }

  void write(long station, long row) {
    long time = times.time(station, row);
    if (heldStation != station || heldEnd != time) {
      flush();
    }
    boolean hasInstant =
        (!isPadded && time != TimeCoordinate.NONE) || hasValue(instants, station, row);
    boolean hasPeriod = hasValue(periods, station, row);
    long end = hasPeriod && time != TimeCoordinate.NONE ? times.end(station, row) : time;
    if (hasPeriod && end == time) {
      flush();
      row(station, time, row, row);
      return;
    }
    if (hasInstant) {
      row(station, time, row, heldRow);
      heldRow = NO_ROW;
    }
    flush();
    if (hasPeriod) {
      heldStation = station;
      heldRow = row;
      heldEnd = end;
    }
  }

  void finish() {
    flush();
    table.finish();
  }

  private void flush() {
    if (heldRow != NO_ROW) {
      row(heldStation, heldEnd, NO_ROW, heldRow);
      heldRow = NO_ROW;
    }
  }

  private static boolean hasValue(List<Output> some, long station, long row) {
    for (Output output : some) {
      if (output.isPresent.test(station, row)) {
        return true;
      }
    }
    return false;
  }

  private void row(long station, long time, long instantRow, long periodRow) {
    for (Output output : outputs) {
      long row =
          switch (output.stamp) {
            case TIME -> NO_ROW;
            case ANY -> instantRow == NO_ROW ? periodRow : instantRow;
            case INSTANT -> instantRow;
            case END -> periodRow;
          };
      if (row != NO_ROW) {
        output.cell.visit(station, row);
      } else if (output.stamp == Stamp.TIME && time != TimeCoordinate.NONE) {
        table.row.time(time, true);
      } else {
        table.row.empty();
      }
    }
    table.endRow();
  }
}
