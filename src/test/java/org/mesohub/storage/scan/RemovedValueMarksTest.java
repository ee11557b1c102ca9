package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.VersionRank;

class RemovedValueMarksTest {
  private static final StationKey MAST = new StationKey("1", "MAST");
  private static final long HOUR = 3_600_000_000L;
  private static final Column SAMPLE = Column.decimal("air_temperature", 0, "Cel");
  private static final Column DAILY = Column.decimal("air_temperature_maximum", 86_400, "Cel");

  /** Samples that are bad, out of range, suspect and sound, and a daily maximum that is bad. */
  private static World world() {
    var versions = new ArrayList<Version>();
    int[] tenths = {275, 990, 120, 130};
    for (int hour = 0; hour < tenths.length; hour++) {
      versions.add(version(hour * HOUR, SAMPLE, tenths[hour]));
    }
    versions.add(version(Day.MICROS, DAILY, 275));
    versions.add(version(3 * Day.MICROS, SAMPLE, 100));
    World world = World.of(versions);
    world.nowMicros = 20_000 * Day.MICROS;
    flag(world, 0, Change.Grade.BAD);
    flag(world, 2 * HOUR, Change.Grade.SUSPECT);
    flag(world, Day.MICROS, Change.Grade.BAD);
    world.edit(
        1,
        MAST,
        TimeRange.ALL,
        new Change.Adjust(
            SAMPLE.variable(), Change.Operation.OFFSET, new BigDecimal("2.5"), "Cel"));
    return world;
  }

  private static Version version(long time, Column column, int tenths) {
    return new Version(
        new RowKey(MAST, time), Map.of(column, new Decimal(tenths, 1)), Origin.local("", ""));
  }

  private static void flag(World world, long time, Change.Grade grade) {
    world.edit(1, MAST, new TimeRange(time, time + 1), new Change.Flag(SAMPLE.variable(), grade));
  }

  private static Query.Builder statistics() {
    return Query.builder(Selection.ALL)
        .variables(List.of(SAMPLE.variable(), DAILY.variable(), "failed_checks"))
        .quality(Quality.REMOVE)
        .rules(RuleMode.WITHOUT_BAD)
        .hint(ScanHint.BY_STATION);
  }

  /** The words of each mark, which must be the same from chunks and from tiles. */
  private static List<String> words(Query.Builder query) throws IOException {
    World world = world();
    var tiles = new MemoryTiles();
    QueryEngine engine =
        new QueryEngine(
                world, new VersionRank(Set.of()), ListedStations.NONE, ForkJoinPool.commonPool(), 2)
            .withTiles(tiles, new TileSettings("", 1, 100, 1, 10_000, 70, 1 << 18, 0));
    List<String> fromChunks = words(engine.open(world.state(), query.build()));
    tiles.build(world.state());
    assertThat(words(engine.open(world.state(), query.build()))).isEqualTo(fromChunks);
    assertThat(tiles.reads).hasPositiveValue();
    return fromChunks;
  }

  private static List<String> words(Answer answer) {
    var words = new ArrayList<String>();
    try (answer) {
      int position = answer.header().columns().indexOf(Quality.FAILED_CHECKS);
      for (AnswerBatch batch; (batch = answer.next()) != null; ) {
        var marks = (ColumnVector.Texts) batch.rows().columns().get(position);
        for (int row = 0; row < batch.rows().rows(); row++) {
          if (marks.isPresent(row)) {
            ValueMark.parse(marks.dictionary()[marks.codes()[row]])
                .forEach(mark -> words.add(String.join(",", mark.words())));
          }
        }
      }
    }
    return words;
  }

  @Test
  void marks_have_the_adjusted_values_that_a_longer_one_may_include() throws IOException {
    assertThat(words(statistics())).containsExactly("bad,=30.0", "range,=101.5", "suspect", "bad");
  }

  @Test
  void a_value_has_the_unit_of_the_result() throws IOException {
    assertThat(words(statistics().units("english"))).startsWith("bad,=86.0");
  }

  @Test
  void a_read_that_keeps_failed_values_has_those_flagged_as_bad() throws IOException {
    Query.Builder query =
        statistics().variables(List.of(SAMPLE.variable(), DAILY.variable())).quality(Quality.KEEP);
    assertThat(words(query)).containsExactly("bad,=30.0", "suspect", "bad");
  }

  @Test
  void a_result_without_a_longer_interval_has_no_values() throws IOException {
    Query.Builder query = statistics().variables(List.of(SAMPLE.variable(), "failed_checks"));
    assertThat(words(query)).containsExactly("bad", "range", "suspect");
  }

  @Test
  void marks_that_users_see_have_no_values() throws IOException {
    for (Query.Builder query :
        List.of(statistics().quality(Quality.MARK), statistics().rules(RuleMode.APPLY))) {
      assertThat(words(query)).containsExactly("bad", "range", "suspect", "bad");
    }
  }
}
