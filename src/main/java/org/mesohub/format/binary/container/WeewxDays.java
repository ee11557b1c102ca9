package org.mesohub.format.binary.container;

import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ReaderOptions;
import org.mesohub.format.RowSink;
import org.mesohub.format.read.ForwardingSink;
import org.mesohub.observation.BatchBuilder;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;

/**
 * Adds the daily highs and lows of a weewx database to the rows of its archive. They are those of
 * all packets, whereas a record of the archive usually has a mean.
 */
final class WeewxDays extends ForwardingSink {
  private static final int DAY_SECONDS = 86_400;
  private static final int DAYS_MAX = 100_000;

  /** A day with a smaller share of records is left to those, which show its coverage. */
  private static final double COVERED_MIN = 0.8;

  /** A daily table, and the variable that its field has in the archive. */
  private record Daily(String field, String variable, List<String> extremes) {}

  private static final List<Daily> TABLES =
      List.of(
          new Daily(
              "outTemp",
              "air_temperature",
              List.of("air_temperature_minimum", "air_temperature_maximum")),
          new Daily(
              "outHumidity",
              "relative_humidity",
              List.of("relative_humidity_minimum", "relative_humidity_maximum")),
          new Daily("windGust", "wind_speed_of_gust", List.of("", "wind_speed_of_gust")));

  private final ReaderOptions options;
  private final Set<StationKey> stations = new HashSet<>();
  private final Set<Column> columns = new HashSet<>();
  private final StringBuilder stated = new StringBuilder();
  private long lastMicros = Long.MIN_VALUE;

  WeewxDays(ReaderOptions options, RowSink sink) {
    super(sink);
    this.options = options;
  }

  /** The options of the archive's reader, whose answers this notices. */
  ReaderOptions options() {
    return options.withAnswers(
        options.answers().watchedBy((headings, lines) -> stated.append(lines)));
  }

  @Override
  public void batch(ObservationBatch batch) {
    for (int row = 0; row < batch.rows(); row++) {
      stations.add(batch.stationAt(row));
      lastMicros = Math.max(lastMicros, batch.timeMicros()[row]);
    }
    batch.columns().stream()
        .filter(cells -> CellState.anyPresent(cells.states(), 0, batch.rows()))
        .forEach(cells -> columns.add(cells.column()));
    super.batch(batch);
  }

  /** Reads the daily tables, after the archive. */
  void read(Statement sql) throws SQLException {
    var rows = new BatchBuilder(0);
    for (Daily table : TABLES) {
      String name = "archive_day_" + table.field;
      if (stations.isEmpty()
          || !WeewxDatabaseReader.isPlainTable(sql, name, "dateTime", "min", "max", "sumtime")) {
        continue;
      }
      List<Column> read =
          columns.stream()
              .filter(one -> one.equals(Column.decimal(table.variable, 0, one.unit())))
              .toList();
      StationKey station = stations.iterator().next();
      if (read.size() == 1
          && stations.size() == 1
          && !isChanged(table.field, station, read.get(0))) {
        copy(
            sql.executeQuery(
                "SELECT dateTime, min, max, sumtime FROM "
                    + name
                    + " NOT INDEXED LIMIT "
                    + DAYS_MAX),
            table,
            read.get(0),
            station,
            rows);
      } else if (!read.isEmpty() || isChanged(table.field, station, null)) {
        note(
            "the daily extremes of "
                + table.field
                + " are not stored, because the archive's field has another meaning, or several units or stations");
      }
    }
    if (rows.rows() > 0) {
      note("the daily highs and lows of weewx are stored at 23:59 of their days");
      super.batch(rows.build());
    }
  }

  private boolean isChanged(String field, StationKey station, @Nullable Column column) {
    String network = station.network().isEmpty() ? options.defaultNetwork() : station.network();
    return (options.hints().mapping() + stated)
            .toLowerCase(Locale.ROOT)
            .contains(field.toLowerCase(Locale.ROOT))
        || !options.answers().records().fields(network).of(field, column).isEmpty();
  }

  private void copy(ResultSet days, Daily table, Column read, StationKey station, BatchBuilder rows)
      throws SQLException {
    NavigableMap<Long, double[]> byStart = new TreeMap<>();
    while (days.next()) {
      byStart.put(
          days.getLong(1), new double[] {number(days, 2), number(days, 3), number(days, 4)});
    }
    byStart.forEach((start, day) -> {
      // The next day's start shows a change of the clocks.
      Long next = byStart.higherKey(start);
      long end =
          next != null && Math.abs(next - start - DAY_SECONDS) <= 3_600
              ? next
              : start + DAY_SECONDS;
      long micros = TimeUnit.SECONDS.toMicros(end - 60);
      if (micros <= lastMicros
          && TimeRange.ALL.contains(micros)
          && day[2] >= COVERED_MIN * DAY_SECONDS) {
        rows.addRow(rows.station(station), micros);
        for (int i = 0; i < 2; i++) {
          Column column = read.withVariable(table.extremes.get(i)).withInterval(DAY_SECONDS);
          double value = day[i];
          if (VariableDictionary.range(column).filter(range -> range.contains(value)).isPresent()) {
            Decimal number =
                new Decimal(1, 0)
                    .times(
                        BigDecimal.valueOf(value).round(new MathContext(7)).stripTrailingZeros());
            rows.decimal(rows.column(column), number.unscaled(), number.state());
          }
        }
      }
    });
  }

  private static double number(ResultSet row, int position) throws SQLException {
    return row.getObject(position) instanceof Number number ? number.doubleValue() : Double.NaN;
  }
}
