package org.mesohub.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.RecoveryRig.Ran;
import org.mesohub.node.backup.folder.BackupCheck;
import org.mesohub.node.backup.folder.BackupFolder;
import org.mesohub.node.backup.folder.Generations;
import org.mesohub.storage.segment.ChunkId;

/** Generations through the commands, with real nodes. */
class GenerationsIT {
  @TempDir Path folder;
  private NodeFixture node;

  @BeforeEach
  void start() {
    node = new NodeFixture(folder.resolve("node"));
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void an_older_generation_restores_its_own_rows_after_pruning() {
    putAndBackUp("A", "--keep=2");
    putAndBackUp("B", "--keep=2");
    List<String> second = RecoveryRig.all(node);
    assertThat(putAndBackUp("C", "--keep=2"))
        .contains("generation 3 written", "generation 1 removed")
        .containsPattern("[1-9]\\d* files of older backups removed");
    assertThat(putAndBackUp("D", "--prune")).contains("older ones stay");
    assertThat(listed()).containsExactly("2", "3", "4");
    assertThat(run("restore", "--check").succeeded().out().lines()).hasSize(3);

    replaceNode();
    assertFails(run("backup", "--keep=1"), 2, "--replace");
    assertFails(run("restore", "--generation=1"), 2, "has no generation 1");
    run("restore", "--generation=2").succeeded();
    assertThat(RecoveryRig.all(node)).hasSize(200).isEqualTo(second);
    run("backup", "--replace").succeeded();
    assertThat(listed()).containsExactly("2", "3", "4", "5");
  }

  @Test
  void damage_is_reported_by_generation_and_spares_the_others() throws Exception {
    putAndBackUp("A", "--keep=9");
    putAndBackUp("B", "--keep=9");
    Generations generations = Generations.read(backup());
    Set<ChunkId> own = new HashSet<>(BackupCheck.listed(generations.numbered(1)).keySet());
    own.removeAll(BackupCheck.listed(generations.numbered(2)).keySet());
    Path chunk = Files.writeString(BackupFolder.chunk(backup(), own.iterator().next()), "damaged");

    Ran check = run("restore", "--check");
    assertFails(check, 2, chunk + " is damaged");
    assertThat(check.out()).startsWith("generation 2 of " + backup() + " is intact");
    assertFails(run("backup", "--verify"), 1, "generation 1 is damaged");

    Files.delete(backup().resolve("BACKUP"));
    replaceNode();
    assertFails(run("backup", "--keep=1"), 2, "--replace");
    assertFails(run("restore", "--list"), 2, "generation 3 is damaged");
    assertFails(run("restore"), 2, "--generation restores another");
    assertFails(run("restore", "--generation=1"), 2, "nothing was sent");
    run("restore", "--generation=2").succeeded();
    assertThat(RecoveryRig.all(node)).hasSize(200);
  }

  @Test
  void a_folder_of_the_first_release_becomes_generation_1() throws IOException {
    unpack("/org/mesohub/node/migration/formats/f50ea64.zip");
    assertThat(listed()).containsExactly("1");
    run("backup", "--keep=2", "--replace").succeeded();
    assertFirstGenerationRestores();
  }

  @Test
  void stored_generations_stay_readable() throws IOException {
    unpack("generations.zip");
    assertFirstGenerationRestores();
  }

  @Test
  void contradictory_options_are_refused_before_anything_is_written() {
    assertFails(run("backup", "--keep=0"), 2, "at least 1");
    assertFails(run("backup", "--list", "--keep=1"), 2, "--list takes no backup");
    assertFails(run("backup", "--format=csv"), 2, "requires --list");
    assertFails(run("backup", "--list"), 2, "holds no complete backup");
    assertFails(run("restore", "--list", "--check"), 2, "cannot be combined");
    assertFails(
        RecoveryRig.run(node, "backup", "--keep=2", "--to=127.0.0.1:" + node.port()),
        2,
        "require a folder");
    assertThat(backup()).doesNotExist();
  }

  private void assertFirstGenerationRestores() throws IOException {
    assertThat(listed()).containsExactly("1", "2");
    run("restore", "--check").succeeded();
    run("restore", "--generation=1").succeeded();
    assertThat(RecoveryRig.run(node, "get", "-f", "csv").succeeded().out())
        .isEqualTo(Files.readString(folder.resolve("expected/get.csv")));
  }

  private void unpack(String resource) throws IOException {
    try (var zip = new ZipInputStream(getClass().getResourceAsStream(resource))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectories(folder.resolve(entry.getName()));
        } else {
          Files.copy(zip, folder.resolve(entry.getName()));
        }
      }
    }
  }

  private void replaceNode() {
    node.close();
    node = new NodeFixture(folder.resolve("empty"));
  }

  private String putAndBackUp(String station, String option) {
    node.put(RecoveryRig.file(station, 0, 100));
    node.compact();
    return run("backup", option).succeeded().out();
  }

  private List<String> listed() {
    String csv = run("backup", "--list").succeeded().out();
    assertThat(csv).startsWith("generation,taken,cluster,commit,chunks,bytes,complete");
    return csv.lines().skip(1).map(line -> line.substring(0, line.indexOf(','))).toList();
  }

  private static void assertFails(Ran ran, int code, String message) {
    assertThat(ran.code()).as(ran.text()).isEqualTo(code);
    assertThat(ran.err()).contains(message);
  }

  private Path backup() {
    return folder.resolve("backup");
  }

  private Ran run(String command, String... options) {
    return RecoveryRig.run(
        node,
        Stream.concat(Stream.of(command, backup().toString()), Stream.of(options))
            .toArray(String[]::new));
  }
}
