package org.mesohub.storage.scan.plan;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.DecodedChunk;
import org.mesohub.storage.scan.filter.BlockStats;
import org.mesohub.storage.segment.Block;
import org.mesohub.storage.segment.Chunk;
import org.mesohub.storage.segment.ChunkOrigins;

/** A {@code ChunkSlice} whose chunk is open: finds the rows of a block that have requested keys. */
public final class OpenSlice {
  /** Rows of up to so many stations are looked up; of more, all rows of a block are looked at. */
  private static final int FEW_STATIONS_MAX = 128;

  private final ChunkSlice slice;
  private final Chunk chunk;
  private final ChunkOrigins origins;
  private final @Nullable BitSet stations;
  private final boolean hasFewStations;
  private final @Nullable SortedKeys keys;

  /**
   * Made when a column is asked for: most chunks that a put is compared with have none of its keys.
   */
  private @Nullable Map<Column, Integer> columnIndex;

  /** Made when a block is looked at that may have keys: it makes all stations of the chunk. */
  private int @Nullable [] keyStations;

  private final @Nullable DecodedChunk decoded;
  private final boolean keeps;

  /** Whether versions that later ones of their block replace may be left out. */
  private final boolean skipsReplaced;

  /**
   * Opens a slice with all its versions.
   *
   * @param keeps whether what is decoded is kept for later readers
   */
  public OpenSlice(ChunkSlice slice, ChunkSource source, KeyScope scope, boolean keeps) {
    this(slice, source, scope, keeps, Long.MIN_VALUE);
  }

  /**
   * Opens a slice for a reader that resolves versions: some that cannot show are left out.
   *
   * @param asOfCommit the reader's snapshot
   */
  public OpenSlice(
      ChunkSlice slice, ChunkSource source, KeyScope scope, boolean keeps, long asOfCommit) {
    this.slice = slice;
    this.keeps = keeps;
    this.chunk = slice.part().open(source);
    this.decoded = source.decoded(slice.part().summary().id());
    long commit = slice.part().ref().commit();
    long commitTime = slice.part().ref().commitTimeMicros();
    this.origins = chunk.origins(commit, commitTime);
    this.skipsReplaced = origins.lastCommit() <= asOfCommit;
    this.stations = narrowed(scope, slice).stationsIn(chunk, slice.part().summary().networks());
    this.hasFewStations = stations != null && stations.cardinality() <= FEW_STATIONS_MAX;
    this.keys = scope.keys();
  }

  /** Where few of many keys lie in a slice, as latest rows do, only their stations are read. */
  private static KeyScope narrowed(KeyScope scope, ChunkSlice slice) {
    SortedKeys keys = scope.keys();
    if (keys == null
        || keys.stations().size() <= FEW_STATIONS_MAX
        || keys.between(slice.first(), slice.last()) > FEW_STATIONS_MAX) {
      return scope;
    }
    List<StationKey> own =
        keys.stationsBetween(slice.first(), slice.last()).stream().filter(scope::has).toList();
    return new KeyScope(
        scope.range(), StationMatcher.named(own), scope.networks(), scope.except(), keys);
  }

  public ChunkSlice slice() {
    return slice;
  }

  public Chunk chunk() {
    return chunk;
  }

  /** What was decoded of the chunk before; null when nothing is kept. */
  @Nullable DecodedChunk decoded() {
    return decoded;
  }

  boolean keeps() {
    return keeps;
  }

  /** Stations by hour, of all rows of the chunk; null when it spans too many hours. */
  public @Nullable HourStations hours() {
    HourStations known = decoded == null ? null : decoded.hours();
    long from = slice.part().summary().timeMinMicros();
    long to = slice.part().summary().timeMaxMicros();
    if (known != null
        || HourStations.hour(to) - HourStations.hour(from) >= HourStations.HOURS_MAX) {
      return known;
    }
    var builder = new HourStations.Builder(from, to, chunk.rows());
    for (int index = 0; index < chunk.blocks(); index++) {
      var rows = new BlockRows(this, index);
      builder.add(rows.station(), rows.timeMicros(), rows.rows());
    }
    HourStations hours = builder.build();
    if (decoded != null) {
      decoded.keep(hours);
    }
    return hours;
  }

  /** Stations of the chunk asked for; null for all. */
  public @Nullable BitSet stations() {
    return stations;
  }

  /** Whether none of its stations is asked for. */
  public boolean isEmpty() {
    return stations != null && stations.isEmpty();
  }

  /** Origins of the chunk with placeholders filled in. */
  public ChunkOrigins origins() {
    return origins;
  }

  /** Position of a column in the chunk, -1 when it has none. */
  int indexOf(Column column) {
    Map<Column, Integer> known = columnIndex;
    if (known == null) {
      known = new HashMap<>();
      List<Column> columns = chunk.columns();
      for (int i = 0; i < columns.size(); i++) {
        known.put(columns.get(i), i);
      }
      columnIndex = known;
    }
    return known.getOrDefault(column, -1);
  }

  /** The rows of a block with keys asked for; null when there is none. */
  public @Nullable BlockRows rows(int index) {
    Block block = chunk.block(index);
    if (!slice.range().overlapsClosed(block.timeMinMicros(), block.timeMaxMicros())) {
      return null;
    }
    Coverage coverage = coverage(block);
    if (coverage == Coverage.NONE
        || (keys != null
            && !keys.mayOccur(
                block.first(), block.last(), block.timeMinMicros(), block.timeMaxMicros()))) {
      return null;
    }
    KeyFingerprints prints = keys == null || decoded == null ? null : decoded.prints(index);
    if (prints != null && keys != null && !keys.mayOccur(block, prints)) {
      return null;
    }
    var rows = new BlockRows(this, index);
    if (prints == null && decoded != null && keys != null && keys.areFew() && !keeps) {
      decoded.keep(
          index,
          KeyFingerprints.of(chunk.stations(), rows.station(), rows.timeMicros(), rows.rows()));
    }
    CurrentVersions current = current(index, rows);
    if (current != CurrentVersions.ALL) {
      return narrowed(rows, current.rowsOf(stations));
    }
    if (coverage == Coverage.SOME && stations != null && hasFewStations) {
      return narrowed(rows, block.rowsOf(stations));
    }
    keepTimes(rows);
    keepDays(rows);
    if (coverage == Coverage.SOME && stations != null) {
      keepStations(rows, stations);
    }
    if (keys != null) {
      int[] numbers = keyStations;
      if (numbers == null) {
        numbers = keys.numbersOf(chunk.stations());
        keyStations = numbers;
      }
      keys.narrow(rows, chunk.stations(), numbers);
    }
    return rows;
  }

  /** Computed only where it can be cached, also for readers that cache no columns: it is small. */
  private CurrentVersions current(int index, BlockRows rows) {
    if (!skipsReplaced || decoded == null || rows.block().singleVersions()) {
      return CurrentVersions.ALL;
    }
    CurrentVersions known = decoded.current(index);
    if (known == null) {
      known = CurrentVersions.of(chunk, rows.block(), rows.station(), rows.timeMicros());
      decoded.keep(index, known);
    }
    return known;
  }

  private @Nullable BlockRows narrowed(BlockRows rows, int[] candidates) {
    int[] picks = asked(rows, candidates);
    rows.keepOnly(picks);
    return picks.length == 0 ? null : rows;
  }

  /** Those of some rows whose times, and keys, are asked for. */
  private int[] asked(BlockRows rows, int[] some) {
    if (some.length == 0) {
      return some;
    }
    long[] time = rows.timeMicros(some);
    boolean[] named = keys == null ? null : keys.has(chunk.stations(), rows.station(some), time);
    BitSet listed = slice.listed();
    int firstDay = slice.range().firstDay().epochDay();
    int count = 0;
    for (int i = 0; i < some.length; i++) {
      if (slice.range().contains(time[i])
          && (listed == null || listed.get(Day.epochDayOf(time[i]) - firstDay))
          && (named == null || named[i])) {
        some[count++] = some[i];
      }
    }
    return count == some.length ? some : Arrays.copyOf(some, count);
  }

  /** How many of a block's stations are asked for. */
  private enum Coverage {
    NONE,
    SOME,
    ALL
  }

  private Coverage coverage(Block block) {
    if (stations == null) {
      return Coverage.ALL;
    }
    if (stations.isEmpty()) {
      return Coverage.NONE;
    }
    int days = days(block);
    if (days > 1) {
      return Coverage.SOME;
    }
    int from = block.firstStation();
    int to = block.lastStation();
    if (days == 1) {
      return stations.nextSetBit(from) < 0 && stations.nextSetBit(0) > to
          ? Coverage.NONE
          : Coverage.SOME;
    }
    int next = stations.nextSetBit(from);
    if (next < 0 || next > to) {
      return Coverage.NONE;
    }
    return stations.nextClearBit(from) > to ? Coverage.ALL : Coverage.SOME;
  }

  /** How many days after its first row's a block's last row is: key order is day by day. */
  public static int days(Block block) {
    return Day.epochDayOf(block.timeMaxMicros()) - Day.epochDayOf(block.timeMinMicros());
  }

  private void keepTimes(BlockRows rows) {
    long from = slice.range().fromMicros();
    long to = slice.range().toMicros();
    if (from <= rows.block().timeMinMicros() && rows.block().timeMaxMicros() < to) {
      return;
    }
    long[] time = rows.timeMicros();
    boolean[] keep = rows.keep();
    for (int row = 0; row < rows.rows(); row++) {
      keep[row] &= from <= time[row] && time[row] < to;
    }
  }

  private void keepDays(BlockRows rows) {
    BitSet listed = slice.listed();
    if (listed == null) {
      return;
    }
    int firstDay = slice.range().firstDay().epochDay();
    long[] time = rows.timeMicros();
    boolean[] keep = rows.keep();
    for (int row = 0; row < rows.rows(); row++) {
      keep[row] = keep[row] && listed.get(Day.epochDayOf(time[row]) - firstDay);
    }
  }

  private static void keepStations(BlockRows rows, BitSet wanted) {
    int[] station = rows.station();
    boolean[] keep = rows.keep();
    for (int row = 0; row < rows.rows(); row++) {
      keep[row] = keep[row] && wanted.get(station[row]);
    }
  }

  public BlockStats stats(int fromBlock, int toBlock) {
    return new BlockStats(chunk(), this::indexOf, fromBlock, toBlock);
  }
}
