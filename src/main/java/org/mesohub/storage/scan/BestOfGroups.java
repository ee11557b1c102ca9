package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.aggregate.TimeKey;

/** Keeps the rows that a {@link Ranking} needs, out of rows in any order. */
final class BestOfGroups implements Reduction.Choice {

  /** An entry and its batch of one row take as much memory as so many rows of a large batch. */
  private static final int ENTRY_ROWS = 16;

  private final Ranking ranking;
  private final @Nullable Channels values;
  private final @Nullable TimeKey buckets;
  private final Map<Group, List<Leaders>> groups = new HashMap<>();
  private long size;

  private record Group(String network, String station, int bucket) {}

  /** A row, which can lead in both directions. */
  private static final class Entry {
    final StationKey station;
    final long timeMicros;
    final double value;

    /** The directions in which it leads. */
    int holders;

    /** Null until its batch has been read. */
    @Nullable AnswerBatch row;

    Entry(StationKey station, long timeMicros, double value) {
      this.station = station;
      this.timeMicros = timeMicros;
      this.value = value;
    }
  }

  BestOfGroups(Ranking ranking, List<Column> header) {
    this.ranking = ranking;
    this.values =
        ranking.measure() instanceof Ranking.Value value
            ? Channels.withPlainNames(header, List.of(value.quantity()))
            : null;
    Ranking.Buckets times = ranking.buckets();
    this.buckets = times == null ? null : times.keys().get();
  }

  @Override
  public void add(AnswerBatch batch) {
    ObservationBatch rows = batch.rows();
    ColumnVector cells = values == null ? null : values.apply(rows).columns().get(0);
    var entered = new LinkedHashMap<Entry, Integer>();
    List<Leaders> group = List.of();
    int lastBucket = -1;
    for (int row = 0; row < rows.rows(); row++) {
      long time = rows.timeMicros()[row];
      int bucket = buckets == null ? 0 : buckets.numberOf(time);
      if (bucket != lastBucket || rows.station()[row] != rows.station()[row - 1]) {
        group = groups.computeIfAbsent(group(rows.stationAt(row), bucket), absent -> directions());
        lastBucket = bucket;
      }
      double value =
          cells != null
              ? Reduction.value(cells, row)
              : ranking.measure() == Ranking.Key.TIME ? (double) time : 0;
      var entry = new Entry(rows.stationAt(row), time, value);
      for (Leaders leaders : group) {
        leaders.offer(entry);
      }
      if (entry.holders > 0) {
        entered.put(entry, row);
      }
    }
    entered.forEach(
        (entry, row) -> entry.row = entry.holders > 0 ? batch.gather(new int[] {row}) : null);
  }

  private Group group(StationKey key, int bucket) {
    return switch (ranking.groups()) {
      case ALL -> new Group("", "", bucket);
      case NETWORK -> new Group(key.network(), "", bucket);
      case STATION -> new Group(key.network(), key.station(), bucket);
    };
  }

  private List<Leaders> directions() {
    return Stream.of(false, true)
        .filter(maximum -> maximum ? ranking.maximum() : ranking.minimum())
        .map(maximum -> new Leaders(order(maximum)))
        .toList();
  }

  /** The better row comes first. Rows that compare as equal are all needed. */
  private Comparator<Entry> order(boolean maximum) {
    int sign = maximum ? -1 : 1;
    boolean missingIsBest =
        ranking.measure() instanceof Ranking.Value value && value.missingIsBest();
    double missing = missingIsBest ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    // Adding zero makes -0.0 equal to 0.0.
    Comparator<Entry> byValue =
        Comparator.comparingDouble(
            one -> Double.isNaN(one.value) ? missing : sign * one.value + 0.0);
    // The reader's names of networks may have another order, so rows that differ in them are tied.
    Comparator<Entry> byDay = Comparator.comparingInt(one -> Day.epochDayOf(one.timeMicros));
    Comparator<Entry> byKey =
        ranking.groups() == Ranking.Groups.ALL
            ? byDay
            : byDay
                .<StationKey>thenComparing(one -> one.station)
                .thenComparingLong(one -> one.timeMicros);
    Comparator<Entry> byId = Comparator.comparing(one -> new StationKey("", one.station.station()));
    return switch (ranking.ties()) {
      case FIRST -> byValue.thenComparing(byKey);
      case LAST -> byValue.thenComparing(byKey.reversed());
      case TIME -> byValue.thenComparingLong(one -> sign * one.timeMicros);
      case STATION -> byValue.thenComparing(maximum ? byId.reversed() : byId);
      case ALL -> byValue;
    };
  }

  /** The best rows of one group in one direction. */
  private final class Leaders {
    private final TreeMap<Entry, List<Entry>> ranks;
    private int count;

    Leaders(Comparator<Entry> order) {
      this.ranks = new TreeMap<>(order);
    }

    void offer(Entry entry) {
      if (count >= ranking.count() && ranks.comparator().compare(entry, ranks.lastKey()) > 0) {
        return;
      }
      ranks.computeIfAbsent(entry, rank -> new ArrayList<>(1)).add(entry);
      entry.holders++;
      count++;
      size++;
      List<Entry> worst = ranks.lastEntry().getValue();
      if (count - worst.size() >= ranking.count()) {
        ranks.pollLastEntry();
        worst.forEach(one -> one.holders--);
        count -= worst.size();
        size -= worst.size();
      }
    }
  }

  @Override
  public long size() {
    return size * ENTRY_ROWS;
  }

  @Override
  public List<AnswerBatch> rows() {
    return groups.values().stream()
        .flatMap(List::stream)
        .flatMap(leaders -> leaders.ranks.values().stream().flatMap(List::stream))
        .distinct()
        .map(entry -> Objects.requireNonNull(entry.row))
        .toList();
  }
}
