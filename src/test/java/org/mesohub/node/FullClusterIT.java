package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mesohub.node.NodeFixture.eventually;

import io.vertx.grpc.common.GrpcStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.api.config.History;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.node.NodeFixture.Refused;
import org.mesohub.node.host.FolderSize;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/** Three nodes that may take little of their disks. */
class FullClusterIT {
  /** Of which a node keeps 16 MiB back. */
  private static final long CAPACITY = 32L << 20;

  private static final List<String> LABELS =
      List.of("TMPF", "RELH", "SKNT", "GUST", "DRCT", "ALTI", "DWPF", "PMSL");

  private static final int MINUTES = 1_440;
  private static final int STATIONS = 20;

  /** Rows of each half of a file. */
  private static final int HALF = MINUTES * STATIONS;

  /** What nobody needs is looked for once a minute, and then rewritten, collected and shrunk. */
  private static final long FREED_S = 900;

  @TempDir Path folder;
  private List<NodeFixture> nodes = List.of();
  private final Random random = new Random(48);

  /**
   * @param capacities what each node may take, bytes
   */
  private void start(long... capacities) throws IOException {
    List<Member> members = NodeFixture.three();
    nodes =
        NodeFixture.startAll(
            members,
            member ->
                new NodeFixture(
                    config(new Members(member.id(), members), capacities[member.number() - 1])));
  }

  @AfterEach
  void close() {
    NodeFixture.closeAll(nodes);
  }

  private NodeConfig config(Members members, long capacity) {
    NodeConfig usual = NodeFixture.config(folder.resolve(members.selfId()), members);
    return usual.toBuilder()
        .history(History.NONE)
        .capacityBytes(capacity)
        .compaction(new NodeConfig.Compaction(true, Duration.ofHours(1)))
        .build();
  }

  @Test
  @Tag("slow")
  void a_full_cluster_refuses_puts_and_reads_on_and_writes_again_once_enough_is_deleted()
      throws Exception {
    start(CAPACITY, CAPACITY, CAPACITY);
    int files = 0;
    while (isStored(files)) {
      files++;
    }
    long[] fullBytes = storedBytes();
    long rows = 2L * HALF * files;
    for (NodeFixture node : nodes) {
      assertThatThrownBy(() -> NodeFixture.await(node.putting(endless())))
          .as("told without waiting for the end of the input")
          .hasMessageContaining("of 3 members have free space, a chunk needs 2")
          .hasMessageContaining("reads still work: free space or add a node");
      assertThat(count(node)).isEqualTo(rows);
    }

    var gone = Selection.newBuilder();
    IntStream.range(0, STATIONS).forEach(n -> gone.addStations("GONE" + n));
    var deletion = DeleteRequest.newBuilder().setSelection(gone).build();
    assertThat(eventually("a deletion", () -> nodes.get(0).delete(deletion)).getDeleted())
        .isEqualTo(rows / 2);
    byte[] more = file(files);
    eventually("room", FREED_S, () -> nodes.get(1).put(more));
    for (NodeFixture node : nodes) {
      assertThat(count(node)).isEqualTo(rows / 2 + 2L * HALF);
    }
    eventually(
        "less on every disk",
        FREED_S,
        () -> {
          long[] bytes = storedBytes();
          for (int n = 0; n < bytes.length; n++) {
            assertThat(bytes[n]).isLessThan(fullBytes[n] * 3 / 4);
          }
          return true;
        });
  }

  @Test
  @Tag("long")
  void a_member_without_room_and_one_that_is_away_are_both_named() throws Exception {
    start(1L << 40, 0, 1L << 40);
    NodeFixture away = nodes.get(2);
    nodes = nodes.subList(0, 2);
    away.stop();
    byte[] file = file(0);
    eventually(
        "a refusal for want of room",
        () -> {
          assertThatThrownBy(() -> nodes.get(0).put(file))
              .hasMessageStartingWith(GrpcStatus.RESOURCE_EXHAUSTED + ": ")
              .hasMessageContaining("node2: the node uses")
              .hasMessageContaining("node3 does not respond");
          return true;
        });
  }

  /** Puts a file; false when there is no room. */
  private boolean isStored(int day) throws InterruptedException {
    byte[] file = file(day);
    return eventually(
        "an answer",
        () -> {
          try {
            nodes.get(day % nodes.size()).put(file, day + 1);
            return true;
          } catch (Refused e) {
            if (e.status != GrpcStatus.RESOURCE_EXHAUSTED) {
              throw e;
            }
            return false;
          }
        });
  }

  private static long count(NodeFixture node) throws InterruptedException {
    return eventually("an answer", () -> node.count(QueryRequest.newBuilder()));
  }

  private static Iterator<byte[]> endless() {
    byte[] lines = "# no row yet\n".repeat(1_000).getBytes(StandardCharsets.US_ASCII);
    return Stream.generate(() -> lines).iterator();
  }

  private long[] storedBytes() {
    return IntStream.rangeClosed(1, nodes.size())
        .mapToLong(n -> FolderSize.bytes(folder.resolve("node" + n).resolve("mongo")))
        .toArray();
  }

  /** A day of its own, half of it from stations that are kept. */
  private byte[] file(int day) {
    var text = new StringBuilder(" PARM = MNET;" + String.join(";", LABELS) + "\n\n\n");
    text.append("    STN    YYMMDD/HHMM     MNET");
    LABELS.forEach(label -> text.append("%9s".formatted(label)));
    text.append("     \n");
    for (String half : List.of("KEPT", "GONE")) {
      for (int row = 0; row < HALF; row++) {
        int minute = row % MINUTES;
        text.append(
            "%8s 201803%02d/%02d%02d      1.00"
                .formatted(half + row / MINUTES, day + 1, minute / 60, minute % 60));
        LABELS.forEach(label -> text.append("  ").append(1_000_000 + random.nextInt(9_000_000)));
        text.append('\n');
      }
    }
    return text.toString().getBytes(StandardCharsets.US_ASCII);
  }
}
