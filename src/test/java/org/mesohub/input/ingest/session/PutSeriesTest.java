package org.mesohub.input.ingest.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.input.ingest.IngestWorld.batch;
import static org.mesohub.input.ingest.IngestWorld.info;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.mesohub.api.PutOutcome;
import org.mesohub.input.ingest.IngestWorld.Row;
import org.mesohub.input.ingest.buffer.PutRows;
import org.mesohub.input.ingest.commit.PutFootprint;
import org.mesohub.input.ingest.commit.PutInfo;
import org.mesohub.input.ingest.commit.PutJob;
import org.mesohub.storage.segment.RowKey;
import org.mesohub.storage.segment.Withdrawals;

class PutSeriesTest {
  private static final int FILES = 60;
  private static final int READERS_MAX = 3;
  private static final int GROUP_ROWS_MAX = 20;
  private static final PutOutcome OUTCOME =
      new PutOutcome(0, 0, 0, 0, 0, 0, "", "", false, 0, 0, List.of());

  /** A client and a committer, whose pending steps run in a random order. */
  private static final class Simulation implements PutSeries.Target {
    final Random random;
    final boolean faulty;
    final PutSeries series = new PutSeries(this, READERS_MAX, GROUP_ROWS_MAX);
    final List<Runnable> steps = new ArrayList<>();
    final List<Runnable> timers = new ArrayList<>();
    final List<List<Integer>> commits = new ArrayList<>();
    int failing = FILES;
    int opened;
    int answered;
    int reading;

    Simulation(long seed, boolean faulty) {
      this.random = new Random(seed);
      this.faulty = faulty;
    }

    void run() {
      while (!steps.isEmpty()) {
        steps.remove(random.nextInt(steps.size())).run();
        if (!timers.isEmpty() && sometimes()) {
          timers.remove(0).run();
        }
      }
    }

    boolean sometimes() {
      return faulty && random.nextInt(10) == 0;
    }

    void open(int file) {
      PutSeries.Ticket turn = series.join();
      opened++;
      turn.admitted()
          .whenComplete((room, failure) -> steps.add(() -> receive(file, turn, failure)));
    }

    void receive(int file, PutSeries.Ticket turn, Throwable refusal) {
      if (refusal != null) {
        answer(turn, false);
        return;
      }
      assertThat(++reading).isLessThanOrEqualTo(READERS_MAX);
      if (file + 1 < FILES) {
        open(file + 1);
      }
      steps.add(() -> parse(file, turn));
    }

    void parse(int file, PutSeries.Ticket turn) {
      reading--;
      if (file == failing) {
        answer(turn, false);
        return;
      }
      String station = "S" + (faulty ? random.nextInt(12) : file);
      int minute = random.nextInt(4);
      var rows =
          new PutRows.Few(
              batch(new Row(station, minute, 1), new Row(station, minute + 1, 1)),
              Withdrawals.NONE);
      PutInfo info = info(null, Integer.toString(file), "");
      turn.offer(info, rows, sometimes() ? null : PutFootprint.of(info, rows))
          .whenComplete((shared, failure) ->
              steps.add(() -> {
                if (failure == null && shared.isEmpty()) {
                  commits.add(List.of(file));
                }
                answer(turn, failure == null);
              }));
    }

    void answer(PutSeries.Ticket turn, boolean stored) {
      answered++;
      turn.leave(stored);
    }

    @Override
    public CompletableFuture<Boolean> commitTogether(List<PutJob> jobs) {
      assertThat(
              jobs.stream()
                  .map(job -> ((PutRows.Few) job.rows()).batch())
                  .flatMap(
                      rows -> IntStream.range(0, rows.rows()).mapToObj(row -> RowKey.of(rows, row)))
                  .toList())
          .doesNotHaveDuplicates()
          .hasSizeLessThanOrEqualTo(GROUP_ROWS_MAX);
      var done = new CompletableFuture<Boolean>();
      steps.add(() -> {
        if (sometimes()) {
          done.complete(false);
        } else if (sometimes()) {
          done.completeExceptionally(new IllegalStateException("the store failed"));
        } else {
          commits.add(
              jobs.stream().map(job -> Integer.valueOf(job.info().options().source())).toList());
          jobs.forEach(job -> job.done().complete(OUTCOME));
          done.complete(true);
        }
      });
      return done;
    }

    @Override
    public boolean mayShare(PutInfo info, PutRows rows) {
      return !sometimes();
    }

    @Override
    public boolean isMemoryShort() {
      return sometimes();
    }

    @Override
    public void afterLinger(Runnable action) {
      timers.add(action);
    }
  }

  @Test
  void exactly_the_files_before_a_failure_are_committed_once_and_in_order() {
    for (long seed = 0; seed < 200; seed++) {
      var world = new Simulation(seed, true);
      world.failing = Math.min(FILES, world.random.nextInt(2 * FILES));

      world.open(0);
      world.run();

      assertThat(world.commits.stream().flatMap(List::stream).toList())
          .as("seed %d", seed)
          .isEqualTo(IntStream.range(0, world.failing).boxed().toList());
      assertThat(world.answered).as("seed %d", seed).isEqualTo(world.opened);
    }
  }

  @Test
  void disjoint_files_fill_their_commits() {
    var world = new Simulation(1, false);

    world.open(0);
    world.run();

    assertThat(world.commits).hasSize(2 * FILES / GROUP_ROWS_MAX);
  }

  @Test
  void an_abandoned_series_completes_only_the_commit_in_progress() {
    for (int parsed : List.of(5, 25)) {
      var world = new Simulation(1, false);
      List<PutSeries.Ticket> turns = Stream.generate(world.series::join).limit(parsed + 1).toList();
      IntStream.range(0, parsed).forEach(file -> world.parse(file, turns.get(file)));

      turns.forEach(PutSeries.Ticket::abandon);
      world.timers.forEach(Runnable::run);
      world.run();

      assertThat(world.commits.stream().flatMap(List::stream))
          .hasSize(parsed == 5 ? 0 : GROUP_ROWS_MAX / 2);
      assertThat(world.answered).isEqualTo(parsed);
    }
  }

  @Test
  void a_group_stops_waiting_for_a_slow_file() {
    var world = new Simulation(1, false);
    PutSeries.Ticket first = world.series.join();
    world.series.join();
    world.parse(0, first);
    world.run();
    assertThat(world.commits).isEmpty();

    world.timers.remove(0).run();
    world.run();

    assertThat(world.commits).containsExactly(List.of(0));
  }
}
