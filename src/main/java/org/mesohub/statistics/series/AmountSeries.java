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
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.VariableNames;
import org.mesohub.statistics.precipitation.ReportDecoder;
import org.mesohub.statistics.time.Micros;
import org.mesohub.statistics.time.Periods;

/** Totals each kind of report of a station separately, and chooses one for each period. */
final class AmountSeries implements Series {
  private static final int BYTES = 400;

  /** Millimetres by which totals of the same precipitation may differ. */
  private static final double ROUNDING = 0.15;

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
    var period = new TimeRange(start, end);
    List<Head> usable =
        candidates.stream()
            .filter(head -> !repeats(head))
            .map(
                head ->
                    new Head(
                        head.kind, new PeriodTotals.Total(head.total.summary(), period), head.rest))
            .toList();
    return usable.stream()
        .reduce((best, next) -> next.total.rank() > best.total.rank() ? next : best)
        .map(best -> result(wettest(best, usable), best.total.coverage()));
  }

  /** An incomplete total is a lower bound, which other reports of the same gauge can raise. */
  private Head wettest(Head best, List<Head> others) {
    Head wettest = best;
    for (Head other : others) {
      if (best.total.coverage() < 1
          && other.total.overhang() == 0
          && column(other).sensor() == column(best).sensor()
          && other.total.millimetres() > wettest.total.millimetres() + ROUNDING) {
        wettest = other;
      }
    }
    return wettest;
  }

  private Column column(Head head) {
    return input.reports.kinds().get(head.kind);
  }

  private PeriodResult result(Head head, double coverage) {
    if (!head.total.wet().isEmpty()) {
      countedUntil = head.total.wet().toMicros();
      countedKind = head.kind;
    }
    return new PeriodResult(
        head.total.period(),
        head.total.summary().values(),
        coverage,
        VariableNames.of(column(head)));
  }

  /** Whether a total may contain what another kind contributed to the period before. */
  private boolean repeats(Head head) {
    TimeRange wet = head.total.wet();
    return head.kind != countedKind
        && !wet.isEmpty()
        && wet.fromMicros() + Micros.length(head.total.period()) / 20 < countedUntil;
  }
}
