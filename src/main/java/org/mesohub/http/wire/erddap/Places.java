package org.mesohub.http.wire.erddap;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.DoublePredicate;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Located;
import org.mesohub.observation.station.Period;
import org.mesohub.support.hash.Sha256;

/**
 * The recorded positions of stations. A row without coordinates takes those of its time, whatever
 * other rows of the station have, as it does in bounding boxes. Immutable.
 */
public final class Places {
  /** No station is in a list. */
  public static final Places NONE = new Places(List.of());

  private static final List<String> COLUMNS = List.of("latitude", "longitude", "altitude");

  /** Index of the altitude: that of a list belongs to the place of the list. */
  private static final int ALTITUDE = 2;

  /** The values of {@link #COLUMNS} up to an exclusive time. */
  private record Stay(long toMicros, List<@Nullable Decimal> position) {}

  private final Map<StationKey, List<Stay>> known = new HashMap<>();
  private final String digest;

  /**
   * @param sites where lists have them, always in the same order
   */
  public Places(Collection<Site> sites) {
    MessageDigest told = Sha256.newDigest();
    for (Site site : sites) {
      var stays = new ArrayList<Stay>(1);
      for (Located place : site.periods()) {
        long to = place instanceof Period period ? period.range().toMicros() : Long.MAX_VALUE;
        List<String> texts =
            List.of(
                place.latitude(), place.longitude(), place.hasPosition() ? place.elevation() : "");
        stays.add(new Stay(to, texts.stream().<@Nullable Decimal>map(Places::decimal).toList()));
        told.update((site.key() + " " + to + " " + texts + "\n").getBytes(StandardCharsets.UTF_8));
      }
      known.put(site.key(), stays);
    }
    this.digest = sites.isEmpty() ? "" : HexFormat.of().formatHex(told.digest());
  }

  private static @Nullable Decimal decimal(String text) {
    if (text.isEmpty()) {
      return null;
    }
    var value = new BigDecimal(text);
    BigDecimal plain = value.scale() < 0 ? value.setScale(0) : value;
    return plain.precision() > CellState.SCALE_MAX || plain.scale() > CellState.SCALE_MAX
        ? null
        : new Decimal(plain.unscaledValue().longValue(), plain.scale());
  }

  /** Whether a column has some of what is known here. */
  static boolean has(TableColumn column) {
    return COLUMNS.contains(column.name());
  }

  /** Whether rows without a value in a column may get one. */
  boolean fills(TableColumn column) {
    return !known.isEmpty() && has(column);
  }

  /** Whether the value that a row gets also depends on its other columns. */
  static boolean dependsOnRow(TableColumn column) {
    return column.name().equals(COLUMNS.get(ALTITUDE));
  }

  /** When the listed latitude or longitude of a station, or else NaN, passes a test. */
  List<TimeRange> passing(TableColumn column, DoublePredicate test, StationKey station) {
    var ranges = new ArrayList<TimeRange>();
    boolean always = true;
    long from = TimeRange.TIME_MIN_MICROS;
    List<Stay> stays = known.getOrDefault(station, List.of());
    for (int i = 0; i <= stays.size() && from < TimeRange.TIME_END_MICROS; i++) {
      long end = i < stays.size() ? stays.get(i).toMicros : Long.MAX_VALUE;
      long to = Math.max(from, Math.min(end, TimeRange.TIME_END_MICROS));
      Decimal value =
          i < stays.size() ? stays.get(i).position.get(COLUMNS.indexOf(column.name())) : null;
      if (test.test(value == null ? Double.NaN : value.toDouble())) {
        ranges.add(new TimeRange(from, to));
      } else {
        always = false;
      }
      from = to;
    }
    return always ? List.of(TimeRange.ALL) : ranges;
  }

  /** The times at which some station's position changes, ascending. */
  List<Long> movesMicros() {
    var moves = new TreeSet<Long>();
    known.values().forEach(stays -> stays.forEach(stay -> moves.add(stay.toMicros)));
    return List.copyOf(moves.headSet(TimeRange.TIME_END_MICROS));
  }

  /**
   * The rows with what they do not say themselves.
   *
   * @param batch that they were made of, row by row
   */
  Rows fill(Rows rows, List<TableColumn> columns, ObservationBatch batch) {
    if (known.isEmpty() || batch.stations().stream().noneMatch(known::containsKey)) {
      return rows;
    }
    var cells = new ArrayList<>(rows.cells());
    Cells latitude = null;
    for (int i = 0; i < cells.size(); i++) {
      latitude = columns.get(i).name().equals(COLUMNS.get(0)) ? cells.get(i) : latitude;
    }
    for (int i = 0; i < cells.size(); i++) {
      int part = COLUMNS.indexOf(columns.get(i).name());
      if (part >= 0 && cells.get(i) instanceof Cells.Numbers numbers) {
        cells.set(i, filled(numbers, part, batch, part == ALTITUDE ? latitude : null));
      }
    }
    return new Rows(rows.count(), cells);
  }

  private static boolean isFull(Cells.Numbers said, int rows) {
    for (int row = 0; row < rows; row++) {
      if (said.states()[row] < 0) {
        return false;
      }
    }
    return true;
  }

  /**
   * @param latitudes of the rows, if those at another place are not to be filled; else null
   */
  private Cells filled(
      Cells.Numbers said, int part, ObservationBatch batch, @Nullable Cells latitudes) {
    if (isFull(said, batch.rows())) {
      return said;
    }
    List<List<Stay>> stays =
        batch.stations().stream().map(key -> known.getOrDefault(key, List.of())).toList();
    if (stays.stream().allMatch(List::isEmpty)) {
      return said;
    }
    byte[] states = said.states().clone();
    long[] unscaled = said.unscaled().clone();
    int[] station = batch.station();
    long[] times = batch.timeMicros();
    Decimal place = null;
    Decimal latitude = null;
    long until = 0;
    for (int row = 0; row < batch.rows(); row++) {
      if (row == 0
          || station[row] != station[row - 1]
          || times[row] >= until
          || times[row] < times[row - 1]) {
        Stay stay = at(stays.get(station[row]), times[row]);
        place = stay == null ? null : stay.position.get(part);
        latitude = stay == null ? null : stay.position.get(0);
        until = stay == null ? Long.MAX_VALUE : stay.toMicros;
      }
      if (states[row] < 0 && place != null && !isElsewhere(latitudes, row, latitude)) {
        states[row] = (byte) place.state();
        unscaled[row] = place.unscaled();
      }
    }
    return new Cells.Numbers(states, unscaled);
  }

  private static boolean isElsewhere(
      @Nullable Cells latitudes, int row, @Nullable Decimal recorded) {
    return latitudes instanceof Cells.Numbers own
        && own.has(row)
        && (recorded == null
            || recorded.toDouble() != Decimal.toDouble(own.unscaled()[row], own.states()[row]));
  }

  private static @Nullable Stay at(List<Stay> stays, long timeMicros) {
    for (int i = 0; i < stays.size(); i++) {
      if (timeMicros < stays.get(i).toMicros) {
        return stays.get(i);
      }
    }
    return null;
  }

  /** Differs when anything known here does: for names of answers. */
  @Override
  public String toString() {
    return digest;
  }
}
