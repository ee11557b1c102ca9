package org.mesohub.storage.scan.latest;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellLimits;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.decode.Cursor;
import org.mesohub.storage.scan.decode.ScanPipeline;
import org.mesohub.storage.scan.result.ResultBatches;

/**
 * The result cursor of a latest-row query: one row per station, in station order. Rows are found at
 * the first pull, as the order is known only then. Wide rows are read in pages of stations.
 */
public final class LatestResultCursor implements Cursor<AnswerBatch> {
  /** Cells of the rows that are sorted at once, unless they are narrow. */
  private static final int PAGE_CELLS_MAX = 1 << 20;

  private final int columns;
  private final Supplier<NavigableMap<StationKey, Long>> keys;
  private final Function<NavigableMap<StationKey, Long>, ScanPipeline<AnswerBatch>> rows;

  /** Keys whose rows are not read yet; null before the first pull. */
  private @Nullable NavigableMap<StationKey, Long> left;

  private volatile boolean closed;

  /**
   * @param keys finds the time of the latest row of each station
   * @param rows gives the rows of some of these keys in key order
   */
  public LatestResultCursor(
      int columns,
      Supplier<NavigableMap<StationKey, Long>> keys,
      Function<NavigableMap<StationKey, Long>, ScanPipeline<AnswerBatch>> rows) {
    this.columns = columns;
    this.keys = keys;
    this.rows = rows;
  }

  @Override
  public @Nullable AnswerBatch next() {
    NavigableMap<StationKey, Long> pending = left == null ? keys.get() : left;
    left = pending;
    while (!closed) {
      if (pending.isEmpty()) {
        return null;
      }
      AnswerBatch page = collect(takePage(pending));
      if (page != null) {
        return page;
      }
    }
    throw new CancellationException("the response was closed");
  }

  /** Removes the first stations, as many as a page holds, and returns them. */
  private NavigableMap<StationKey, Long> takePage(NavigableMap<StationKey, Long> pending) {
    int size =
        columns <= CellLimits.NARROW_COLUMNS_MAX
            ? pending.size()
            : Math.max(1, PAGE_CELLS_MAX / columns);
    if (size >= pending.size()) {
      var all = new TreeMap<>(pending);
      pending.clear();
      return all;
    }
    var page = new TreeMap<StationKey, Long>();
    while (page.size() < size) {
      Map.Entry<StationKey, Long> first = pending.pollFirstEntry();
      page.put(first.getKey(), first.getValue());
    }
    return page;
  }

  private @Nullable AnswerBatch collect(NavigableMap<StationKey, Long> page) {
    List<AnswerBatch> batches = new ArrayList<>();
    try (ScanPipeline<AnswerBatch> pipeline = rows.apply(page)) {
      AnswerBatch batch;
      while (!closed && (batch = pipeline.next()) != null) {
        batches.add(batch);
      }
    }
    if (batches.isEmpty() || closed) {
      return null;
    }
    AnswerBatch joined = ResultBatches.concat(batches);
    return isSorted(joined.rows()) ? joined : sort(joined);
  }

  /** Whether stations ascend from row to row, as they do when all rows are of one day. */
  private static boolean isSorted(ObservationBatch rows) {
    for (int row = 1; row < rows.rows(); row++) {
      if (rows.stationAt(row - 1).compareTo(rows.stationAt(row)) > 0) {
        return false;
      }
    }
    return true;
  }

  private static AnswerBatch sort(AnswerBatch joined) {
    List<StationKey> stations = joined.rows().stations();
    int[] station = joined.rows().station();
    int[] order =
        IntStream.range(0, joined.rows().rows())
            .boxed()
            .sorted(Comparator.comparing(row -> stations.get(station[row])))
            .mapToInt(Integer::intValue)
            .toArray();
    return joined.gather(order);
  }

  @Override
  public void close() {
    closed = true;
  }
}
