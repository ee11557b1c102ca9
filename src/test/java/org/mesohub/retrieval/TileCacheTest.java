package org.mesohub.retrieval;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.catalog.CatalogueState;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.TileStore;

class TileCacheTest {
  private static final String A = "a".repeat(32);
  private static final String B = "b".repeat(32);
  private static final String C = "c".repeat(32);
  private static final long SECOND = 1_000_000_000L;

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong free = new AtomicLong(-1);
  private final Pins pins = new Pins();
  private volatile Set<String> periods = Set.of(A, B, C);
  @TempDir Path folder;

  private TileCache open(long bytesMax) {
    var cache =
        new TileCache(
            folder,
            bytesMax,
            free::get,
            () -> pins.pin(() -> CatalogueState.empty("here")),
            nanos::get);
    cache.start(state -> periods);
    return cache;
  }

  /** Takes a second and writes 100 bytes; fails if the outcome is null. */
  private record Fake(String file, TimeRange period, TileStore.Outcome outcome, AtomicLong nanos)
      implements TileStore.Build {
    @Override
    public TileStore.Outcome write(CatalogueState at, OutputStream out) throws IOException {
      nanos.addAndGet(SECOND);
      out.write(new byte[100]);
      if (outcome == null) {
        throw new IOException("No space left on device");
      }
      return outcome;
    }
  }

  private Fake keys(String period, int day) {
    return new Fake(period + ".keys", new Day(day).range(), TileStore.Outcome.WRITTEN, nanos);
  }

  private static void build(TileCache cache, TileStore.Build... files) throws InterruptedException {
    cache.request(List.of(files));
    while (cache.pending() > 0) {
      Thread.sleep(1);
    }
  }

  private String[] files() {
    return folder.toFile().list();
  }

  @Test
  void filesSurviveARestartAndPartialOnesDoNot() throws Exception {
    try (TileCache cache = open(1_000)) {
      build(cache, keys(A, 0));
    }
    Files.writeString(folder.resolve("building.tmp"), "half");
    try (TileCache cache = open(1_000)) {
      build(cache, keys(A, 0));

      assertThat(cache.built()).isZero();
      assertThat(cache.read(A + ".keys", 90, 10)).hasSize(10);
      assertThat(files()).containsExactly(A + ".keys");
    }
  }

  @Test
  void aChangedPeriodIsRebuiltAfterACoolDownAndItsOldFilesAreRemoved() throws Exception {
    try (TileCache cache = open(1_000)) {
      build(cache, keys(A, 0));
      periods = Set.of(B);
      build(cache, keys(B, 0));
      cache.sweep(state -> periods);
      assertThat(files()).containsExactly(A + ".keys");

      nanos.addAndGet(20 * SECOND);
      build(cache, keys(B, 0));
      cache.sweep(state -> periods);
      assertThat(files()).containsExactly(B + ".keys");
    }
  }

  @Test
  void theBudgetEvictsTheLeastRecentlyUsedAndAFullNodeKeepsNone() throws Exception {
    try (TileCache cache = open(200)) {
      build(cache, keys(A, 0), keys(B, 1), keys(C, 2));
      assertThat(files()).containsExactlyInAnyOrder(A + ".keys", B + ".keys");

      nanos.addAndGet(SECOND);
      assertThat(cache.size(A + ".keys")).isEqualTo(100);
      free.set(300);
      cache.sweep(state -> periods);
      assertThat(files()).containsExactly(A + ".keys");

      free.set(0);
      cache.sweep(state -> periods);
      assertThat(files()).isEmpty();
    }
  }

  @Test
  void aFailedBuildLeavesNothingAndIsNotRetriedAtOnce() throws Exception {
    for (TileStore.Outcome outcome : Arrays.asList(null, TileStore.Outcome.TOO_LARGE)) {
      try (TileCache cache = open(1_000)) {
        nanos.set(0);
        var failing = new Fake(A + "." + B, new Day(0).range(), outcome, nanos);
        build(cache, failing, keys(A, 0));
        nanos.addAndGet(60 * SECOND);
        build(cache, failing, keys(A, 0));

        assertThat(nanos).hasValue(61 * SECOND);
        assertThat(files()).isEmpty();
        assertThat(pins.held()).isZero();
      }
    }
  }
}
