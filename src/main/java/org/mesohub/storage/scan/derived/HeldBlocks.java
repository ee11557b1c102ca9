package org.mesohub.storage.scan.derived;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.rules.Rules;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.storage.scan.Answer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.DayBlock;
import org.mesohub.storage.scan.DaySummaries;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.aggregate.RunBounds;

/**
 * The blocks that say how held values were filled in before the days of a station were stored.
 * Those days depend on values of any age, so a read takes them only if it has the same ones.
 */
public final class HeldBlocks {
  /**
   * Marks filled-in days. It has the declared columns, the start of the build, and each day's
   * flags.
   */
  public static final String FILLED = "(held)";

  private static final String HISTORY = "(held values)";

  /** Marks a station with held values whose rows have no cell of the recipe. */
  private static final String BLANK = "(blank)";

  /** Each step of a search for the values before a read is this much longer than the last. */
  public static final int STEP_GROWTH = 16;

  /** What a read may do with the blocks of a station. */
  public enum Verdict {
    USABLE,
    UNUSABLE,
    /** A new build would be usable. */
    OUTDATED
  }

  private final Map<StationKey, Set<Column>> declared;
  private final HeldValues values;
  private final Rules flags;
  private final TimeRange range;

  /**
   * @param declared by station, all columns whose values hold
   * @param values those before the range, which then get its rows
   */
  public HeldBlocks(
      Map<StationKey, Set<Column>> declared, HeldValues values, Rules flags, TimeRange range) {
    this(declared, values, flags, range, false);
  }

  private HeldBlocks(
      Map<StationKey, Set<Column>> declared,
      HeldValues values,
      Rules flags,
      TimeRange range,
      boolean builds) {
    this.declared = declared;
    this.values = values;
    this.flags = flags;
    this.range = range;
    values.keepHistories(builds);
  }

  /** For a build from the rows of a query. Blocks while it finds the values before them. */
  public static HeldBlocks forBuild(
      Map<StationKey, Set<Column>> declared,
      Rules rules,
      Query query,
      Function<Query, Answer> reads,
      Runnable checkpoint) {
    Map<StationKey, Set<Column>> held = HeldValues.selected(declared, query);
    List<Edit> own =
        held.keySet().stream()
            .flatMap(station -> rules.editsOf(station).stream())
            .filter(edit -> edit.change() instanceof Change.Flag)
            .distinct()
            .toList();
    Rules flags = HeldValues.heedsFlags(query) ? HeldValues.flags(own, query) : Rules.NONE;
    var values = new HeldValues(held, flags);
    TimeRange range = query.selection().range();
    long to = range.fromMicros();
    Map<StationKey, Set<Column>> lacking = values.lacking();
    for (long step = Day.MICROS;
        !lacking.isEmpty() && to > TimeRange.TIME_MIN_MICROS;
        step *= STEP_GROWTH) {
      step = Math.min(step, to - TimeRange.TIME_MIN_MICROS);
      var found = new HeldValues(lacking, Rules.NONE);
      try (Answer earlier =
          reads.apply(
              query.selecting(HeldValues.rows(lacking.keySet(), new TimeRange(to - step, to))))) {
        for (AnswerBatch batch; (batch = earlier.next()) != null; checkpoint.run()) {
          found.begin(batch.rows());
        }
      }
      values.addAll(found);
      lacking = found.lacking();
      to -= step;
    }
    return new HeldBlocks(declared, values, flags, range, true);
  }

  /** The columns of a build's rows, then those that have only values from before them. */
  public List<Column> columns(List<Column> header) {
    return values.columns(header, false);
  }

  /** Records the reports of some stored rows. */
  public final class Recorder {
    private final DaySummaries.Recorder days;
    private final HeldStream reports;

    /** The declared stations that have cells, although none of the recipe's values hold. */
    private final Set<StationKey> withCells = new HashSet<>();

    /**
     * @param recorder makes the recorder of the reports from their columns
     */
    public Recorder(List<Column> header, Function<List<Column>, DaySummaries.Recorder> recorder) {
      List<Column> columns =
          values.columns(header, declared.keySet().stream().anyMatch(values::has));
      DaySummaries.Recorder own = recorder.apply(columns);
      this.days = own;
      this.reports =
          new HeldStream(values, columns, range.toMicros(), batch -> own.add(batch.rows()));
    }

    public void add(AnswerBatch batch) {
      ObservationBatch rows = batch.rows();
      for (int row = 0;
          !declared.isEmpty() && row < rows.rows();
          row = RunBounds.end(rows.station(), row, rows.rows())) {
        StationKey station = rows.stationAt(row);
        if (declared.containsKey(station)
            && !values.has(station)
            && IntStream.range(row, RunBounds.end(rows.station(), row, rows.rows()))
                .anyMatch(one -> !HeldValues.sent(rows, one).isEmpty())) {
          withCells.add(station);
        }
      }
      reports.add(batch);
    }

    public long bytes() {
      return days.bytes();
    }

    /** As {@link DaySummaries.Recorder#blocks}. */
    public Map<String, DayBlock> blocks(StationKey station) {
      reports.end();
      Map<String, DayBlock> own = days.blocks(station);
      if (own.isEmpty() || !declared.containsKey(station) || withCells.contains(station)) {
        return own;
      }
      var blocks = new HashMap<>(own);
      if (!values.has(station)) {
        blocks.put(BLANK, DayBlock.of(List.of(), new long[0][]));
      } else if (values.isStorable(station)) {
        blocks.put(HISTORY, values.history(station).block());
        blocks.put(
            FILLED,
            DayBlock.of(
                List.of(declaration(station)),
                new long[][] {{range.fromMicros()}, flagHashes(station, range)}));
      } else {
        return Map.of();
      }
      return blocks;
    }
  }

  private String declaration(StationKey station) {
    return declared.getOrDefault(station, Set.of()).stream()
        .map(Column::toString)
        .sorted()
        .toList()
        .toString();
  }

  /** For each of some whole UTC days. */
  private long[] flagHashes(StationKey station, TimeRange days) {
    var named = List.of(new StationSelector(station.network(), station.station()));
    return LongStream.iterate(
            days.fromMicros(), time -> time < days.toMicros(), time -> time + Day.MICROS)
        .map(time -> flags.select(Day.of(time).range(), named, Set.of()).hash().hashCode())
        .toArray();
  }

  /**
   * Judges the blocks of each recipe for some days, once the station's earlier rows are reports.
   */
  public Verdict judge(StationKey station, TimeRange days, List<Map<String, DayBlock>> recipes) {
    for (Map<String, DayBlock> recipe : recipes) {
      DayBlock filled = recipe.get(FILLED);
      if (filled == null ? !recipe.containsKey(BLANK) : !fits(station, days, filled)) {
        return Verdict.UNUSABLE;
      }
    }
    return values.history(station).agrees(histories(recipes), marginStart(days, recipes))
        ? Verdict.USABLE
        : Verdict.OUTDATED;
  }

  private boolean fits(StationKey station, TimeRange days, DayBlock filled) {
    long[][] columns = filled.columns();
    var built = new TimeRange(columns[0][0], columns[0][0] + columns[1].length * Day.MICROS);
    TimeRange shared =
        built
            .intersect(range)
            .intersect(new TimeRange(days.fromMicros() - Day.MICROS, days.toMicros() + Day.MICROS));
    var whole =
        new TimeRange(
            Day.of(shared.fromMicros() - 1).endMicros(), Day.of(shared.toMicros()).startMicros());
    long[] own = flagHashes(station, whole);
    int first = (int) ((whole.fromMicros() - built.fromMicros()) / Day.MICROS);
    return filled.texts().get(0).equals(declaration(station))
        && Arrays.equals(own, 0, own.length, columns[1], first, first + own.length);
  }

  /** The midnight from which the rows of the builds are known to be unchanged. */
  private static long marginStart(TimeRange days, List<Map<String, DayBlock>> recipes) {
    return recipes.stream()
        .flatMap(recipe -> Stream.ofNullable(recipe.get(FILLED)))
        .mapToLong(filled -> filled.reader().apply(0)[0])
        .reduce(
            Day.of(days.fromMicros()).startMicros() - DaySummaries.DAYS_BEFORE * Day.MICROS,
            Math::max);
  }

  private static List<HeldHistory> histories(List<Map<String, DayBlock>> recipes) {
    return recipes.stream()
        .flatMap(recipe -> Stream.ofNullable(recipe.get(HISTORY)))
        .map(HeldHistory::of)
        .toList();
  }

  /** Passes over the rows of some days whose blocks are usable. Later rows may repeat some. */
  public void skip(StationKey station, TimeRange days, List<Map<String, DayBlock>> recipes) {
    var known = new TimeRange(marginStart(days, recipes), days.toMicros());
    histories(recipes).forEach(stored -> values.history(station).take(stored, known));
    values.interrupt(station);
  }
}
