package org.mesohub.query.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.TileStore;

class TileCacheTest {
  private static final long SECOND = 1_000_000_000L;
  private static final CatalogueState STATE = CatalogueState.empty("here");

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicLong free = new AtomicLong(-1);
  private final Pins pins = new Pins();
  private final List<TileStore.Job> jobs = new ArrayList<>();
  private final StringBuilder log = new StringBuilder();
  private TileCache cache;
  @TempDir Path folder;

  private void open(long bytesMax) {
    cache = new TileCache(folder, bytesMax, free::get, () -> pins.pin(() -> STATE), nanos::get);
    cache.maintainWith(
        new TileStore.Maintainer() {
          @Override
          public void observe(CatalogueState at) {}

          @Override
          public List<TileStore.Job> jobs(CatalogueState at) {
            return List.copyOf(jobs);
          }
        });
  }

  @AfterEach
  void close() {
    cache.close();
  }

  private static String name(char period) {
    return String.valueOf(period).repeat(32);
  }

  private static String keys(char period) {
    return name(period) + ".keys";
  }

  /** Takes a second and writes 100 bytes. Logged in lower case if it builds all columns. */
  private final class Fake implements TileStore.Job {
    private final char period;
    boolean requested;
    boolean stale;
    boolean fails;
    String recipe = "";

    Fake(char period) {
      this.period = period;
      jobs.add(this);
    }

    @Override
    public TimeRange period() {
      return new Day(period).range();
    }

    @Override
    public Object key() {
      return period + recipe;
    }

    @Override
    public boolean isRequested() {
      return requested;
    }

    @Override
    public boolean isStale() {
      return stale;
    }

    @Override
    public boolean isPatch() {
      return stale;
    }

    @Override
    public void run(boolean all, Executor helper, Runnable checkpoint) throws IOException {
      nanos.addAndGet(SECOND);
      log.append(all ? period : Character.toUpperCase(period));
      cache.write(
          keys(period),
          out -> {
            out.write(new byte[100]);
            if (fails) {
              throw new IOException("No space left on device");
            }
          });
      jobs.remove(this);
    }

    @Override
    public void abandon() {
      log.append('-');
      stale = false;
    }
  }

  private void turns(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      cache.preparation().observe(STATE);
      cache.preparation().advance(STATE, () -> {});
    }
  }

  private void sweep() {
    cache.sweep(state -> Set.of(name('a'), name('b'), name('c')));
  }

  private String[] files() {
    return folder.toFile().list();
  }

  @Test
  void filesSurviveARestartAndPartialOnesDoNot() throws IOException {
    open(1_000);
    new Fake('a');
    turns(1);
    cache.close();
    Files.writeString(folder.resolve("building.tmp"), "half");

    open(1_000);
    turns(1);

    assertThat(cache.read(keys('a'), 90, 10)).hasSize(10);
    assertThat(files()).containsExactly(keys('a'));
  }

  @Test
  void stalePeriodsComeFirstAndRequestedOnesNext() throws IOException {
    open(1_000);
    new Fake('a');
    new Fake('b').requested = true;
    new Fake('c').stale = true;
    assertThat(cache.pending()).isEqualTo(3);

    turns(3);

    assertThat(log).hasToString("cba");
    assertThat(cache.pending()).isZero();
    assertThat(pins.held()).isZero();
  }

  @Test
  void obsoleteFilesAreRemovedOnceTheyAreUnused() throws IOException {
    open(1_000);
    new Fake('d');
    turns(1);
    sweep();
    assertThat(files()).containsExactly(keys('d'));

    nanos.addAndGet(10 * SECOND);
    sweep();
    assertThat(files()).isEmpty();
  }

  @Test
  void theLastQuarterOfTheBudgetIsForRequestedFiles() throws IOException {
    open(250);
    new Fake('a');
    new Fake('b');
    var last = new Fake('c');
    turns(3);
    assertThat(log).hasToString("ab");
    assertThat(cache.pending()).isZero();

    last.requested = true;
    turns(1);
    assertThat(log).hasToString("abC");
  }

  @Test
  void theBudgetEvictsTheLeastRecentlyUsedAndAFullNodeKeepsNone() throws IOException {
    open(1_000);
    new Fake('a');
    new Fake('b');
    turns(2);
    nanos.addAndGet(SECOND);
    assertThat(cache.size(keys('a'))).isEqualTo(100);
    free.set(300);
    sweep();
    assertThat(files()).containsExactly(keys('a'));

    free.set(0);
    sweep();
    assertThat(files()).isEmpty();

    free.set(-1);
    new Fake('a');
    assertThat(cache.pending()).as("evicted files are not rebuilt at once").isZero();
    nanos.addAndGet(600 * SECOND);
    assertThat(cache.pending()).isOne();
  }

  @Test
  void periodsThatEvictEachOtherAreRebuiltEverLater() throws IOException {
    open(150);
    for (int minute = 0; minute < 24 * 60; minute++) {
      jobs.clear();
      "ab"
          .chars()
          .filter(one -> cache.size(keys((char) one)) < 0)
          .forEach(one -> new Fake((char) one));
      turns(1);
      sweep();
      nanos.addAndGet(60 * SECOND);
    }
    assertThat(log.length()).isBetween(5, 10);
  }

  @Test
  void aBuildStopsBeforeItFillsTheDisk() throws IOException {
    open(1_000);
    free.set(200);
    cache.write(keys('a'), out -> out.write(new byte[100]));
    free.set(100);

    assertThatIOException()
        .isThrownBy(() -> cache.write(name('a') + "." + name('b'), out -> out.write(1)))
        .withMessageContaining("cache.tiles");
    assertThat(files()).containsExactly(keys('a'));
  }

  @Test
  void aFailedBuildLeavesNothingAndIsRetriedEverLater() throws IOException {
    open(1_000);
    new Fake('a').fails = true;
    new Fake('b');
    turns(3);
    assertThat(files()).containsExactly(keys('b'));
    assertThat(cache.pending()).isZero();

    for (int i = 0; i < 2; i++) {
      nanos.addAndGet(TileSchedule.RETRY_DELAY.toNanos());
      turns(1);
    }
    assertThat(log).hasToString("aba");
  }

  @Test
  void filesThatCannotBeRefreshedAreAbandoned() throws IOException {
    open(1_000);
    free.set(0);
    new Fake('a').stale = true;
    turns(1);
    assertThat(log).isEmpty();

    nanos.addAndGet(TileSchedule.STALE_MAX.toNanos());
    turns(1);
    assertThat(log).hasToString("-");
  }

  @Test
  void staleFilesAreAbandonedWhileOthersOfTheirPeriodAreRefreshed() throws IOException {
    open(1_000);
    new Fake('a').stale = true;
    var waiting = new Fake('a');
    waiting.recipe = "other";
    waiting.stale = true;
    turns(1);

    nanos.addAndGet(TileSchedule.STALE_MAX.toNanos());
    cache.preparation().observe(STATE);

    assertThat(log).hasToString("a-");
  }

  @Test
  void endlessPatchesTakeAFifthOfTheTime() throws IOException {
    open(1_000);
    while (nanos.get() < 1_000 * SECOND) {
      jobs.clear();
      new Fake('a').stale = true;
      turns(1);
      nanos.addAndGet(SECOND / 10);
    }
    assertThat(log.length()).isBetween(200, 210);
  }
}
