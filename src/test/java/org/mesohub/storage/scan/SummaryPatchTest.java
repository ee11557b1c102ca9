package org.mesohub.storage.scan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Change;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.RowKey;

/** Which stations read rows after a change, and which are summarized again. */
class SummaryPatchTest {
  private static final long START = 17_920 * Day.MICROS;
  private static final int DAYS = 60;
  private static final Column CELSIUS = Column.decimal("air_temperature", 0, "Cel");
  private static final StationKey A = new StationKey("1", "A");
  private static final StationKey B = new StationKey("1", "B");
  private static final StationKey C = new StationKey("1", "C");
  private static final DaySummaries.Recipe RECIPE = new DaySummaries.Recipe(List.of("count"));
  private static final Query ALL =
      Query.builder(Selection.ALL)
          .variables(List.of("air_temperature"))
          .hint(ScanHint.BY_STATION)
          .build();

  private final MemoryTiles tiles = new MemoryTiles();
  private final AtomicReference<TileStore.Maintainer> keeper = new AtomicReference<>();
  private final Set<StationKey> summarized = new HashSet<>();
  private World world;
  private QueryEngine engine;

  /** The block of a station has the number of its rows. */
  private final class Counts implements DaySummaries {
    @Override
    public String revision() {
      return "test";
    }

    @Override
    public List<Recipe> defaults() {
      return List.of(RECIPE);
    }

    @Override
    public boolean isReady(CatalogueState at) {
      return true;
    }

    @Override
    public Query query(Recipe recipe) {
      return ALL;
    }

    @Override
    public Recorder recorder(
        CatalogueState at, Recipe recipe, TimeRange range, List<Column> header) {
      var counts = new HashMap<StationKey, Long>();
      return new Recorder() {
        @Override
        public void add(ObservationBatch rows) {
          for (int row = 0; row < rows.rows(); row++) {
            counts.merge(rows.stationAt(row), 1L, Long::sum);
          }
        }

        @Override
        public long bytes() {
          return 0;
        }

        @Override
        public Map<String, DayBlock> blocks(StationKey station) {
          summarized.add(station);
          return Map.of("rows", DayBlock.of(List.of(), new long[][] {{counts.get(station)}}));
        }
      };
    }
  }

  private static Version row(StationKey station, long time) {
    return new Version(
        new RowKey(station, time), Map.of(CELSIUS, new Decimal(1, 0)), Origin.local("", ""));
  }

  @BeforeEach
  void buildAll() throws IOException {
    var rows = new ArrayList<Version>();
    for (int day = 0; day < DAYS; day++) {
      for (StationKey station : List.of(A, B)) {
        rows.add(row(station, START + day * Day.MICROS));
      }
    }
    world = World.of(rows);
    world.nowMicros = START + 1_000 * Day.MICROS;
    engine =
        new QueryEngine(world)
            .withTiles(tiles, new TileSettings("", 1, 1_000, 1, 50, 50, 1 << 18, 1 << 20))
            .withSummaries(new Counts(), keeper::set);
    assertThat(build()).containsExactlyInAnyOrder(A, B);
    assertThat(stored()).isEqualTo(Map.of(A, 60L, B, 60L));
  }

  @Test
  void a_rule_concerns_only_its_station() throws IOException {
    var offset = new Change.Adjust("air_temperature", Change.Operation.OFFSET, BigDecimal.ONE, "K");
    world.edit(++world.commit, A, TimeRange.ALL, offset);

    assertThat(stored()).containsOnlyKeys(B);
    assertThat(build()).containsExactly(A);
    assertThat(stored()).containsOnlyKeys(A, B);
    assertThat(build()).isEmpty();
  }

  @Test
  void late_rows_are_summarized_at_their_stations() throws IOException {
    long time = START + 30 * Day.MICROS + 1;
    world.putInline(List.of(row(B, time), row(C, time)));

    assertThat(build()).containsExactlyInAnyOrder(B, C);
    assertThat(stored()).isEqualTo(Map.of(A, 60L, B, 61L, C, 1L));
  }

  @Test
  void a_late_row_that_is_compacted_first_makes_all_stations_outdated() throws IOException {
    world.putInline(List.of(row(B, START + 30 * Day.MICROS + 1)));
    world.compactAll();

    assertThat(build()).containsExactlyInAnyOrder(A, B);
    assertThat(stored()).isEqualTo(Map.of(A, 60L, B, 61L));
  }

  @Test
  void a_client_that_polls_gets_each_of_its_recipes_built() throws IOException {
    List<DaySummaries.Recipe> recipes = List.of(RECIPE, new DaySummaries.Recipe(List.of("other")));
    offer(recipes, true);
    build();

    var built = new HashSet<Object>();
    for (int turn = 0; turn < recipes.size(); turn++) {
      offer(recipes, false);
      TileStore.Job first = keeper.get().jobs(world.state()).getFirst();
      first.run(true, Runnable::run, () -> {});
      built.add(first.key());
    }

    assertThat(built).hasSameSizeAs(recipes);
  }

  @Test
  void a_build_after_a_commit_elsewhere_leaves_the_files_of_running_reads() throws IOException {
    Set<String> before = Set.copyOf(tiles.files());
    world.putInline(List.of(row(A, START - 100 * Day.MICROS)));
    offer(List.of(RECIPE), false);

    assertThat(build()).containsExactlyInAnyOrder(A, B);
    assertThat(tiles.files()).containsAll(before).hasSize(before.size() + 2);
  }

  /** Runs the jobs that are due, and returns the stations that they summarize. */
  private Set<StationKey> build() throws IOException {
    summarized.clear();
    CatalogueState at = world.state();
    tiles.build(at);
    keeper.get().observe(at);
    for (TileStore.Job job : keeper.get().jobs(at)) {
      job.run(true, Runnable::run, () -> {});
    }
    return summarized;
  }

  /** The counts that a read is offered in place of rows. */
  private Map<StationKey, Long> stored() {
    return offer(List.of(RECIPE), true);
  }

  /** A read that takes the counts of some recipes, or declines them as outdated. */
  private Map<StationKey, Long> offer(List<DaySummaries.Recipe> recipes, boolean takes) {
    var counts = new HashMap<StationKey, Long>();
    try (Answer answer = engine.open(world.state(), ALL)) {
      answer.offerSummaries(
          new DaySummaries.Reader() {
            @Override
            public List<DaySummaries.Recipe> recipes(Query query) {
              return recipes;
            }

            @Override
            public TimeRange replaceable() {
              return TimeRange.ALL;
            }

            @Override
            public TimeRange rowsFor(TimeRange days) {
              return days;
            }

            @Override
            public boolean skip(
                StationKey station, TimeRange days, List<Map<String, DayBlock>> blocks) {
              if (takes) {
                counts.put(station, blocks.get(0).get("rows").columns()[0][0]);
              }
              return takes;
            }

            @Override
            public boolean isOutdated() {
              return !takes;
            }
          });
      for (AnswerBatch batch; (batch = answer.next()) != null; ) {
        assertThat(batch.rows().stationAt(0)).isNotIn(counts.keySet());
      }
    }
    return counts;
  }
}
