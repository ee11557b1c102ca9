package org.mesohub.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.node.NodeFixture;

class FolderPermissionsIT {
  @TempDir Path data;

  @Test
  void aNodeInAFolderThatOthersCanEnterMakesItsOwnSubfoldersPrivate() throws IOException {
    chmod(data, "rwxr-xr-x");
    Path foreign = chmod(Files.createDirectory(data.resolve("notes")), "rwxr-xr-x");

    new NodeFixture(data).close();

    assertThat(mode(data.resolve("mongo"))).isEqualTo("rwx------");
    assertThat(mode(data.resolve("raft"))).isEqualTo("rwx------");
    assertThat(mode(data)).isEqualTo("rwxr-xr-x");
    assertThat(mode(foreign)).isEqualTo("rwxr-xr-x");
  }

  @Test
  void accessForAGroupInAFolderClosedToOthersStays() throws IOException {
    chmod(data, "rwxr-x---");
    Path mongo = chmod(Files.createDirectory(data.resolve("mongo")), "rwxr-x---");

    FolderPermissions.restrict(data);

    assertThat(mode(mongo)).isEqualTo("rwxr-x---");
  }

  private static Path chmod(Path path, String mode) throws IOException {
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
  }

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
