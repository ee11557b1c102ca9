package org.mesohub.node.durability;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mesohub.ChildJvm;
import org.mesohub.FreePorts;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.AddressTranslator;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.NodeProcess;
import org.mesohub.node.ObjectClient;
import org.mesohub.node.host.SystemClock;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.ScrubRequest;

/**
 * kill -9 of clients and of leaders at given points of an upload, and clients that send the same
 * upload at once: in the end there is one object, whole, and nothing beside it.
 */
@Tag("long")
class UploadKillIT {
  private static final int MIB = 1 << 20;
  private static final long DAY = 86_400_000_000L;

  /** More than what is noted of an upload at once. */
  private static final int SIZE = 20 * MIB + 7;

  @TempDir Path folder;
  private final AtomicLong clockStep = new AtomicLong();
  private final List<AutoCloseable> open = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  private NodeFixture node() {
    var node =
        new NodeFixture(
            NodeFixture.config(folder.resolve("node")),
            () -> SystemClock.micros() + clockStep.get());
    open.add(node);
    return node;
  }

  private static byte[] noise(long seed) {
    var bytes = new byte[SIZE];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  /** Chunks in the store once garbage has been collected. */
  private static long chunks(NodeFixture node) {
    node.compact();
    return NodeFixture.await(
            node.call(
                ObservationServiceGrpcClient.Scrub, List.of(ScrubRequest.getDefaultInstance())))
        .get(0)
        .getChunksStored();
  }

  /** What a command says; fails unless it ends well. */
  private static String run(String nodes, String... args) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var console =
        new Console(
            new ByteArrayInputStream(new byte[0]),
            out,
            new PrintStream(err, true),
            false,
            false,
            false,
            Map.of("MESOHUB_NODE", nodes));
    assertThat(Cli.run(args, console)).as(String.join(" ", args) + ": " + err).isZero();
    return out.toString();
  }

  private Process client(int port, Path file) throws IOException {
    return ChildJvm.withClassPath(
            "-Xmx256m",
            "org.mesohub.Mesohub",
            "put",
            "--object",
            "--node",
            "127.0.0.1:" + port,
            file.toString())
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("client.log").toFile())
        .start();
  }

  @Test
  @Tag("thorough")
  void a_client_that_was_killed_anywhere_goes_on_by_the_same_command() throws Exception {
    NodeFixture node = node();
    var objects = new ObjectClient(node);
    long before = chunks(node);
    Map<String, byte[]> stored = new LinkedHashMap<>();
    for (int percent : new int[] {0, 1, 50, 99, 100}) {
      String id = "at" + percent;
      byte[] bytes = noise(percent);
      Path file = Files.write(folder.resolve(id), bytes);
      long again;
      try (var way = new AddressTranslator(node.port())) {
        var killed = new AtomicReference<Process>();
        var gone = new CompletableFuture<Void>();
        // A little more than the header where nothing of the file is to come; all of it at the end.
        way.after(
            percent == 100 ? Long.MAX_VALUE : Math.max(600, (long) SIZE * percent / 100),
            () -> {
              killed.get().destroyForcibly();
              gone.complete(null);
            });
        killed.set(client(way.port(), file));
        if (percent == 100) {
          // As soon as the object is there, whether its client has heard of that or not.
          NodeFixture.eventually("the object", () -> objects.get(id, 0, 1));
          killed.get().destroyForcibly();
        } else {
          NodeFixture.await(io.vertx.core.Future.fromCompletionStage(gone));
        }
        assertThat(killed.get().waitFor()).as("%d %%", percent).isIn(0, 137);
      }
      chunks(node); // what the upload relies on is no garbage
      try (var way = new AddressTranslator(node.port())) {
        String said = run("127.0.0.1:" + way.port(), "put", "--object", file.toString());
        assertThat(said).contains(percent == 100 ? "unchanged" : "stored");
        again = way.sent();
      }
      if (percent >= 99) { // but for what was on its way
        assertThat(again).as("sent again after %d %%", percent).isLessThan(SIZE / 2);
      }
      stored.put(id, bytes);
    }
    long expected = chunks(node);
    assertThat(expected)
        .isEqualTo(before + 5 * 22L); // 21 blocks each, and the page that names them
    stored.forEach((id, bytes) -> assertThat(objects.get(id, 0, 0)).as(id).isEqualTo(bytes));
    clockStep.addAndGet(2 * DAY);
    stored.keySet().forEach(objects::delete);
    assertThat(chunks(node)).isEqualTo(before);
  }

  /** Puts until there is an answer that stays: the object, or why there is none of these bytes. */
  private static String settle(ObjectClient objects, String id, byte[] bytes) {
    try {
      return NodeFixture.eventually(
          id,
          () -> {
            try {
              return objects.put(id, "same", bytes).getUnchanged() ? "unchanged" : "stored";
            } catch (NodeFixture.Refused e) {
              if (e.getMessage().contains("exists with different content")) {
                return "refused";
              }
              throw e;
            }
          });
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void two_that_send_the_same_upload_at_once_make_one_object() throws Exception {
    NodeFixture node = node();
    var objects = new ObjectClient(node);
    long before = chunks(node);
    for (int round = 0; round < 4; round++) {
      boolean equal = round % 2 == 0;
      String id = "o" + round;
      byte[] one = noise(100 + round);
      byte[] other = equal ? one : noise(200 + round);
      if (round >= 2) {
        objects.putPart(id, "same", one, SIZE, 16L * MIB); // and somebody was there before them
      }
      CompletableFuture<String> first =
          CompletableFuture.supplyAsync(
              () -> settle(objects, id, one), work -> new Thread(work).start());
      String second = settle(objects, id, other);
      assertThat(List.of(first.join(), second))
          .as("round %d", round)
          .containsExactlyInAnyOrder("stored", equal ? "unchanged" : "refused");
      assertThat(objects.get(id, 0, 0))
          .as("round %d", round)
          .isEqualTo(second.equals("refused") ? one : other);
    }
    clockStep.addAndGet(2 * DAY);
    assertThat(chunks(node)).isEqualTo(before + 4 * 22L);
    for (int round = 0; round < 4; round++) {
      objects.delete("o" + round);
    }
    assertThat(chunks(node)).isEqualTo(before);
  }

  @Test
  @Tag("slow")
  void a_leader_that_is_killed_amid_an_upload_costs_nothing() throws Exception {
    List<Integer> ports = FreePorts.some(12);
    var members =
        new StringBuilder("tls: {plaintext: true}\ncluster:\n  id: uploads\n  members:\n");
    for (int n = 0; n < 3; n++) {
      members.append(
          "    - {id: node%d, number: %d, host: 127.0.0.1, discoveryPort: %d, busPort: %d, internalPort: %d, public: \"127.0.0.1:%d\"}%n"
              .formatted(
                  n + 1,
                  n + 1,
                  ports.get(4 * n),
                  ports.get(4 * n + 1),
                  ports.get(4 * n + 2),
                  ports.get(4 * n + 3)));
    }
    // At once: the first time they wait for each other.
    List<CompletableFuture<NodeProcess>> starting = new ArrayList<>();
    for (int n = 0; n < 3; n++) {
      int number = n;
      starting.add(
          CompletableFuture.supplyAsync(
              () -> start(number, ports, members.toString()), work -> new Thread(work).start()));
    }
    List<NodeProcess> processes = new ArrayList<>();
    starting.forEach(one -> processes.add(one.join()));
    List<NodeFixture> nodes = new ArrayList<>();
    for (int n = 0; n < 3; n++) {
      nodes.add(new NodeFixture(ports.get(4 * n + 3)));
      open.add(nodes.get(n));
    }
    // The first object of all has to wait until every member says that it knows objects.
    NodeFixture.eventually(
        "the first object", () -> new ObjectClient(nodes.get(0)).put("first", "", new byte[1]));
    long before = NodeFixture.eventually("a count", () -> chunks(nodes.get(0)));
    for (int round = 0; round < 3; round++) {
      int leader =
          NodeFixture.eventually(
              "a leader",
              () -> {
                String id = nodes.get(0).status().getLeader();
                assertThat(id).isNotEmpty();
                return Integer.parseInt(id.substring("node".length())) - 1;
              });
      int follower = (leader + 1) % 3;
      byte[] bytes = noise(300 + round);
      Path file = Files.write(folder.resolve("r" + round), bytes);
      try (var way = new AddressTranslator(ports.get(4 * follower + 3))) {
        way.when(SIZE * (1L + 4 * round) / 10, () -> kill(processes.get(leader)));
        String all =
            "127.0.0.1:" + way.port() + ",127.0.0.1:" + ports.get(4 * ((leader + 2) % 3) + 3);
        assertThat(run(all, "put", "--object", file.toString())).contains("stored");
      }
      assertThat(processes.get(leader).isAlive()).isFalse();
      processes.set(leader, start(leader, ports, members.toString()));
      for (NodeFixture node : nodes) {
        assertThat(
                NodeFixture.eventually(
                    "the object",
                    () -> new ObjectClient(node).get(file.getFileName().toString(), 0, 0)))
            .as("round %d", round)
            .isEqualTo(bytes);
      }
    }
    for (NodeFixture node : nodes) {
      NodeFixture.eventually(
          "no block that nothing names",
          () -> assertThat(chunks(node)).isEqualTo(before + 3 * 22L));
    }
  }

  private NodeProcess start(int n, List<Integer> ports, String members) {
    try {
      var process =
          new NodeProcess(
              folder.resolve("node" + (n + 1)),
              ports.get(4 * n + 3),
              "node: {id: node%d, number: %d}%n".formatted(n + 1, n + 1) + members);
      open.add(process);
      return process;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private static void kill(NodeProcess process) {
    try {
      process.kill();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
