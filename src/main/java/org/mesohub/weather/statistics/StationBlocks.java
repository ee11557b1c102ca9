package org.mesohub.weather.statistics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries.Skipped;
import org.mesohub.weather.statistics.series.AmountInput;
import org.mesohub.weather.statistics.series.PeriodStore;
import org.mesohub.weather.statistics.series.Series;
import org.mesohub.weather.statistics.series.SeriesInput;
import org.mesohub.weather.statistics.series.StorableInput;
import org.mesohub.weather.statistics.time.Periods;

/** Turns the series of a station into stored blocks, and feeds series from those. */
final class StationBlocks {
  /**
   * The block with the calendar if it matters, then the label and the times of each kind of removed
   * value.
   */
  private static final String FACTS = "";

  private final List<StorableInput> inputs = new ArrayList<>();
  private final List<String> names;
  private final PeriodStore store;
  private long removed;

  StationBlocks(List<SeriesInput> all, PeriodStore store) {
    this.store = store;
    this.names = all.stream().map(SeriesInput::name).toList();
    for (SeriesInput input : all) {
      if (input instanceof StorableInput storable && storable.isStorable()) {
        inputs.add(storable);
      }
    }
  }

  boolean isPossible() {
    return inputs.size() == names.size() && Set.copyOf(names).size() == names.size();
  }

  void startRecording() {
    StatisticsRequest.refuse(!isPossible(), "var: these columns have no stored summary; read rows");
    inputs.forEach(StorableInput::startRecording);
  }

  /** Empty if some series cannot be stored. */
  Map<String, DayBlock> of(
      @Nullable Series[] all, String calendar, Map<String, LongStream.Builder> removedTimes) {
    var blocks = new HashMap<String, DayBlock>();
    for (int i = 0; i < all.length; i++) {
      Series series = all[i];
      if (series != null) {
        series.end();
        DayBlock block = inputs.get(i).block(series);
        if (block == null) {
          return Map.of();
        }
        blocks.put(names.get(i), block);
      }
    }
    blocks.put(
        FACTS,
        DayBlock.of(
            Stream.concat(
                    Stream.of(
                        inputs.stream().allMatch(AmountInput.class::isInstance) ? "" : calendar),
                    removedTimes.keySet().stream())
                .toList(),
            removedTimes.values().stream()
                .map(one -> one.build().toArray())
                .toArray(long[][]::new)));
    return blocks;
  }

  /** Returns the work that feeds the series; null if one of them needs the rows. */
  @Nullable Runnable skip(
      @Nullable Series[] all,
      Periods periods,
      String calendar,
      Skipped rows,
      List<Map<String, DayBlock>> recipes) {
    TimeRange days = rows.days();
    var blocks = new HashMap<String, DayBlock>();
    // Several recipes may read one column.
    var removedByLabel = new HashMap<String, Long>();
    for (Map<String, DayBlock> recipe : recipes) {
      DayBlock facts = Objects.requireNonNull(recipe.get(FACTS));
      if (!facts.texts().get(0).isEmpty() && !facts.texts().get(0).equals(calendar)) {
        return null;
      }
      long[][] times = facts.unpack().integers();
      for (int i = 0; i < times.length; i++) {
        long count = Arrays.stream(times[i]).filter(days::contains).count();
        removedByLabel.put(facts.texts().get(i + 1), count);
      }
      recipe.forEach(blocks::putIfAbsent);
    }
    for (int i = 0; i < all.length; i++) {
      DayBlock block = blocks.get(names.get(i));
      if (block != null && !inputs.get(i).accepts(all[i], block, days, periods)) {
        return null;
      }
    }
    removedByLabel.values().forEach(count -> removed += count);
    return () -> {
      for (int i = 0; i < all.length; i++) {
        DayBlock block = blocks.get(names.get(i));
        all[i] = block == null ? all[i] : inputs.get(i).skip(all[i], block, rows, periods, store);
      }
    };
  }

  /** The values of the skipped rows that failed a check. */
  long removed() {
    return removed;
  }
}
