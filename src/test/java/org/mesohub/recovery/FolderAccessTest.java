package org.mesohub.recovery;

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
}
