package org.mesohub.storage.scan.series;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Bounds;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Ranking;
import org.mesohub.storage.scan.RowTests;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.aggregate.TimeKey;
import org.mesohub.storage.scan.decode.ScanContext;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.filter.ShownColumn;
import org.mesohub.storage.scan.result.Projection;

/**
 * Finds the rows of some tiles that a {@link Ranking} needs. Blocks are decoded in the order of
 * their bounds, and skipped once their groups have enough better rows. Only rows that match the
 * scan are counted, with the values that a table shows, so the consumer gets the same result as
 * from all rows. Thread-safe.
 */
final class BestRows {
  /** Far above the relative error of a decimal's double. */
  static final double DOUBLE_ERROR = 1e-12;

  /** Times below this have different doubles of seconds, by which tables sort them. */
  private static final long EXACT_MICROS_END = 1L << 52;

  /** A position has the ordinal of a block above these bits, and a row in them. */
  private static final int ROW_BITS = 20;

  private static final int DAY_SHIFT = 2 * ROW_BITS;

  /** A search takes no further tile once it has this many blocks; the next one has its floors. */
  private static final int SEARCH_BLOCKS = 128;

  /** Buckets have no shared floors, and gain from longer searches instead. */
  private static final int BUCKET_SEARCH_BLOCKS = 8_192;

  /** A block with more buckets, or with buckets of unknown ends, is tested by its rows' times. */
  private static final int BUCKET_STEPS_MAX = 64;

  /** Up to this many blocks stay decoded until their rows are copied. */
  private static final int KEPT_BLOCKS_MAX = 64;

  /** For more rows, a {@link Cutoff} would decode too many blocks twice. */
  private static final int CUTOFF_ROWS_MAX = 1_024;

  private final Ranking ranking;
  private final @Nullable ShownColumn column;
  private final double missing;
  private final RowPredicate predicate;

  /** The columns that rank and test rows. */
  private final List<Column> tested;

  /** For the minimum and the maximum, by group without buckets. */
  private final List<Map<Object, Floor>> floors =
      List.of(new ConcurrentHashMap<>(), new ConcurrentHashMap<>());

  /** A rank that enough rows of some search have reached, so that no lower one is needed. */
  private record Floor(double score, long tie) {
    static final Floor NONE = new Floor(Double.NEGATIVE_INFINITY, Long.MIN_VALUE);

    boolean admits(double otherScore, long otherTie) {
      return TopPositions.compare(otherScore, otherTie, score, tie) >= 0;
    }
  }

  private BestRows(Ranking ranking, Projection projection, ScanContext scan) {
    this.ranking = ranking;
    this.predicate = scan.predicate();
    var columns = new LinkedHashSet<>(predicate.columns());
    if (ranking.measure() instanceof Ranking.Value value) {
      column =
          new ShownColumn(
              value.quantity(), projection.stored(), scan.columns(), projection.review());
      missing = value.missingIsBest() ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
      columns.addAll(column.columns());
    } else {
      column = null;
      missing = 0;
    }
    this.tested = List.copyOf(columns);
  }

  /** Null unless a query's hint ranks stored values. */
  static @Nullable BestRows of(Query query, Projection projection, ScanContext scan) {
    Ranking ranking = query.hint() instanceof ScanHint.Best best ? best.ranking() : null;
    if (query.hint() instanceof ScanHint.Extreme extreme) {
      ranking =
          new Ranking(
              new Ranking.Value(extreme.quantity(), false),
              extreme.minimum(),
              extreme.maximum(),
              1,
              Ranking.Ties.ALL,
              Ranking.Groups.STATION,
              null);
    }
    return ranking == null || query.limit() != 0 || !query.units().equals("source")
        ? null
        : new BestRows(ranking, projection, scan);
  }

  /** The scan's predicate, narrowed to the values that may be among the best of all rows. */
  RowPredicate cutOff(List<PeriodRead> reads) {
    if (column == null
        || !(ranking.measure() instanceof Ranking.Value value)
        || ranking.groups() != Ranking.Groups.ALL
        || ranking.buckets() != null
        || ranking.count() > CUTOFF_ROWS_MAX) {
      return predicate;
    }
    double low = ranking.minimum() ? -cutoff(column, reads, -1) : Double.NEGATIVE_INFINITY;
    double high = ranking.maximum() ? cutoff(column, reads, 1) : Double.POSITIVE_INFINITY;
    var between =
        new RowTests.Interval(
            value.quantity(),
            Math.nextUp(low),
            Math.nextDown(high),
            /* outside= */ true,
            value.missingIsBest() ? station -> List.of(TimeRange.ALL) : null);
    return low < high ? predicate.and(between, column) : predicate;
  }

  private double cutoff(ShownColumn values, List<PeriodRead> reads, int sign) {
    double score = new Cutoff(values, tested, ranking.count(), sign).find(reads);
    floors(sign).put("", new Floor(score, Long.MIN_VALUE));
    return score;
  }

  /**
   * Adds the best rows of some tiles in a window; returns false if they are more than {@code
   * rowsMax}.
   */
  boolean collect(
      PeriodRead read, List<Integer> some, TimeRange window, HitCollector into, int rowsMax)
      throws IOException {
    for (Iterator<Integer> tiles = some.iterator(); tiles.hasNext(); ) {
      var search = new Search(read, tiles, window, rowsMax - into.rows());
      if ((ranking.minimum() && !search.run(-1)) || (ranking.maximum() && !search.run(1))) {
        return false;
      }
      search.copy(into);
    }
    return true;
  }

  /** A block that may have matching rows. */
  private static final class Candidate {
    final int tile;
    final int number;
    final StationKey station;
    final long firstMicros;
    final long lastMicros;

    /** Of its measure; null if it has only missing values. */
    @Nullable Bounds bounds;

    boolean mayLack;

    /** Its position in the order of stations and times, and that of its station's id. */
    int ordinal;

    int idRank;

    /** No row of it has a better score, or at this score a better tie. */
    double score;

    long tie;
    @Nullable SeriesBlock decoded;

    Candidate(int tile, int number, SeriesBlock block) {
      this.tile = tile;
      this.number = number;
      this.station = block.key();
      this.firstMicros = block.firstMicros();
      this.lastMicros = block.lastMicros();
    }
  }

  /** The search in one window of some tiles. Scores are signed so that greater is better. */
  private final class Search {
    private final PeriodRead read;
    private final TimeRange window;
    private final int rowsMax;
    private final List<Candidate> candidates = new ArrayList<>();
    private final @Nullable TimeKey time;

    /** By station, network or nothing, and then by bucket. */
    private final Map<Object, Map<Integer, TopPositions>> groups = new HashMap<>();

    private final LongStream.Builder found = LongStream.builder();
    private int sign;

    /** Groups and their rows. */
    private long held;

    private int keptBlocks;

    Search(PeriodRead read, Iterator<Integer> tiles, TimeRange window, int rowsMax)
        throws IOException {
      this.read = read;
      this.window = window;
      this.rowsMax = rowsMax;
      this.time = ranking.buckets() == null ? null : ranking.buckets().keys().get();
      int blocksMax = time == null ? SEARCH_BLOCKS : BUCKET_SEARCH_BLOCKS;
      while (tiles.hasNext() && candidates.size() < blocksMax) {
        int tile = tiles.next();
        list(tile, read.open(tile, tested));
      }
      // Tiles and their blocks are in the order of ids.
      for (int i = 1; i < candidates.size(); i++) {
        Candidate before = candidates.get(i - 1);
        boolean same = before.station.station().equals(candidates.get(i).station.station());
        candidates.get(i).idRank = before.idRank + (same ? 0 : 1);
      }
      candidates.sort(Comparator.comparing(one -> one.station.network()));
      for (int i = 0; i < candidates.size(); i++) {
        candidates.get(i).ordinal = i;
      }
    }

    private void list(int number, OpenTile tile) {
      for (int i = 0; i < tile.keys.blocks(); i++) {
        if (!read.selects(tile.keys, i, window)) {
          continue;
        }
        var block = new SeriesBlock(tile, i);
        Bounds bounds =
            column != null
                ? column.bounds(block)
                : ranking.measure() == Ranking.Key.TIME
                    ? Bounds.of((double) block.firstMicros(), (double) block.lastMicros())
                    : Bounds.of(0, 0);
        var one = new Candidate(number, i, block);
        one.bounds = bounds;
        one.mayLack = column != null && missing > 0 && !column.isFull(block);
        if (((ranking.maximum() && mayReachFloor(one, 1))
                || (ranking.minimum() && mayReachFloor(one, -1)))
            && predicate.valuesMayMatch(block)) {
          candidates.add(one);
        }
      }
    }

    private boolean mayReachFloor(Candidate one, int direction) {
      sign = direction;
      rank(one);
      return floor(sign, one.station).admits(one.score, one.tie);
    }

    private void rank(Candidate one) {
      Bounds bounds = one.bounds;
      one.score = bounds == null || one.mayLack ? missing : sign > 0 ? bounds.max() : -bounds.min();
      one.tie =
          Math.max(tie(one, one.firstMicros, 0), tie(one, one.lastMicros, (1 << ROW_BITS) - 1));
    }

    /** Returns false if too many rows are held. */
    boolean run(int direction) throws IOException {
      sign = direction;
      groups.clear();
      candidates.forEach(this::rank);
      var order = new ArrayList<>(candidates);
      order.sort((a, b) -> TopPositions.compare(b.score, b.tie, a.score, a.tie));
      for (int i = 0; i < order.size() && held <= rowsMax; i++) {
        visit(order.get(i));
      }
      groups.forEach(this::finish);
      return held <= rowsMax;
    }

    private void finish(Object group, Map<Integer, TopPositions> byBucket) {
      for (TopPositions best : byBucket.values()) {
        best.forEach(found);
        if (time == null) {
          var floor = new Floor(best.floor(), sharedTie(best.floorTie()));
          floors(sign).merge(group, floor, (a, b) -> a.admits(b.score, b.tie) ? b : a);
        }
      }
    }

    /** Lowers a tie by the part that other searches number differently. */
    private long sharedTie(long tie) {
      return switch (ranking.ties()) {
        case FIRST, LAST -> tie == Long.MIN_VALUE ? tie : tie - (1L << DAY_SHIFT);
        case TIME -> tie;
        case STATION, ALL -> Long.MIN_VALUE;
      };
    }

    private long tie(Candidate block, long micros, int row) {
      return switch (ranking.ties()) {
        case FIRST -> -keyRank(block, micros, row);
        case LAST -> keyRank(block, micros, row);
        case TIME -> sign * (isExact(micros) ? micros : Long.signum(micros) * EXACT_MICROS_END);
        case STATION -> (long) sign * block.idRank;
        case ALL -> 0;
      };
    }

    private long keyRank(Candidate block, long micros, int row) {
      return ((long) Day.epochDayOf(micros) << DAY_SHIFT) + position(block, row);
    }

    /** Decodes the times and the values of a block only as far as a group may gain from them. */
    private void visit(Candidate one) throws IOException {
      Map<Integer, TopPositions> byBucket =
          groups.computeIfAbsent(group(one.station), added -> new HashMap<>());
      Floor floor = floor(sign, one.station);
      if (!floor.admits(one.score, one.tie) || !mayGain(one, byBucket)) {
        return;
      }
      SeriesBlock block =
          one.decoded == null
              ? new SeriesBlock(read.open(one.tile, tested), one.number)
              : one.decoded;
      if (one.decoded == null && keptBlocks < KEPT_BLOCKS_MAX) {
        one.decoded = block;
        keptBlocks++;
      }
      long[] times = block.timeMicros();
      ShownColumn.Values scores = null;
      int end = block.rowAt(window.toMicros());
      for (int from = block.rowAt(window.fromMicros()), to; from < end; from = to) {
        int bucket = time == null ? 0 : time.numberOf(times[from]);
        to =
            time == null || time.knownLast(bucket) >= times[end - 1]
                ? end
                : block.rowAt(time.knownLast(bucket) + 1);
        TopPositions best = best(byBucket, bucket);
        if (best.admits(one.score, one.tie)) {
          scores = scores == null ? scores(block) : scores;
          held -= best.size();
          offer(one, times, scores, from, to, floor.score, best);
          held += best.size();
        }
      }
    }

    /** Whether a bucket between the first and the last time of a block may need one of its rows. */
    private boolean mayGain(Candidate one, Map<Integer, TopPositions> byBucket) {
      long last = Math.min(one.lastMicros, window.toMicros() - 1);
      long micros = Math.max(one.firstMicros, window.fromMicros());
      for (int step = 0; micros <= last; step++) {
        int bucket = time == null ? 0 : time.numberOf(micros);
        TopPositions best = byBucket.get(bucket);
        if (best == null || step == BUCKET_STEPS_MAX || best.admits(one.score, one.tie)) {
          return true;
        }
        micros = (time == null ? last : Math.min(last, time.knownLast(bucket))) + 1;
      }
      return false;
    }

    private TopPositions best(Map<Integer, TopPositions> byBucket, int bucket) {
      TopPositions best = byBucket.get(bucket);
      if (best == null) {
        best = new TopPositions(ranking.count());
        byBucket.put(bucket, best);
        held++;
      }
      return best;
    }

    /** NaN for rows that do not match. */
    private ShownColumn.Values scores(SeriesBlock block) {
      long[] times = block.timeMicros();
      boolean byTime = ranking.measure() == Ranking.Key.TIME;
      ShownColumn.Values values =
          column != null
              ? column.values(block, times.length)
              : new ShownColumn.Values(
                  new double[times.length],
                  !byTime || (isExact(block.firstMicros()) && isExact(block.lastMicros())));
      double[] scores = values.numbers();
      for (int row = 0; byTime && row < scores.length; row++) {
        scores[row] = (double) times[row];
      }
      toScores(scores, sign, missing, block.matches(window, predicate));
      return values;
    }

    private void offer(
        Candidate one,
        long[] times,
        ShownColumn.Values values,
        int from,
        int to,
        double floor,
        TopPositions best) {
      double[] scores = values.numbers();
      double least = Math.max(floor, best.floor());
      if (!values.isExact()) {
        offerInexact(one, scores, from, to, least, best);
        return;
      }
      for (int row = from; ranking.count() == 1 && row < to; row++) {
        if (scores[row] > least) {
          least = scores[row];
        }
      }
      // The likely winners go first, so that the others fail without entering the heap.
      boolean backwards = tie(one, times[to - 1], to - 1) > tie(one, times[from], from);
      for (int i = from; i < to; i++) {
        int row = backwards ? to - 1 - (i - from) : i;
        if (scores[row] >= least) {
          best.offer(scores[row], tie(one, times[row], row), position(one, row));
        }
      }
    }

    /** Keeps each row that may be among the best, and counts it with a score that it surely has. */
    private void offerInexact(
        Candidate one, double[] scores, int from, int to, double least, TopPositions best) {
      for (int row = from; row < to; row++) {
        double error = Double.isInfinite(scores[row]) ? 0 : DOUBLE_ERROR * Math.abs(scores[row]);
        if (scores[row] + error >= Math.max(least, best.floor())) {
          found.add(position(one, row));
          held++;
          best.offer(scores[row] - error, Long.MIN_VALUE, position(one, row));
        }
      }
    }

    void copy(HitCollector into) throws IOException {
      long[] positions = found.build().toArray();
      Arrays.sort(positions);
      OpenTile tile = null;
      for (int i = 0, open = -1; i < positions.length; ) {
        Candidate one = candidates.get((int) (positions[i] >>> ROW_BITS));
        tile = tile == null || open != one.tile ? read.open(one.tile) : tile;
        open = one.tile;
        var block = new SeriesBlock(tile, one.number, one.decoded);
        int first = i;
        while (i < positions.length && positions[i] >>> ROW_BITS == one.ordinal) {
          i++;
        }
        var picks = new int[i - first];
        int count = 0;
        for (int at = first; at < i; at++) {
          if (at == first || positions[at] != positions[at - 1]) {
            picks[count++] = (int) positions[at] & ((1 << ROW_BITS) - 1);
          }
        }
        into.add(block, Arrays.copyOf(picks, count));
      }
    }
  }

  private static void toScores(double[] values, double sign, double missing, boolean[] keep) {
    for (int row = 0; row < values.length; row++) {
      double score = Double.isNaN(values[row]) ? missing : sign * values[row];
      values[row] = keep[row] ? score : Double.NaN;
    }
  }

  private Object group(StationKey station) {
    return switch (ranking.groups()) {
      case ALL -> "";
      case NETWORK -> station.network();
      case STATION -> station;
    };
  }

  private Map<Object, Floor> floors(int sign) {
    return floors.get(sign < 0 ? 0 : 1);
  }

  private Floor floor(int sign, StationKey station) {
    return floors(sign).getOrDefault(group(station), Floor.NONE);
  }

  private static long position(Candidate block, int row) {
    return (long) block.ordinal << ROW_BITS | row;
  }

  private static boolean isExact(long micros) {
    return Math.abs(micros) < EXACT_MICROS_END;
  }
}
