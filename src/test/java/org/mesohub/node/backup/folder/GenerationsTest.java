package org.mesohub.node.backup.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.RecoveryRig;
import org.mesohub.storage.segment.ChunkId;

/** Generations in a folder, without a node. The chunks of each commit follow from its number. */
@Tag("long")
class GenerationsTest {
  private static final int ALL = Integer.MAX_VALUE;

  @TempDir Path root;
  private Path folder;

  private static final class Crash extends IOException {
    private static final long serialVersionUID = 1;
  }

  /** Fails after a number of steps, and can then undo changes whose directory was not synced. */
  private static final class FailingDisk extends DurableFiles {
    private final Map<Path, Optional<byte[]>> unsynced = new TreeMap<>();
    private int steps;

    FailingDisk(int steps) {
      this.steps = steps;
    }

    private void step() throws Crash {
      if (steps-- == 0) {
        throw new Crash();
      }
    }

    private void change(Path file) throws IOException {
      step();
      unsynced.putIfAbsent(
          file, Files.exists(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty());
    }

    @Override
    public void write(Path file, byte[] bytes) throws IOException {
      Path part = Files.write(file.resolveSibling(file.getFileName() + PART), new byte[1]);
      change(file);
      Files.delete(part);
      Files.deleteIfExists(file);
      Files.write(file, bytes);
    }

    @Override
    void delete(Path file) throws IOException {
      change(file);
      super.delete(file);
    }

    @Override
    void sync(Path directory) throws IOException {
      step();
      unsynced.keySet().removeIf(file -> directory.equals(file.getParent()));
    }

    void lose(Predicate<Path> which) throws IOException {
      for (var change : unsynced.entrySet()) {
        if (which.test(change.getKey())) {
          Files.deleteIfExists(change.getKey());
          if (change.getValue().isPresent()) {
            Files.write(change.getKey(), change.getValue().get());
          }
        }
      }
    }
  }

  @BeforeEach
  void chooseFolder() {
    folder = root.resolve("backup");
  }

  @Test
  void a_crash_or_power_loss_at_any_step_leaves_whole_generations() throws Exception {
    Predicate<Path> labels = file -> file.getFileName().toString().startsWith("BACKUP");
    for (Predicate<Path> lost : List.<Predicate<Path>>of(file -> false, labels, labels.negate())) {
      for (boolean legacy : List.of(false, true)) {
        int steps = 0;
        while (crashes(steps, legacy, lost)) {
          steps++;
        }
        assertThat(steps).isGreaterThan(15);
      }
    }
  }

  private boolean crashes(int steps, boolean legacy, Predicate<Path> lost) throws Exception {
    folder = Files.createTempDirectory(root, "step-" + steps + "-");
    if (legacy) {
      backUp(2, ALL);
      stripLabel();
    } else {
      backUp(1, 2);
      backUp(2, 2);
    }
    List<Long> before = commits();
    var disk = new FailingDisk(steps);
    try {
      backUp(3, 2, disk);
      return false;
    } catch (Crash e) {
      disk.lose(lost);
    }
    List<Long> left = commits();
    assertThat(left).as("step %d", steps).isIn(before, List.of(1L, 2L, 3L), List.of(2L, 3L));
    backUp(4, 2);
    assertHoldsOnly(List.of(left.get(left.size() - 1), 4L));
    return true;
  }

  @Test
  void random_backups_keep_exactly_the_newest_and_their_chunks() throws Exception {
    for (int seed = 0; seed < 5; seed++) {
      folder = root.resolve("seed-" + seed);
      var random = new Random(seed);
      List<Long> expected = new ArrayList<>();
      boolean generations = false;
      long commit = 1;
      for (int run = 1; run <= 25; run++) {
        commit += random.nextInt(3);
        int keep = random.nextInt(3) == 0 ? ALL : 1 + random.nextInt(6);
        generations |= keep != ALL;
        expected.add(commit);
        while (expected.size() > (generations ? keep : 1)) {
          expected.remove(0);
        }
        backUp(commit, keep);
        assertHoldsOnly(expected);
        assertThat(Generations.read(folder).numbered(run).isNewest()).isTrue();
      }
    }
  }

  @Test
  void nothing_of_a_kept_generation_is_pruned_while_its_label_or_list_is_damaged()
      throws Exception {
    backUp(1, 9);
    backUp(2, 9);
    Generations.Entry first = Generations.read(folder).numbered(1);
    for (Path file : List.of(first.file(), first.list())) {
      byte[] whole = Files.readAllBytes(file);
      Files.writeString(file, "");
      assertThatThrownBy(() -> backUp(3, 9))
          .hasMessageContainingAll("no chunks were removed", file.toString());
      Files.write(file, whole);
    }
    assertThat(commits()).containsExactly(1L, 2L, 3L, 3L);

    Files.writeString(first.file(), "");
    backUp(4, 2);
    assertHoldsOnly(List.of(3L, 4L));
  }

  @Test
  void a_damaged_catalogue_does_not_overwrite_the_copy_of_an_older_generation() throws Exception {
    backUp(1, 9);
    backUp(1, 9);
    Files.writeString(Generations.read(folder).numbered(2).catalogue(), "damaged");
    backUp(2, 9);
    assertHoldsOnly(List.of(1L, 1L, 2L));
  }

  @Test
  void nothing_is_removed_during_a_restore() throws Exception {
    backUp(1, 1);
    try (RemovalLock unused = RemovalLock.forReading(folder)) {
      Generations.Entry restoring = Generations.read(folder).numbered(1);
      backUp(2, 1);
      assertThat(new BackupCheck(folder, Set.of()).verify(restoring, bytes -> {}))
          .isEqualTo(chunks(1).keySet());
    }
    backUp(3, 1);
    assertHoldsOnly(List.of(3L));
  }

  @Test
  void a_label_of_an_earlier_release_follows_the_archived_generations() throws Exception {
    backUp(1, 9);
    backUp(2, 9);
    stripLabel();
    backUp(3, ALL);
    assertHoldsOnly(List.of(1L, 2L, 3L));
  }

  @Test
  void files_of_other_programs_stay() throws Exception {
    backUp(1, 1);
    Path index = Files.createFile(folder.resolve("chunks/.DS_Store"));
    Path note = Files.createFile(folder.resolve("generations/BACKUP-1.txt"));
    backUp(2, 1);
    assertThat(commits()).containsExactly(2L);
    assertThat(List.of(index, note)).allMatch(Files::exists);
  }

  /** Leaves the label as releases without generations write it. */
  private void stripLabel() throws Exception {
    Path file = folder.resolve("BACKUP");
    Files.writeString(file, BackupLabel.parse(Files.readString(file)).text());
  }

  /** One chunk in all commits, one that recurs, and one of its own. */
  private static Map<ChunkId, byte[]> chunks(long commit) {
    return Stream.of("shared", "recurring " + commit % 3, "own " + commit)
        .map(text -> text.getBytes(StandardCharsets.UTF_8))
        .collect(Collectors.toMap(ChunkId::of, bytes -> bytes));
  }

  private static List<String> leftOut(long commit) {
    return commit % 2 == 0 ? List.of("commit: 99", "", "  rows of " + commit) : List.of();
  }

  private void backUp(long commit, int keep) throws Exception {
    backUp(commit, keep, new FailingDisk(Integer.MAX_VALUE));
  }

  private void backUp(long commit, int keep, DurableFiles disk) throws Exception {
    try (BackupFolder files = BackupFolder.toWrite(folder, disk)) {
      if (keep != ALL) {
        files.enableGenerations();
      }
      byte[] catalogue = ("catalogue " + commit).getBytes(StandardCharsets.UTF_8);
      files.writeCatalogue(catalogue, false);
      Map<ChunkId, Long> sizes = new HashMap<>();
      for (var chunk : chunks(commit).entrySet()) {
        if (!Files.exists(BackupFolder.chunk(folder, chunk.getKey()))) {
          files.writeChunk(chunk.getKey(), chunk.getValue());
        }
        sizes.put(chunk.getKey(), (long) chunk.getValue().length);
      }
      var label =
          new BackupLabel(
              1,
              "west",
              commit,
              Instant.EPOCH,
              ChunkId.of(catalogue),
              catalogue.length,
              files.writeList(sizes),
              sizes.size(),
              0);
      files.finish(label, Instant.EPOCH, leftOut(commit));
      new BackupCleanup(folder, disk, line -> {}).run(keep, true);
    }
  }

  /** Verifies every generation, and returns their commits. */
  private List<Long> commits() throws Exception {
    List<Long> commits = new ArrayList<>();
    for (Generations.Entry entry : Generations.read(folder).all()) {
      long commit = entry.label().commit();
      assertThat(new BackupCheck(folder, Set.of()).verify(entry, bytes -> {}))
          .isEqualTo(chunks(commit).keySet());
      assertThat(entry.generation().leftOut()).as("%s", entry).isEqualTo(leftOut(commit));
      commits.add(commit);
    }
    return commits;
  }

  private void assertHoldsOnly(List<Long> commits) throws Exception {
    assertThat(commits()).as("%s", folder).isEqualTo(commits);
    Set<Path> needed = new HashSet<>();
    for (Generations.Entry entry : Generations.read(folder).all()) {
      needed.addAll(List.of(entry.file(), entry.catalogue(), entry.list()));
      for (ChunkId id : chunks(entry.label().commit()).keySet()) {
        needed.add(BackupFolder.chunk(folder, id));
      }
    }
    assertThat(RecoveryRig.files(folder).stream().map(folder::resolve))
        .filteredOn(file -> Stream.of(".lock", ".readers", "LEFT-OUT").noneMatch(file::endsWith))
        .containsExactlyInAnyOrderElementsOf(needed);
  }
}
