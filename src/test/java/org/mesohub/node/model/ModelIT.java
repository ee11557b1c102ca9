package org.mesohub.node.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mesohub.Seeds;
import org.mesohub.node.model.oracle.World;

/**
 * Applies drawn sequences of {@link Operations} to four clusters and to an oracle, and compares
 * their answers to all {@link Questions}. System properties control {@link #many}:
 *
 * <ul>
 *   <li>{@code model.seed}, {@code model.seeds}: the first seed, and the number of seeds
 *   <li>{@code model.steps}: a sequence to replay instead, as a failure prints it
 *   <li>{@code model.operations}, {@code model.questions}: patterns of the names to use
 *   <li>{@code model.readers}: a pattern of the clusters that get a {@link BackgroundReader}
 *   <li>{@code model.shorten}: the seconds to spend on shortening a failed sequence
 * </ul>
 */
class ModelIT {
  private static final int ROUNDS = 5;

  /** Reaches each state of a share with fewer questions than drawn sequences would need. */
  private static final String SHARES_AND_OUTAGES =
      """
      1 put id=11/A from=1 to=32 coordinates=yes;
      2 put id=11/A from=1 to=32 coordinates=yes in=partner;
      3 adjust id=11/A of=temperature in=partner;
      4 flag id=11/A of=speed as=bad from=20 in=partner;
      5 estimate id=11/A from=21 to=23 in=partner;
      6 adjust-twice id=11/A from=26 of=temperature at=peer;
      7 rename id=11/A as=11/B in=partner;
      8 delete id=11/B from=17 to=20 in=partner;
      9 rename-network network=11;
      10 stop at=owner;
      11 restart-survivor;
      12 ask id=11/A from=3 to=22 copy=auto at=partner|peer;
      13 start;
      14 unshare network=11 of=owner;
      15 ask id=11/A from=3 to=22 copy=auto at=partner;
      16 share network=11 of=owner;
      17 copy network=11 of=owner;
      18 adjust id=11/A of=temperature;
      19 drift id=11/A from=3 to=20;
      20 estimate id=11/A from=9 to=12;
      21 stop at=partner;
      22 ask id=11/A from=3 to=22 copy=auto at=owner;
      23 start;
      24 stop-copy network=11 of=owner;
      25 delete id=11/A from=5 to=9;
      26 ask id=11/A from=3 to=22 copy=auto at=partner;
      27 put-back id=11/A from=1 to=32;
      28 await-alerts\
      """;

  @TempDir Path folder;

  @Tag("long")
  @Test
  void a_drawn_sequence_gives_the_answers_of_the_oracle() {
    verifyDrawn(new Trial(folder), 1);
  }

  @Tag("long")
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  @Test
  @Tag("thorough")
  void a_sample_that_exercises_every_operation_and_question() {
    var trial = new Trial(folder);
    trial.verify("shares and outages", Step.parseAll(SHARES_AND_OUTAGES));
    LongStream.of(1, 2, 35).forEach(seed -> verifyDrawn(trial, seed));

    assertThat(trial.tally().unexercised())
        .as("unexercised; choose other seeds: %s", trial.tally())
        .isEmpty();
  }

  private static void verifyDrawn(Trial trial, long seed) {
    trial.verify(
        "seed " + seed, askingPartnerOnce(Draw.sequence(seed, ROUNDS, Operations.INTERNAL)));
  }

  @Tag("long")
  @Test
  @Tag("thorough")
  void a_hub_gives_the_owners_answers_beside_a_direct_link() {
    verifyAtFarm(1, step -> step.with("direct", "none"));
  }

  @Tag("slow")
  @Timeout(1_200)
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void a_network_is_read_once_by_one_route_or_two(long seed) {
    verifyAtFarm(seed, step -> step);
    verifyAtFarm(seed, step -> step.with("direct", Draw.NETWORK));
  }

  private void verifyAtFarm(long seed, UnaryOperator<Step> routes) {
    var trial = new Trial(folder);
    List<Step> steps = Draw.sequence(seed, ROUNDS, Operations.INTERNAL);
    List<Step> asks = steps.stream().filter(step -> step.operation().equals("ask")).toList();
    Step last = asks.get(asks.size() - 1);
    trial.verify(
        "seed " + seed,
        steps.stream()
            .filter(step -> step.equals(last) || !step.operation().matches("ask|await-alerts"))
            .map(step -> step.equals(last) ? routes.apply(step.with("at", World.FARM)) : step)
            .toList());
    assertThat(trial.tally().toString()).contains("report at the farm");
    assertThat(trial.tally().unexercised()).noneMatch(name -> name.endsWith("at the farm"));
  }

  /** Saves time by asking the partner only in the last round. */
  private static List<Step> askingPartnerOnce(List<Step> steps) {
    List<Step> asks = steps.stream().filter(step -> step.operation().equals("ask")).toList();
    List<Step> early = asks.subList(0, asks.size() - 1);
    return steps.stream()
        .map(step -> early.contains(step) ? step.with("at", "owner|peer|copy") : step)
        .toList();
  }

  @Tag("long")
  @Test
  void a_stopped_copy_does_not_silently_list_a_station_that_its_owner_has_removed() {
    new Trial(folder)
        .verify(
            "stopped copy",
            Step.parseAll(
                """
                1 put id=11/A from=1 to=5 coordinates=yes;
                2 put id=11/B from=1 to=5 coordinates=yes;
                3 copy network=11 of=owner;
                4 stop-copy network=11 of=owner;
                5 revert step=2;
                6 ask id=11/B from=1 to=5 copy=auto at=partner only=grpc-rows|v2-metadata|overview-all\
                """));
  }

  @Tag("long")
  @Test
  void a_report_takes_a_released_id_that_a_stopped_copy_has_as_a_former_one() {
    new Trial(folder)
        .verify(
            "released id",
            Step.parseAll(
                """
                1 put id=11/B from=2 to=32 coordinates=yes;
                2 copy network=11 of=owner;
                3 rename id=11/B as=11/E;
                4 stop-copy network=11 of=owner;
                5 release id=11/B from=12;
                6 ask id=11/B from=22 to=26 copy=auto at=partner only=report|grpc-rows|v2-metadata|stats-daily\
                """));
  }

  @Tag("long")
  @Test
  void a_release_in_a_stopped_copy_does_not_hide_an_id_that_the_owner_has_merged_since() {
    new Trial(folder)
        .verify(
            "merged id",
            Step.parseAll(
                """
                1 put id=11/D from=7 to=25 coordinates=no;
                2 put id=11/E from=2 to=9 coordinates=yes;
                3 join id=11/D as=11/E;
                4 copy network=11 of=owner;
                5 release id=11/D from=6;
                6 list id=11/C;
                7 stop-copy network=11 of=owner;
                8 join id=11/E as=11/D;
                9 join id=11/E as=11/C;
                10 ask id=11/D from=8 to=31 copy=auto at=partner only=edr|v2-series|v2-metadata\
                """));
  }

  @Tag("long")
  @Test
  void a_reverted_move_leaves_the_overview_and_the_reads_beside_a_stopped_copy() {
    new Trial(folder)
        .verify(
            "reverted move",
            Step.parseAll(
                """
                1 put id=11/A from=10 to=32 coordinates=yes;
                2 put id=11/B from=10 to=32 coordinates=yes;
                3 put id=11/C from=10 to=32 coordinates=no;
                4 copy network=11 of=owner;
                5 move id=11/B from=20;
                6 move id=11/A from=7;
                7 move id=11/C from=7;
                8 stop-copy network=11 of=owner;
                9 ask id=11/A from=1 to=32 copy=auto only=overview.*|grpc-rows;
                10 withdraw step=6 by=commit;
                11 withdraw step=7 by=commit;
                12 ask id=11/A from=1 to=32 copy=auto only=overview.*|grpc-rows|edr\
                """));
  }

  @Tag("long")
  @Test
  void the_row_before_a_flagged_latest_one_keeps_the_columns_that_only_it_has() {
    new Trial(folder)
        .verify(
            "emptied row",
            Step.parseAll(
                """
                1 put id=11/B from=12 to=17 coordinates=yes;
                2 put id=11/B from=25 to=31 coordinates=no;
                3 flag id=11/B from=21 of=all as=bad;
                4 ask id=11/B from=7 to=31 copy=auto only=grpc-latest\
                """));
  }

  /** Both sites have one latitude, so the last put stores only longitudes and elevations. */
  @Tag("long")
  @Test
  void a_move_follows_a_correction_of_the_rows_of_merged_stations() {
    new Trial(folder)
        .verify(
            "corrected overlap",
            Step.parseAll(
                """
                1 put id=11/A from=1 to=32 coordinates=yes;
                2 put id=11/C from=10 to=32 coordinates=yes;
                3 join id=11/C as=11/A;
                4 move id=11/A from=5;
                5 compact at=owner;
                6 ask id=11/A from=1 to=32 copy=auto at=owner|copy only=grpc-rows;
                7 put id=11/A from=10 to=14 coordinates=yes;
                8 ask id=11/A from=1 to=32 copy=auto at=owner|copy only=grpc-rows\
                """));
  }

  @Tag("long")
  @Test
  @Tag("thorough")
  void stored_daily_summaries_give_the_answers_of_rows() throws Exception {
    for (long seed = 0; seed < Seeds.count(1, 10); seed++) {
      try (var archive = new Archive(Files.createDirectory(folder.resolve("seed-" + seed)), seed)) {
        archive.verify();
      }
    }
  }

  @Tag("long")
  @Test
  void stored_daily_summaries_serve_stations_with_flags_and_adjustments() throws Exception {
    for (long seed = 0; seed < Seeds.count(1, 10); seed++) {
      try (var archive = new Archive(Files.createDirectory(folder.resolve("seed-" + seed)), seed)) {
        archive.verifyRules();
      }
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void stored_daily_summaries_of_daily_tables_and_metar_follow_reverts(long seed) throws Exception {
    try (var archive = new Archive(folder, seed)) {
      archive.verifyReportsAndReverts();
    }
  }

  @Tag("long")
  @Test
  void corrections_last_beside_sources_that_repeat_themselves() throws Exception {
    for (long seed = 0; seed < Long.getLong("model.seeds", Seeds.count(1, 10)); seed++) {
      try (var model =
          new LoggerTrial(Files.createDirectory(folder.resolve("seed-" + seed)), seed)) {
        assertThat(model.verify(70)).as("operations that seed %d leaves out", seed).isEmpty();
      }
    }
  }

  @Tag("long")
  @Test
  void final_days_and_shifts_last_beside_a_source_that_repeats_itself() throws Exception {
    for (long seed = 0; seed < Long.getLong("model.seeds", Seeds.count(1, 8)); seed++) {
      try (var model =
          new ReviewTrial(Files.createDirectory(folder.resolve("seed-" + seed)), seed)) {
        assertThat(model.verify(60)).as("shifts of seed %d", seed).isPositive();
      }
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("model.seed", 20);
    return LongStream.range(
        first,
        first + (System.getProperty("model.steps") == null ? Long.getLong("model.seeds", 20) : 1));
  }

  @Tag("slow")
  @Timeout(1_800)
  @ParameterizedTest
  @MethodSource("seeds")
  void many(long seed) {
    String replay = System.getProperty("model.steps");
    if (replay != null) {
      new Trial(folder).verify("replay", Step.parseAll(replay));
      return;
    }
    List<Operation> operations =
        Operations.ALL.stream()
            .filter(one -> one.name().matches(System.getProperty("model.operations", ".*")))
            .toList();
    List<Step> steps = Draw.sequence(seed, ROUNDS, operations);
    String questions = System.getProperty("model.questions");
    var trial = new Trial(folder);
    trial.verify("seed " + seed, questions == null ? steps : Questions.only(questions, steps));
    System.out.println("seed " + seed + " passed: " + trial.tally());
  }
}
