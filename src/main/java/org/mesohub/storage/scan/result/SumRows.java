package org.mesohub.storage.scan.result;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.aggregate.RunBounds;
import org.mesohub.storage.scan.aggregate.Sums;
import org.mesohub.storage.scan.aggregate.TimeKey;

/**
 * Adds rows up to those of {@link ScanHint.Sums}. A group has the rows of one bucket, one set of
 * sources and one owner, which is a station or, if the hint allows it, a network. Used once.
 */
public final class SumRows {
  private static final int CAPACITY_MIN = 64;

  /** Networks that are remembered times buckets. */
  private static final int REMEMBERED_MAX = 1 << 18;

  @SuppressWarnings("ArrayRecordComponent")
  private record Network(int owner, int[] newest) {}

  private final ScanHint.Sums hint;
  private final TimeKey buckets;
  private final Sums[] sums;

  /** The first station of each owner, in the order of the calls. */
  private final List<StationKey> owners = new ArrayList<>();

  /** By bucket: its newest group plus one. */
  private int[] newest = new int[CAPACITY_MIN];

  /** Tiles order stations by id, so that a network comes back after others. */
  private final Map<String, Network> networks = new HashMap<>();

  private int current = -1;
  private long[] time = new long[CAPACITY_MIN];
  private int[] owner = new int[CAPACITY_MIN];
  private int[] source = new int[CAPACITY_MIN];
  private int groups;
  private int bucketsMax = CAPACITY_MIN;

  /**
   * The finished rows.
   *
   * @param source per row, the number that its sources were added with
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Summed(ObservationBatch rows, int[] source) {}

  public SumRows(ScanHint.Sums hint) {
    this.hint = hint;
    this.buckets = hint.buckets().get();
    this.sums =
        hint.quantities().stream().map(one -> Sums.of(one, CAPACITY_MIN)).toArray(Sums[]::new);
  }

  public int groups() {
    return groups;
  }

  /**
   * Adds the rows {@code from} to {@code to - 1}, which are one station's in time order.
   *
   * @param sources per row a number for its set of sources; null for 0
   * @param cells by quantity, in its unit; null where all are absent
   */
  public void add(
      StationKey station,
      long[] times,
      int @Nullable [] sources,
      ColumnVector.@Nullable Decimals[] cells,
      int from,
      int to) {
    if (!isCurrentOwner(station)) {
      select(station);
    }
    for (int row = from, sourceEnd = from, end; row < to; row = end) {
      if (row == sourceEnd) {
        sourceEnd = sources == null ? to : RunBounds.end(sources, row, to);
      }
      int bucket = buckets.numberOf(times[row]);
      end = RunBounds.after(times, row, sourceEnd, buckets.knownLast(bucket));
      int group = group(bucket, times[row], sources == null ? 0 : sources[row]);
      for (int i = 0; i < sums.length; i++) {
        ColumnVector.Decimals own = cells[i];
        if (own != null) {
          sums[i].add(group, own.states(), own.unscaled(), row, end);
        }
      }
    }
  }

  private boolean isCurrentOwner(StationKey station) {
    StationKey first = owners.isEmpty() ? null : owners.get(current);
    return first != null
        && (hint.byStation() ? first.equals(station) : first.network().equals(station.network()));
  }

  /** Beyond the limit, a network starts new groups each time, as a station does. */
  private void select(StationKey station) {
    Network known = null;
    if (!hint.byStation()
        && current >= 0
        && (networks.size() + 1L) * bucketsMax <= REMEMBERED_MAX) {
      networks.put(owners.get(current).network(), new Network(current, newest));
      known = networks.get(station.network());
      newest = known == null ? new int[CAPACITY_MIN] : known.newest;
    }
    current = known == null ? owners.size() : known.owner;
    if (known == null) {
      owners.add(station);
    }
  }

  private int group(int bucket, long firstTime, int ownSource) {
    if (bucket >= newest.length) {
      bucketsMax = Math.max(bucketsMax, 2 * bucket);
      newest = Arrays.copyOf(newest, 2 * bucket);
    }
    int group = newest[bucket] - 1;
    if (group < 0 || owner[group] != current || source[group] != ownSource) {
      group = append(firstTime, current, ownSource);
      newest[bucket] = group + 1;
    }
    return group;
  }

  private int append(long firstTime, int ownOwner, int ownSource) {
    if (groups == time.length) {
      time = Arrays.copyOf(time, 2 * groups);
      owner = Arrays.copyOf(owner, 2 * groups);
      source = Arrays.copyOf(source, 2 * groups);
    }
    time[groups] = firstTime;
    owner[groups] = ownOwner;
    source[groups] = ownSource;
    return groups++;
  }

  /** One row per group, and further rows for each sum that has more digits than a cell. */
  public Summed finish() {
    int added = groups;
    for (Sums one : sums) {
      for (int group = 0; group < added; group++) {
        for (int more = one.fitsCell(group) ? 0 : one.terms(group).size(); more > 0; more--) {
          append(time[group], owner[group], source[group]);
        }
      }
    }
    List<Column> columns = hint.columns();
    var vectors = new ArrayList<ColumnVector>();
    int next = added;
    for (Sums one : sums) {
      var states = new byte[groups];
      var digits = new long[groups];
      var counts = new long[groups];
      next = fill(one, added, next, states, digits, counts);
      vectors.add(new ColumnVector.Decimals(columns.get(vectors.size()), groups, states, digits));
      vectors.add(
          new ColumnVector.Decimals(columns.get(vectors.size()), groups, new byte[groups], counts));
    }
    List<StationKey> stations = List.copyOf(new TreeSet<>(owners));
    int[] codes =
        owners.stream().mapToInt(one -> Collections.binarySearch(stations, one)).toArray();
    int[] station = SelectionVector.gather(codes, Arrays.copyOf(owner, groups));
    return new Summed(
        new ObservationBatch(groups, stations, station, Arrays.copyOf(time, groups), vectors),
        Arrays.copyOf(source, groups));
  }

  /** Writes the terms of long sums from row {@code spare} on, and returns the row after them. */
  private static int fill(
      Sums sums, int added, int spare, byte[] states, long[] digits, long[] counts) {
    Arrays.fill(states, CellState.MISSING);
    int next = spare;
    for (int group = 0; group < added; group++) {
      counts[group] = sums.count(group);
      if (!sums.fitsCell(group)) {
        for (Decimal term : sums.terms(group)) {
          states[next] = (byte) term.scale();
          digits[next++] = term.unscaled();
        }
      } else if (counts[group] > 0) {
        states[group] = sums.scale(group);
        digits[group] = sums.unscaled(group);
      }
    }
    return next;
  }
}
