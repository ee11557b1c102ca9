package org.mesohub.weather.statistics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.derived.HeldBlocks;
import org.mesohub.weather.statistics.series.PeriodStore;
import org.mesohub.weather.statistics.series.Series;
import org.mesohub.weather.statistics.series.SeriesInput;
import org.mesohub.weather.statistics.series.StorableInput;
import org.mesohub.weather.statistics.time.Periods;

/** Turns the series of a station into stored blocks, and feeds series from those. */
final class StationBlocks {
  /** The block with the calendar, then the label and the times of each kind of removed value. */
  private static final String FACTS = "";

  private final List<StorableInput> inputs = new ArrayList<>();
  private final List<String> names;
  private final PeriodStore store;
  private final boolean isPossible;
  private long removed;

  /** The period whose days are recorded; null unless they are. */
  private @Nullable TimeRange recorded;

  /**
   * @param all the inputs with rows of their own, and then their supplements
   */
  StationBlocks(List<SeriesInput> all, int visible, PeriodStore store) {
    this.store = store;
    this.names = all.stream().map(SeriesInput::name).toList();
    for (SeriesInput input : all) {
      if (input instanceof StorableInput storable && storable.isStorable()) {
        inputs.add(storable);
      }
    }
    this.isPossible =
        inputs.size() == names.size() && Set.copyOf(names.subList(0, visible)).size() == visible;
  }

  boolean isPossible() {
    return isPossible;
  }

  /** Those whose blocks its series take. */
  List<Subject> subjects() {
    return inputs.stream().map(SeriesInput::subject).distinct().toList();
  }

  void startRecording(TimeRange period) {
    StatisticsRequest.refuse(!isPossible(), "var: these columns have no stored summary; read rows");
    recorded = period;
  }

  boolean isRecording() {
    return recorded != null;
  }

  /** As {@link StorableInput#record}, for the input at a position. */
  @Nullable Series record(int input, int from, int to, Supplier<Periods> periods) {
    return inputs.get(input).record(from, to, periods, Objects.requireNonNull(recorded), store);
  }

  /** Empty if some series cannot be stored. */
  Map<String, DayBlock> of(
      @Nullable Series[] all, String calendar, Map<String, LongStream.Builder> removedTimes) {
    var blocks = new HashMap<String, DayBlock>();
    for (int i = 0; i < all.length; i++) {
      Series series = all[i];
      if (series != null) {
        DayBlock block = StorableInput.block(series);
        if (block == null) {
          return Map.of();
        }
        blocks.put(names.get(i), block);
      }
    }
    blocks.put(
        FACTS,
        DayBlock.of(
            Stream.concat(Stream.of(calendar), removedTimes.keySet().stream()).toList(),
            removedTimes.values().stream()
                .map(one -> one.build().toArray())
                .toArray(long[][]::new)));
    return blocks;
  }

  /**
   * Returns the work that feeds the series; null if one of them needs the rows.
   *
   * @param days whole local days
   * @param rows the times whose removed values are counted
   */
  @Nullable Runnable skip(
      @Nullable Series[] all,
      Periods periods,
      String calendar,
      TimeRange days,
      TimeRange rows,
      List<Map<String, DayBlock>> recipes) {
    var blocks = new HashMap<String, DayBlock>();
    // Several recipes may read one column.
    var removedByLabel = new HashMap<String, Long>();
    for (Map<String, DayBlock> recipe : recipes) {
      DayBlock facts = Objects.requireNonNull(recipe.get(FACTS));
      if (!facts.texts().get(0).equals(calendar) || recipe.containsKey(HeldBlocks.FILLED)) {
        return null;
      }
      long[][] times = facts.columns();
      for (int i = 0; i < times.length; i++) {
        long count = Arrays.stream(times[i]).filter(rows::contains).count();
        removedByLabel.put(facts.texts().get(i + 1), count);
      }
      recipe.forEach(blocks::putIfAbsent);
    }
    for (int i = 0; i < all.length; i++) {
      DayBlock block = blocks.get(names.get(i));
      if (block == null
          ? inputs.get(i).needsRows(blocks.keySet())
          : !inputs.get(i).accepts(all[i], block, days, periods)) {
        return null;
      }
    }
    removedByLabel.values().forEach(count -> removed += count);
    return () -> {
      for (int i = 0; i < all.length; i++) {
        DayBlock block = blocks.get(names.get(i));
        all[i] = block == null ? all[i] : inputs.get(i).skip(all[i], block, days, periods, store);
      }
    };
  }

  /** The values of the skipped rows that failed a check. */
  long removed() {
    return removed;
  }
}
