package org.mesohub.node.durability;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.durability.DamageMatrix.Case;
import org.mesohub.node.durability.DamageMatrix.Outcome;
import org.mesohub.storage.store.Mongod;

/**
 * Every file of a lone node × every kind of damage × either ending. {@code -Ddamage.seed} moves the
 * damage and the sample; {@code -Ddamage.only} runs the cases whose name contains it.
 */
class DamageMatrixIT {
  private static final long SEED = Long.getLong("damage.seed", 1);

  @TempDir Path folder;

  @Test
  @Tag("long")
  void a_sample_with_the_embedded_engine() throws Exception {
    run(null, 20);
  }

  @Test
  @Tag("slow")
  void a_sample_with_a_mongodb_server() throws Exception {
    try (Mongod server = Mongod.start(folder.resolve("server"))) {
      run(
          server,
          8,
          "KILLED, target=., harm=OLDER_COPY",
          "KILLED, target=db:meta, harm=FLIPPED_BYTE");
    }
  }

  @Test
  @Tag("slow")
  void all_with_the_embedded_engine() throws Exception {
    run(null, Integer.MAX_VALUE);
  }

  @Test
  @Tag("slow")
  void all_with_a_mongodb_server() throws Exception {
    try (Mongod server = Mongod.start(folder.resolve("server"))) {
      run(server, Integer.MAX_VALUE);
    }
  }

  /** Runs {@code count} cases at random, and those whose name contains one of {@code always}. */
  private void run(Mongod server, int count, String... always) throws Exception {
    Map<Case, Future<Outcome>> results = new LinkedHashMap<>();
    // Most of a case is waiting for logs to close.
    ExecutorService threads = Executors.newFixedThreadPool(4);
    try (var matrix = new DamageMatrix(folder, server)) {
      List<Case> cases = new ArrayList<>(matrix.cases(SEED));
      cases.removeIf(one -> !one.toString().contains(System.getProperty("damage.only", "")));
      Collections.shuffle(cases, new Random(SEED));
      cases.stream()
          .filter(one ->
              cases.indexOf(one) < count || Stream.of(always).anyMatch(one.toString()::contains))
          .forEach(one -> results.put(one, threads.submit(() -> matrix.run(one))));
      check(results);
    } finally {
      threads.shutdownNow();
    }
  }

  private static void check(Map<Case, Future<Outcome>> results) throws InterruptedException {
    List<String> failed = new ArrayList<>();
    Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    for (Map.Entry<Case, Future<Outcome>> result : results.entrySet()) {
      try {
        outcomes.merge(result.getValue().get(), 1, Integer::sum);
      } catch (ExecutionException e) {
        failed.add(result.getKey() + ": " + e.getCause());
        System.out.println("damage matrix: FAILED " + result.getKey() + ": " + e.getCause());
      }
    }
    System.out.println("damage matrix: " + outcomes);
    assertThat(failed).isEmpty();
    assertThat(outcomes).isNotEmpty();
  }
}
