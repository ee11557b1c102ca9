package org.mesohub.storage.scan.series;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySet;
import org.mesohub.storage.scan.RowSources;

/**
 * The days on which the rows of a station credit each source. A row without a cell of one recipe
 * credits its newest version, which a read of further variables may not do. So the days on which a
 * source has a value are kept too.
 */
final class SourceDays {
  static final int SOURCE_BYTES = 200;

  private record Days(DaySet credited, DaySet withValues) {}

  private final Map<Source, Days> bySource = new LinkedHashMap<>();

  /**
   * Adds rows of the station.
   *
   * @param stored the batch's columns, without those of marks
   * @return the number of new sources
   */
  int add(AnswerBatch batch, int from, int to, List<ColumnVector> stored) {
    RowSources sources = Objects.requireNonNull(batch.sources());
    long[] times = batch.rows().timeMicros();
    int before = bySource.size();
    for (int row = from; row < to; ) {
      int first = row;
      long end = Day.of(times[first]).endMicros();
      boolean hasValue = false;
      for (;
          row < to && times[row] < end && sources.indexOf(row) == sources.indexOf(first);
          row++) {
        for (int i = 0; !hasValue && i < stored.size(); i++) {
          hasValue = stored.get(i).isPresent(row);
        }
      }
      for (Source source : sources.of(first)) {
        if (!source.isCredited()) {
          continue;
        }
        Days days =
            bySource.computeIfAbsent(source, absent -> new Days(new DaySet(), new DaySet()));
        days.credited.add(times[first]);
        if (hasValue) {
          days.withValues.add(times[first]);
        }
      }
    }
    return bySource.size() - before;
  }

  DayBlock block() {
    return DayBlock.of(
        bySource.keySet().stream()
            .flatMap(one -> Stream.of(one.cluster(), one.source(), one.licence()))
            .toList(),
        bySource.values().stream()
            .flatMap(days -> Stream.of(days.credited.column(), days.withValues.column()))
            .toArray(long[][]::new));
  }

  /** What one read of the variables of all blocks credits in a range; null if that is unknown. */
  static @Nullable List<Source> credited(List<DayBlock> blocks, TimeRange range) {
    var candidates = new LinkedHashMap<Source, List<long[]>>();
    var certain = new HashSet<Source>();
    for (DayBlock block : blocks) {
      long[][] days = block.columns();
      Iterator<String> texts = block.texts().iterator();
      for (int i = 0; i < days.length; i += 2) {
        var source = new Source(texts.next(), texts.next(), texts.next());
        if (DaySet.overlaps(days[i], range)) {
          candidates.computeIfAbsent(source, absent -> new ArrayList<>()).add(days[i]);
          if (blocks.size() == 1 || DaySet.overlaps(days[i + 1], range)) {
            certain.add(source);
          }
        }
      }
    }
    if (certain.size() < candidates.size()) {
      certain.addAll(aloneOnADay(candidates, range.intersect(span(candidates.values()))));
    }
    return certain.size() == candidates.size() ? List.copyOf(candidates.keySet()) : null;
  }

  /** Every row credits something, so the only candidate of a day is certain. */
  private static Set<Source> aloneOnADay(Map<Source, List<long[]>> candidates, TimeRange range) {
    var days = new HashMap<Source, BitSet>();
    var seen = new BitSet();
    var shared = new BitSet();
    candidates.forEach((source, columns) -> {
      var own = new BitSet();
      columns.forEach(column -> DaySet.mark(column, range, own));
      days.put(source, own);
      var again = (BitSet) own.clone();
      again.and(seen);
      shared.or(again);
      seen.or(own);
    });
    seen.andNot(shared);
    days.values().removeIf(own -> !own.intersects(seen));
    return days.keySet();
  }

  private static TimeRange span(Collection<List<long[]>> daySets) {
    long from = Long.MAX_VALUE;
    long to = Long.MIN_VALUE;
    for (List<long[]> sets : daySets) {
      for (long[] days : sets) {
        from = Math.min(from, days[0]);
        to = Math.max(to, days[days.length - 1]);
      }
    }
    return new TimeRange(from, to);
  }
}
