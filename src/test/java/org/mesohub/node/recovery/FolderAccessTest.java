package org.mesohub.node.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderAccessTest {
  private static final int SERVICE = 54_321;

  @TempDir Path data;

  private Path create(String name) throws IOException {
    Path file = data.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.createFile(file);
  }

  @Test
  void a_denied_file_of_the_node_is_named_as_a_permission_problem() throws IOException {
    Path segment = create("raft/group/log");
    Path identity = create("node.properties");
    Path unrelated = create("lost+found/file");

    assertThat(
            FolderAccess.problem(data, path -> true, path -> !path.equals(segment)).orElseThrow())
        .startsWith("permission denied")
        .contains(segment.toString(), "-R")
        .doesNotContain("recover");
    assertThat(FolderAccess.problem(data, path -> !path.equals(identity), path -> true))
        .isPresent();
    assertThat(FolderAccess.problem(data, path -> true, path -> !path.equals(identity))).isEmpty();
    assertThat(FolderAccess.problem(data, path -> !path.equals(unrelated), path -> true)).isEmpty();
    assertThat(FolderAccess.problem(data.resolve("new"))).isEmpty();
  }

  @Test
  void root_gives_its_new_files_to_the_owner_and_reports_older_ones() throws IOException {
    assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
    Path older = create("mongo/older");
    Files.setAttribute(data, "unix:uid", SERVICE);
    Path created;

    try (var guard = OwnerGuard.of(data)) {
      assertThat(guard.problem("mongo").orElseThrow()).contains("chown -R " + SERVICE);
      assertThat(guard.problem("raft")).isEmpty();
      created = create("raft/group/log");
    }

    assertThat(Files.getAttribute(created, "unix:uid")).isEqualTo(SERVICE);
    assertThat(Files.getAttribute(data.resolve("raft"), "unix:uid")).isEqualTo(SERVICE);
    assertThat(Files.getAttribute(older, "unix:uid")).isEqualTo(0);
  }

  @Test
  void links_that_appear_meanwhile_give_no_file_away(@TempDir Path other) throws IOException {
    assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
    Path linked = Files.createFile(other.resolve("linked"));
    Path below = Files.createFile(other.resolve("below"));
    Files.setAttribute(other, "unix:uid", SERVICE + 1);
    Files.setAttribute(data, "unix:uid", SERVICE);

    try (var unused = OwnerGuard.of(data, FolderAccess.entries());
        var unusedOfNew = OwnerGuard.of(data.resolve("new"))) {
      Files.createSymbolicLink(data.resolve("raft"), other);
      Files.createSymbolicLink(data.resolve("new"), other);
      Files.createLink(data.resolve("hard"), linked);
    }

    assertThat(Files.getAttribute(linked, "unix:uid")).isEqualTo(0);
    assertThat(Files.getAttribute(below, "unix:uid")).isEqualTo(0);
  }

  @Test
  void a_linked_log_folder_and_a_new_folder_get_the_owner(@TempDir Path disk) throws IOException {
    assumeTrue("root".equals(System.getProperty("user.name")), "needs root");
    Files.setAttribute(disk, "unix:uid", SERVICE);
    Files.setAttribute(data, "unix:uid", SERVICE);
    Files.createSymbolicLink(data.resolve("raft"), disk);

    try (var unused = OwnerGuard.of(data, FolderAccess.entries())) {
      create("raft/group/log");
    }
    try (var unused = OwnerGuard.of(data.resolve("new"))) {
      create("new/key.pem");
    }

    for (String name : new String[] {"raft/group/log", "new", "new/key.pem"}) {
      assertThat(Files.getAttribute(data.resolve(name), "unix:uid")).as(name).isEqualTo(SERVICE);
    }
  }
}
