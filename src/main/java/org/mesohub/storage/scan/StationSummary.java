package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.mesohub.Internal;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Units;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.Chunk;

/**
 * What a chunk knows of a station.
 *
 * @param firstMicros earliest observation, microseconds since 1970
 * @param lastMicros latest observation, microseconds since 1970
 * @param rows row versions
 * @param latitude degrees north of the latest row that has it, as decimal text; empty when none has
 * @param longitude degrees east, likewise
 * @param elevation metres, likewise
 * @param variables dictionary ids of what it has values of, ascending
 * @param places where it was, in order of time
 * @param positionAgeMicros how long before the last row the latitude or longitude was observed
 * @param elevationAgeMicros the same for the elevation
 */
public record StationSummary(
    StationKey key,
    long firstMicros,
    long lastMicros,
    long rows,
    String latitude,
    String longitude,
    String elevation,
    List<String> variables,
    List<StationPlace> places,
    @Internal long positionAgeMicros,
    @Internal long elevationAgeMicros) {
  private static final List<String> POSITION = StationSummaryCollector.POSITION;
  private static final long NEVER = Long.MIN_VALUE;

  @Internal
  public StationSummary {}

  /** With the coordinates of the last row. */
  public StationSummary(
      StationKey key,
      long firstMicros,
      long lastMicros,
      long rows,
      String latitude,
      String longitude,
      String elevation,
      List<String> variables,
      List<StationPlace> places) {
    this(
        key,
        firstMicros,
        lastMicros,
        rows,
        latitude,
        longitude,
        elevation,
        variables,
        places,
        0,
        0);
  }

  /** The stations of a chunk, ascending. */
  public static List<StationSummary> of(Chunk chunk) {
    var all = new int[chunk.blocks()][];
    Arrays.setAll(all, b -> chunk.block(b).station());
    return of(chunk, all);
  }

  /**
   * The same by some of the rows.
   *
   * @param counting by block, per row the station that it counts for: its position in {@link
   *     Chunk#stations()}, or their number for none; empty for a block of which no row counts
   */
  static List<StationSummary> of(Chunk chunk, int[][] counting) {
    int stations = chunk.stations().size();
    long[] first = new long[stations + 1];
    long[] last = new long[stations + 1];
    long[] rows = new long[stations + 1];
    Arrays.fill(first, Long.MAX_VALUE);
    Arrays.fill(last, Long.MIN_VALUE);
    var position = new Position[POSITION.size()];
    Arrays.setAll(position, i -> new Position(stations + 1, POSITION.get(i)));
    var facts = new StationSummaryCollector(chunk);
    int before = 0;
    for (int b = 0; b < chunk.blocks(); b++) {
      Block block = chunk.block(b);
      int[] station = counting[b];
      if (station.length == 0) {
        continue;
      }
      long[] time = block.timeMicros();
      int[] runs = runs(station);
      for (int run = 1; run < runs.length; run++) {
        int s = station[runs[run - 1]];
        first[s] = Math.min(first[s], time[runs[run - 1]]);
        last[s] = Math.max(last[s], time[runs[run] - 1]);
        rows[s] += runs[run] - runs[run - 1];
      }
      var coordinates = new ArrayList<ColumnVector>();
      for (int c = 0; c < chunk.columns().size(); c++) {
        int i = POSITION.indexOf(chunk.columns().get(c).variable());
        if (i >= 0 && !block.isAbsent(c)) {
          ColumnVector cells = block.column(c);
          position[i].take(cells, station, time, runs, before);
          coordinates.add(cells);
        }
      }
      facts.addVariables(block, station, runs);
      facts.addPlaces(coordinates, station, time);
      before += station.length;
    }

    List<StationSummary> summaries = new ArrayList<>();
    for (int s = 0; s < stations; s++) {
      if (rows[s] > 0) {
        summaries.add(
            new StationSummary(
                chunk.stations().get(s),
                first[s],
                last[s],
                rows[s],
                position[0].text[s],
                position[1].text[s],
                position[2].text[s],
                facts.variables(s),
                facts.places(s),
                age(Math.max(position[0].micros[s], position[1].micros[s]), last[s]),
                age(position[2].micros[s], last[s])));
      }
    }
    return summaries;
  }

  /** The first row of each run of one station, whose times ascend, and then the number of rows. */
  private static int[] runs(int[] station) {
    IntStream.Builder starts = IntStream.builder().add(0);
    for (int row = 1; row < station.length; row++) {
      if (station[row] != station[row - 1]) {
        starts.add(row);
      }
    }
    return starts.add(station.length).build().toArray();
  }

  /**
   * One summary of the same station seen in two places.
   *
   * @param other of rows put later, which correct those of the same time
   */
  public StationSummary plus(StationSummary other) {
    long placed = observed(latitude.isEmpty() ? longitude : latitude, positionAgeMicros);
    long otherPlaced =
        other.observed(
            other.latitude.isEmpty() ? other.longitude : other.latitude, other.positionAgeMicros);
    StationSummary newer = placed > otherPlaced ? this : other;
    StationSummary older = placed > otherPlaced ? other : this;
    long elevated = observed(elevation, elevationAgeMicros);
    long otherElevated = other.observed(other.elevation, other.elevationAgeMicros);
    long last = Math.max(lastMicros, other.lastMicros);
    return new StationSummary(
        key,
        Math.min(firstMicros, other.firstMicros),
        last,
        rows + other.rows,
        newer.latitude.isEmpty() ? older.latitude : newer.latitude,
        newer.longitude.isEmpty() ? older.longitude : newer.longitude,
        elevated > otherElevated ? elevation : other.elevation,
        union(variables, other.variables),
        StationPlace.merged(places, other.places),
        age(Math.max(placed, otherPlaced), last),
        age(Math.max(elevated, otherElevated), last));
  }

  private long observed(String coordinate, long ageMicros) {
    return coordinate.isEmpty() ? NEVER : lastMicros - ageMicros;
  }

  private static long age(long observedMicros, long lastMicros) {
    return observedMicros == NEVER ? 0 : lastMicros - observedMicros;
  }

  private static List<String> union(List<String> a, List<String> b) {
    if (a.equals(b) || isSubsequence(b, a)) {
      return a;
    }
    if (isSubsequence(a, b)) {
      return b;
    }
    var all = new TreeSet<String>(a);
    all.addAll(b);
    return List.copyOf(all);
  }

  private static boolean isSubsequence(List<String> some, List<String> all) {
    int found = 0;
    for (int i = 0; i < all.size() && found < some.size(); i++) {
      found += all.get(i).equals(some.get(found)) ? 1 : 0;
    }
    return found == some.size();
  }

  /** The latest value of one coordinate by station. */
  static final class Position {
    final String[] text;
    final long[] micros;

    /** Number of the row that tells it, -1 for none: later rows and versions come later. */
    private final int[] from;

    private final String unit;

    Position(int stations, String variable) {
      unit = VariableDictionary.variable(variable).orElseThrow().unit();
      text = new String[stations];
      Arrays.fill(text, "");
      micros = new long[stations];
      Arrays.fill(micros, NEVER);
      from = new int[stations];
      Arrays.fill(from, -1);
    }

    /**
     * @param before rows of the blocks before
     */
    void take(ColumnVector cells, int[] station, long[] time, int[] runs, int before) {
      String stored = cells.column().unit();
      if (cells instanceof ColumnVector.Texts || !Units.convertible(stored, unit)) {
        return;
      }
      Units.Conversion conversion = Units.conversion(stored, unit);
      for (int run = runs.length - 1; run > 0; run--) {
        int row = runs[run] - 1;
        while (row > runs[run - 1] && !cells.isPresent(row)) {
          row--;
        }
        int s = station[row];
        if (before + row > from[s] && cells.isPresent(row)) {
          from[s] = before + row;
          micros[s] = time[row];
          text[s] = textOf(cells, row, conversion);
        }
      }
    }

    /** Empty for a number that is too long in the other unit. */
    static String textOf(ColumnVector cells, int row, Units.Conversion conversion) {
      if (cells instanceof ColumnVector.Floats floats) {
        return Float.toString((float) conversion.apply(floats.values()[row]));
      }
      var decimals = (ColumnVector.Decimals) cells;
      try {
        return conversion
            .apply(new Decimal(decimals.unscaled()[row], decimals.states()[row]))
            .toString();
      } catch (ArithmeticException e) {
        return "";
      }
    }
  }
}
