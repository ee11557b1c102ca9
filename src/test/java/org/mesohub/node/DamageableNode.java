package org.mesohub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.NodeFixture.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cli.Cli;
import org.mesohub.cli.Console;
import org.mesohub.node.host.SystemClock;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Scope;
import org.mesohub.proto.v1.Selection;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.ChunkStore.Blob;

/** A node whose chunks a test can remove and corrupt, and its command line. */
public final class DamageableNode implements AutoCloseable {
  /** 2018-03-16T00:00Z. */
  static final long DAY_ONE = 1_521_158_400_000_000L;

  static final long DAY = 86_400_000_000L;

  /** What a command did. */
  public record Run(int exit, String out, String err) {
    public Run expect(int code) {
      assertThat(exit).as("%s%n%s", out, err).isEqualTo(code);
      return this;
    }
  }

  public final NodeFixture node;
  private volatile ChunkStore store;

  public DamageableNode(NodeConfig config) {
    node =
        new NodeFixture(
            config,
            new NodeEnvironment(SystemClock::micros, own -> store = own, UnaryOperator.identity()));
  }

  /** Rows of ten stations, a second apart, with values that do not compress. */
  public static byte[] file(String network, String prefix, int day, int rows, long seed) {
    var random = new Random(seed);
    List<OracleWorld.Row> all = new ArrayList<>();
    for (int i = 0; i < rows; i++) {
      long time = DAY_ONE + day * DAY + i / 10 * 60_000_000L;
      all.add(
          new OracleWorld.Row(
              new OracleWorld.Key(network, prefix + i % 10, time),
              Map.of("TMPF", (10 + random.nextInt(80)) + "." + (10_001 + random.nextInt(89_999)))));
    }
    return OracleWorld.file(List.of("TMPF"), all);
  }

  public Set<ChunkId> ids() {
    return new HashSet<>(await(store.list(null, 4_096)));
  }

  /** The chunks that an action adds to the store. */
  public Set<ChunkId> addedBy(Runnable action) {
    Set<ChunkId> before = ids();
    action.run();
    Set<ChunkId> added = ids();
    added.removeAll(before);
    return added;
  }

  /** Puts a file and compacts, so that its rows are in the store and not in the catalogue. */
  public Set<ChunkId> putStored(byte[] file) {
    return addedBy(() -> {
      node.put(file);
      node.compact();
    });
  }

  public ChunkId largest(Set<ChunkId> ids) {
    return Collections.max(ids, bySize());
  }

  public ChunkId smallest(Set<ChunkId> ids) {
    return Collections.min(ids, bySize());
  }

  private Comparator<ChunkId> bySize() {
    return Comparator.comparingInt(id -> await(store.get(id)).length);
  }

  public void remove(ChunkId id) {
    await(store.delete(List.of(id)));
  }

  public void corrupt(ChunkId id) {
    byte[] bytes = await(store.get(id)).clone();
    bytes[bytes.length / 2] ^= 1;
    await(store.replace(new Blob(id, bytes)));
  }

  public List<String> rows(int day) {
    return node.rows(
        QueryRequest.newBuilder()
            .setScope(Scope.SCOPE_LOCAL)
            .setSelection(
                Selection.newBuilder()
                    .setFromUs(DAY_ONE + day * DAY)
                    .setToUs(DAY_ONE + (day + 1) * DAY))
            .build());
  }

  public Run cli(Object... args) {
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
            Map.of("MESOHUB_NODE", "127.0.0.1:" + node.port()));
    int exit = Cli.run(Arrays.stream(args).map(Object::toString).toArray(String[]::new), console);
    return new Run(
        exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  @Override
  public void close() {
    node.close();
  }
}
