package org.mesohub.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.ref.WeakReference;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.AnswerStream;
import org.mesohub.proto.v1.FollowRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

class LeakCheckIT {
  private static final Duration BRIEFLY = Duration.ofMillis(30);
  private static final byte[] ROW =
      "station,time,air_temperature[Cel]\nA,2024-01-01T00:00Z,1\n".getBytes(StandardCharsets.UTF_8);

  @TempDir Path data;

  private static AnswerStream openQuery(NodeFixture node) {
    return NodeFixture.await(node.node().api().query(Query.of(Selection.ALL)));
  }

  @Test
  void anUnclosedQueryIsFoundInTheProcessAndInItsMetrics() {
    try (var node = new NodeFixture(data)) {
      AnswerStream query = openQuery(node);
      long pid = ProcessHandle.current().pid();

      assertThatThrownBy(() -> node.assertReleased(BRIEFLY))
          .hasMessageContainingAll("still holds", "pinned_snapshots", "\"queries\"");
      assertThatThrownBy(() -> LeakCheck.assertReleased(pid, node.port(), data, BRIEFLY))
          .hasMessageContainingAll("still holds", "pinned_snapshots", "\"queries\"");
      assertThat(node.page("/metrics"))
          .containsPattern("\nmesohub_oldest_pinned_snapshot_age_seconds [0.]*[1-9]");
      query.close();

      node.put(ROW);
      var follow = node.talk(ObservationServiceGrpcClient.Follow);
      follow.send(FollowRequest.getDefaultInstance());
      follow.end();
      follow.next();
      assertThatThrownBy(() -> node.assertReleased(BRIEFLY)).hasMessageContaining("\"follow\"");
      follow.cancel();
    }
  }

  @Test
  void aClosedNodeCanBeCollected() throws Exception {
    WeakReference<Node> closed = usedAndClosed();

    NodeFixture.eventually(
        "the collection of the node",
        () -> {
          System.gc();
          return assertThat(closed.refersTo(null)).isTrue();
        });
  }

  private WeakReference<Node> usedAndClosed() {
    try (var node = new NodeFixture(data)) {
      node.put(ROW);
      node.page("/v2/stations/latest?stid=A");
      return new WeakReference<>(node.node());
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void temporaryFilesAreFoundEvenIfUnlinked() throws Exception {
    try (var node = new NodeFixture(data);
        var unlinked =
            FileChannel.open(data.resolve("spill/input-1.spill"), CREATE, WRITE, DELETE_ON_CLOSE)) {
      Path linked = Files.createFile(data.resolve("spill/run-1.spill"));

      assertThatThrownBy(() -> node.assertReleased(BRIEFLY))
          .hasMessageContainingAll("input-1.spill", "run-1.spill");
      Files.delete(linked);
    }
  }

  @Test
  void testsThatStartANodeWithoutAFixtureCallTheCheck() throws Exception {
    Pattern start = Pattern.compile("\\bNode\\.start\\(|serve(\",\\s+\"| )--config");
    List<String> unchecked = new ArrayList<>();
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = Files.readString(file);
        if (start.matcher(text).find() && !text.contains("LeakCheck.")) {
          unchecked.add(file.getFileName().toString().replace(".java", ""));
        }
      }
    }

    assertThat(unchecked)
        .as(
            "without LeakCheck; only nodes that crash, fail to start, are stubs or of a release are exempt")
        .containsOnly(
            "DeploymentIT",
            "DiskFailureIT",
            "ExhaustingNode",
            "HaltingNode",
            "PutIT",
            "RecoveryRig",
            "Site",
            "StartFailuresIT");
  }

  @Test
  @Tag("long")
  void closingAFixtureFailsOnALeakAndStillStopsTheNode() {
    var node = new NodeFixture(data);
    openQuery(node);

    assertThatThrownBy(node::close).hasMessageContainingAll("still holds", "pinned_snapshots");
    new NodeFixture(data).close();
  }
}
