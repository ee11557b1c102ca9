package org.mesohub.statistics.series;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.VariableNames;
import org.mesohub.statistics.precipitation.ReportDecoder;
import org.mesohub.statistics.time.Micros;
import org.mesohub.statistics.time.Periods;

/** Totals each kind of report of a station separately, and chooses one for each period. */
final class AmountSeries implements Series {
  private static final int BYTES = 400;

  private final AmountInput input;
  private final String unit;
  private final Periods periods;
  private final SummaryStore store;
  private final @Nullable Channel[] channels;

  /** End of the latest precipitation that is in a result, and where it came from. */
  private long countedUntil = Long.MIN_VALUE;

  private int countedKind = -1;

  private record Channel(ReportDecoder decoder, PeriodTotals totals) {}

  private record Head(
      int kind, PeriodTotals.Total total, Supplier<PeriodTotals.@Nullable Total> rest) {
    long start() {
      return total.summary().period().fromMicros();
    }
  }

  AmountSeries(AmountInput input, String unit, Periods periods, SummaryStore store) {
    this.input = input;
    this.unit = unit;
    this.periods = periods;
    this.store = store;
    this.channels = new Channel[input.reports.kinds().size()];
  }

  @Override
  public void add(int from, int to) {
    long[] time = input.reports.times();
    for (int kind = 0; kind < channels.length; kind++) {
      double[] values = input.reports.millimetres(kind);
      for (int row = from; row < to; row++) {
        if (!Double.isNaN(values[row])) {
          channel(kind).decoder.add(time[row], values[row]);
        }
      }
    }
  }

  private Channel channel(int kind) {
    Channel channel = channels[kind];
    if (channel == null) {
      var totals = new PeriodTotals(input.request.computed(), unit, periods, store.new Log());
      channel =
          new Channel(ReportDecoder.of(input.reports.kinds().get(kind), periods, totals), totals);
      channels[kind] = channel;
    }
    return channel;
  }

  @Override
  public long bytes() {
    long bytes = BYTES;
    for (Channel channel : channels) {
      bytes += channel == null ? 4 : BYTES + channel.decoder.bytes();
    }
    return bytes;
  }

  @Override
  public String unit() {
    return unit;
  }

  @Override
  public Iterator<PeriodResult> finish() {
    var heads =
        new PriorityQueue<>(Comparator.comparingLong(Head::start).thenComparingInt(Head::kind));
    for (int kind = 0; kind < channels.length; kind++) {
      Channel channel = channels[kind];
      if (channel != null) {
        channel.decoder.finish();
        advance(heads, kind, channel.totals.finish());
      }
    }
    return Stream.generate(() -> candidates(heads))
        .takeWhile(candidates -> !candidates.isEmpty())
        .map(this::choose)
        .flatMap(Optional::stream)
        .iterator();
  }

  private static void advance(
      Queue<Head> heads, int kind, Supplier<PeriodTotals.@Nullable Total> totals) {
    PeriodTotals.Total next = totals.get();
    if (next != null) {
      heads.add(new Head(kind, next, totals));
    }
  }

  /** The totals of the next period. */
  private static List<Head> candidates(Queue<Head> heads) {
    var candidates = new ArrayList<Head>();
    while (!heads.isEmpty()
        && (candidates.isEmpty() || heads.element().start() == candidates.get(0).start())) {
      Head head = heads.remove();
      candidates.add(head);
      advance(heads, head.kind, head.rest);
    }
    return candidates;
  }

  private Optional<PeriodResult> choose(List<Head> candidates) {
    // An open range ends with the data of any kind.
    long start = Long.MAX_VALUE;
    long end = Long.MIN_VALUE;
    for (Head head : candidates) {
      start = Math.min(start, head.total.period().fromMicros());
      end = Math.max(end, head.total.period().toMicros());
    }
    PeriodTotals.Total best = null;
    int kind = 0;
    for (Head head : candidates) {
      var total = new PeriodTotals.Total(head.total.summary(), new TimeRange(start, end));
      if (!repeats(head) && (best == null || total.rank() > best.rank())) {
        best = total;
        kind = head.kind;
      }
    }
    if (best == null) {
      return Optional.empty();
    }
    if (!best.wet().isEmpty()) {
      countedUntil = best.wet().toMicros();
      countedKind = kind;
    }
    return Optional.of(
        new PeriodResult(
            best.period(),
            best.summary().values(),
            best.coverage(),
            VariableNames.of(input.reports.kinds().get(kind))));
  }

  /** Whether a total may contain what another kind contributed to the period before. */
  private boolean repeats(Head head) {
    TimeRange wet = head.total.wet();
    return head.kind != countedKind
        && !wet.isEmpty()
        && wet.fromMicros() + Micros.length(head.total.period()) / 20 < countedUntil;
  }
}
