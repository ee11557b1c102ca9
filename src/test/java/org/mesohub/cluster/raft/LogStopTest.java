package org.mesohub.cluster.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.ChildJvm;
import org.mesohub.cluster.raft.LogStop.Kind;

@Tag("long")
class LogStopTest {
  @Test
  void aDiskWithoutRoomMayHaveSomeLater() {
    var full = new CompletionException(new IOException("No space left on device"));
    assertThat(LogStop.of("why", full)).isEqualTo(new LogStop(Kind.NO_ROOM, "why"));
    assertThat(LogStop.of("why", new IOException("raft: Read-only file system")).kind())
        .isEqualTo(Kind.NO_ROOM);
  }

  /** As on a server that speaks German. */
  @Test
  void aDiskWithoutRoomIsKnownInOtherLanguages(@TempDir Path locales) throws Exception {
    String german = locales.resolve("de_DE.UTF-8").toString();
    assumeTrue(Files.exists(Path.of("/dev/full")), "no such device here");
    assumeTrue(run(new ProcessBuilder("localedef", "-i", "de_DE", "-f", "UTF-8", german)) != null);
    ProcessBuilder child = ChildJvm.withClassPath(LogStopTest.class.getName());
    child.environment().putAll(Map.of("LOCPATH", locales.toString(), "LC_ALL", "de_DE.UTF-8"));
    String said = run(child);
    assumeTrue(said != null && !said.contains("No space left"), "no translations here");
    assertThat(said).startsWith("NO_ROOM ");
  }

  /** What a program says; null when there is none. */
  private static String run(ProcessBuilder program) throws InterruptedException {
    try {
      Process process = program.redirectErrorStream(true).start();
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      process.waitFor();
      return said;
    } catch (IOException e) {
      return null;
    }
  }

  /** Tells what a log makes of a full disk, and the system's words. */
  public static void main(String[] args) {
    try (var full = Files.newOutputStream(Path.of("/dev/full"))) {
      full.write(1);
    } catch (IOException e) {
      System.out.println(LogStop.of("why", e).kind() + " " + e.getMessage());
    }
  }

  @Test
  void aDiskThatFailedIsSomebodysToLookAt() {
    assertThat(LogStop.of("why", new IOException("Input/output error")).kind())
        .isEqualTo(Kind.DISK_FAILED);
    assertThat(LogStop.of("why", new IOException(new AccessDeniedException("log"))).kind())
        .isEqualTo(Kind.OTHER);
    assertThat(LogStop.of("why", null).kind()).isEqualTo(Kind.OTHER);
  }
}
