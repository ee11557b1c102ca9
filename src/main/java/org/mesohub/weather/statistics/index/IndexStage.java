package org.mesohub.weather.statistics.index;

import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.statistics.SeriesResults;
import org.mesohub.weather.statistics.Stage;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workers;

/**
 * Collects the daily statistics of stations into rounds, and computes the indices of each round's
 * stations in parallel. A station that exceeds the size of a round is alone in one.
 */
final class IndexStage implements Stage {
  private final IndexRequest request;
  private final Map<StationKey, StationTimeline> timelines;
  private final Workers workers;
  private final long roundBytesMax;
  private final Deque<List<StationDays>> closedRounds = new ArrayDeque<>();
  private final List<StationDays> round = new ArrayList<>();
  private @Nullable StationDays current;
  private long roundBytes;

  /** Of the largest closed round; they are computed one at a time. */
  private long closedBytes;

  IndexStage(
      IndexRequest request,
      Map<StationKey, StationTimeline> timelines,
      Workers workers,
      long roundBytesMax) {
    this.request = request;
    this.timelines = timelines;
    this.workers = workers;
    this.roundBytesMax = roundBytesMax;
  }

  @Override
  public Iterator<StatisticsRow> add(List<StatisticsRow> rows) {
    closedBytes = 0;
    for (SeriesResults series : SeriesResults.of(rows)) {
      StationDays days = current;
      if (days == null || !days.key.equals(series.station())) {
        closeStation();
        days =
            new StationDays(
                series.station(),
                request,
                timelines.getOrDefault(series.station(), StationTimeline.NONE),
                request.timing.in(ZoneId.of(series.zone())));
        current = days;
      }
      days.add(series);
    }
    if (rows.isEmpty()) {
      closeStation();
      closeRound();
    }
    return new Rows();
  }

  private void closeStation() {
    StationDays days = current;
    if (days == null) {
      return;
    }
    current = null;
    long bytes = days.bytes();
    if (roundBytes + bytes > roundBytesMax) {
      closeRound();
    }
    round.add(days);
    roundBytes += bytes;
    if (roundBytes > roundBytesMax) {
      closeRound();
    }
  }

  private void closeRound() {
    closedRounds.add(List.copyOf(round));
    closedBytes = Math.max(closedBytes, roundBytes);
    round.clear();
    roundBytes = 0;
  }

  /** Computes the closed rounds on demand, after their memory has been declared. */
  private final class Rows implements Iterator<StatisticsRow> {
    private final Deque<IndexRows> stations = new ArrayDeque<>();

    @Override
    public boolean hasNext() {
      while (!stations.isEmpty() || !closedRounds.isEmpty()) {
        if (stations.isEmpty()) {
          compute(closedRounds.remove());
        } else if (stations.element().hasNext()) {
          return true;
        } else {
          stations.remove();
        }
      }
      return false;
    }

    private void compute(List<StationDays> days) {
      var results = new IndexRows[days.size()];
      workers.forEach(
          IntStream.range(0, results.length).boxed().toList(),
          i -> results[i] = new IndexRows(days.get(i)));
      stations.addAll(List.of(results));
    }

    @Override
    public StatisticsRow next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return stations.element().next();
    }
  }

  @Override
  public long bytes() {
    return closedBytes + roundBytes + (current == null ? 0 : current.bytes());
  }
}
