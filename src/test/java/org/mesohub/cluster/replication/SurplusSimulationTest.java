package org.mesohub.cluster.replication;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore.Blob;

/**
 * Members that all have a chunk, each with beliefs of its own about whom it belongs to, which
 * change all the time, remove it at once. Messages and databases lag, and answers are given up.
 *
 * <p>Invariant: as many copies as are wanted stay, whatever they believe.
 */
class SurplusSimulationTest {
  private static final int SEEDS = 20_000;
  private static final int STEPS = 80;

  @Test
  @Tag("long")
  void noneOfTheCopiesThatAreWantedIsRemoved() {
    int removed = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      var world = new World(seed);
      for (int step = 0; step < STEPS; step++) {
        world.step();
        if (world.copies() < world.factor) {
          throw new AssertionError(
              "seed %d, step %d: %d copies are left of %d that are wanted"
                  .formatted(seed, step, world.copies(), world.factor));
        }
      }
      removed += world.databases.stream().mapToInt(LaggingDatabase::removed).sum();
    }
    if (removed < SEEDS / 2) {
      throw new AssertionError("only " + removed + " removals: this has tested little");
    }
  }

  private static final class World {
    private final Random random;
    private final Blob blob = ChunkCluster.blobs(7, 1, 10).get(0);
    private final List<Runnable> events = new ArrayList<>();
    private final List<LaggingDatabase> databases = new ArrayList<>();
    private final List<LocalChunks> members = new ArrayList<>();
    private final int factor;

    World(int seed) {
      random = new Random(seed);
      factor = 1 + random.nextInt(3);
      int count = factor + 1 + random.nextInt(3);
      for (int i = 0; i < count; i++) {
        var database = new LaggingDatabase(random, events);
        databases.add(database);
        members.add(
            new LocalChunks(
                (afterMs, action) -> events.add(action),
                () -> 0,
                ChunkCluster.member(i + 1, 1),
                database,
                () -> CatalogueState.empty("utah"),
                () -> Future.failedFuture("not asked"),
                new ReplicationLimits(3, 50, 50, 1, 40, 1, 4 << 20)));
        database.put(List.of(blob));
      }
      while (!events.isEmpty()) {
        events.remove(0).run();
      }
    }

    long copies() {
      return databases.stream().filter(database -> database.has(blob.id())).count();
    }

    void step() {
      int choice = random.nextInt(10);
      int one = random.nextInt(members.size());
      if (choice == 0) {
        members.get(one).release(Set.of(blob.id()), ids -> ask(others(one), ids));
      } else if (choice == 1 && random.nextInt(8) == 0) {
        members.get(one).put(0, List.of(blob));
      } else if (!events.isEmpty()) {
        events.remove(random.nextInt(events.size())).run();
      }
    }

    /** To whom a chunk belongs, as one member sees it now. */
    private List<Integer> others(int self) {
      var others = new ArrayList<Integer>();
      for (int i = 0; i < members.size(); i++) {
        if (i != self) {
          others.add(i);
        }
      }
      java.util.Collections.shuffle(others, random);
      return others.subList(0, factor);
    }

    private Future<Set<ChunkId>> ask(List<Integer> asked, Set<ChunkId> ids) {
      List<Future<Set<ChunkId>>> answers =
          asked.stream().map(other -> travelling(members.get(other), ids)).toList();
      return Future.all(answers)
          .map(all -> {
            Set<ChunkId> kept = new HashSet<>(ids);
            answers.forEach(answer -> kept.retainAll(answer.result()));
            return kept;
          });
    }

    /** A question and its answer take their time; some are lost. */
    private Future<Set<ChunkId>> travelling(LocalChunks to, Set<ChunkId> ids) {
      Promise<Set<ChunkId>> answer = Promise.promise();
      events.add(() ->
          to.present(ids)
              .onSuccess(here -> events.add(() -> answer.tryComplete(Set.copyOf(here)))));
      if (random.nextInt(8) == 0) {
        events.add(() -> answer.tryFail("no answer in time"));
      }
      return answer.future();
    }
  }
}
