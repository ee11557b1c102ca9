package org.mesohub.node.durability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mesohub.node.RecoveryRig.LARGE;

import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.mongo.MongoClient;
import io.vertx.grpc.common.GrpcStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.node.LeakCheck;
import org.mesohub.node.Node;
import org.mesohub.node.NodeFixture;
import org.mesohub.node.NodeProcess;
import org.mesohub.node.OracleWorld.Row;
import org.mesohub.node.RecoveryRig;
import org.mesohub.node.RecoveryRig.Ran;
import org.mesohub.storage.store.Mongod;

/**
 * Damages one thing of a lone node, and checks that no row is lost silently: the node serves all of
 * them, or it refuses or reports the damage and recovery gives back what it has promised.
 */
final class DamageMatrix implements AutoCloseable {
  private static final Pattern PROMISE =
      Pattern.compile("(?:new log from|log is intact).*?: commit (\\d+) as of");
  private static final List<String> COLLECTIONS = List.of("chunks", "checkpoints", "meta");

  enum Ending {
    GRACEFUL,
    KILLED
  }

  enum Harm {
    REMOVED,
    TRUNCATED,
    ZEROED_TAIL,
    FLIPPED_BYTE,
    OLDER_COPY
  }

  enum Outcome {
    SERVED,
    RECOVERED,
    RECOVERED_WITH_NAMED_LOSS,
    REPAIRED_FROM_BACKUP
  }

  /**
   * @param target a file or folder of the data folder, "." for all of it, or "db:" and a collection
   */
  record Case(Ending ending, String target, Harm harm, long seed) {}

  private final Path folder;
  private final Mongod server;
  private final Vertx vertx = Vertx.vertx();

  /** The rows after each commit. */
  private final List<TreeSet<String>> expected = new ArrayList<>(List.of(new TreeSet<>()));

  private final AtomicInteger cases = new AtomicInteger();

  /**
   * Runs a node three times, and keeps its data as it was on the way and after either ending.
   *
   * @param server null: the embedded engine
   */
  DamageMatrix(Path folder, Mongod server) throws Exception {
    this.folder = folder;
    this.server = server;
    Path data = folder.resolve("live");
    Path config = RecoveryRig.configure(data, settings("live"));
    try (var node = RecoveryRig.start(config)) {
      put(node, "A", 0, LARGE);
      put(node, "B", 1, 3);
    }
    keep("live", "oldest");
    try (var node = RecoveryRig.start(config)) {
      put(node, "C", 0, LARGE);
      node.compact();
      put(node, "D", 2, 5);
    }
    try (var process = new NodeProcess(data, "compaction: {enabled: false}\n" + settings("live"));
        var node = new NodeFixture(process.port())) {
      put(node, "E", 3, 4);
      RecoveryRig.awaitCheckpoint(node);
      keep("live", "older");
      put(node, "F", 4, LARGE);
      put(node, "G", 1, 2);
      put(node, "H", 5, 300);
      RecoveryRig.run(node, "backup", folder.resolve("backup").toString()).succeeded();
      RecoveryRig.awaitMark(data, last());
      process.kill();
    }
    keep("live", Ending.KILLED.name());
    RecoveryRig.start(config).close();
    keep("live", Ending.GRACEFUL.name());
  }

  private String settings(String name) {
    return server == null ? "" : "cluster: {id: lab}\nmongo: " + server.uri(name) + "\n";
  }

  private void put(NodeFixture node, String station, int day, int count) {
    List<Row> rows = RecoveryRig.rows(station, day, count);
    assertThat(node.put(RecoveryRig.file(rows)).getCommit()).isEqualTo(expected.size());
    var after = new TreeSet<>(expected.get(last()));
    after.addAll(RecoveryRig.text(rows));
    expected.add(after);
  }

  private int last() {
    return expected.size() - 1;
  }

  private void keep(String from, String to) throws IOException {
    RecoveryRig.copy(folder.resolve(from), folder.resolve(to));
    if (server != null) {
      COLLECTIONS.forEach(collection -> copyCollection(from, to, collection));
    }
  }

  /** Every case; the seed decides where a file is cut or changed. */
  List<Case> cases(long seed) throws IOException {
    List<Case> all = new ArrayList<>();
    for (Ending ending : Ending.values()) {
      Path data = folder.resolve(ending.name());
      for (Path file : RecoveryRig.files(data)) {
        for (Harm harm : Harm.values()) {
          boolean applies =
              harm == Harm.OLDER_COPY
                  ? olderCopy(data, file).isPresent()
                  : harm == Harm.REMOVED || Files.size(data.resolve(file)) > 0;
          if (applies) {
            all.add(new Case(ending, file.toString(), harm, seed * 1_000 + all.size()));
          }
        }
      }
      List<String> wholes = new ArrayList<>(List.of("raft", server == null ? "mongo" : "."));
      for (String collection : server == null ? List.<String>of() : COLLECTIONS) {
        wholes.add("db:" + collection);
        all.add(new Case(ending, "db:" + collection, Harm.FLIPPED_BYTE, seed * 1_000 + all.size()));
      }
      for (String whole : wholes) {
        all.add(new Case(ending, whole, Harm.REMOVED, seed));
        all.add(new Case(ending, whole, Harm.OLDER_COPY, seed));
      }
    }
    return all;
  }

  /** An earlier content of a file or, as segments and snapshots change their names, of its kind. */
  private Optional<Path> olderCopy(Path data, Path file) throws IOException {
    for (String age : List.of("older", "oldest")) {
      for (Path old : RecoveryRig.files(folder.resolve(age))) {
        Path path = folder.resolve(age).resolve(old);
        if (kind(old).equals(kind(file)) && Files.mismatch(path, data.resolve(file)) >= 0) {
          return Optional.of(path);
        }
      }
    }
    return Optional.empty();
  }

  private static String kind(Path file) {
    return file.getParent() + "/" + file.getFileName().toString().replaceAll("[0-9]+", "");
  }

  /** Runs one case, on any thread; fails when a row is lost silently or a promise is not kept. */
  Outcome run(Case one) throws Exception {
    String name = "case" + cases.incrementAndGet();
    keep(one.ending.name(), name);
    Path data = folder.resolve(name);
    damage(one, name);
    Path config = RecoveryRig.configure(data, settings(name));
    try {
      return check(one, config, data);
    } finally {
      RecoveryRig.remove(data);
    }
  }

  private Outcome check(Case one, Path config, Path data) throws Exception {
    Node started = null;
    try {
      started = NodeFixture.await(Node.start(ConfigFile.read(config)));
    } catch (RuntimeException refused) {
      assertThat(refused).hasMessageContaining("mesohub recover");
    }
    if (started != null) {
      try (var node = new NodeFixture(started.port())) {
        if (serves(node, last())) {
          goesOn(node, last());
          return Outcome.SERVED;
        }
        Ran scrub = RecoveryRig.run(node, "scrub", "--now");
        assertThat(scrub.code()).as(scrub.text()).isEqualTo(1);
        Ran status = RecoveryRig.run(node, "status");
        assertThat(status.code()).as(status.text()).isEqualTo(1);
        assertThat(status.out()).contains("damaged day");
      } finally {
        LeakCheck.close(started);
      }
    }
    return recover(one, config, data);
  }

  private Outcome recover(Case one, Path config, Path data) throws Exception {
    Files.createDirectories(data);
    var before = RecoveryRig.hashes(data);
    String plan = RecoveryRig.recover(config, "--dry-run").succeeded().text();
    assertThat(RecoveryRig.hashes(data)).as("after a dry run").isEqualTo(before);
    Matcher promise = PROMISE.matcher(plan);
    assertThat(promise.find()).as(plan).isTrue();
    int commit = Integer.parseInt(promise.group(1));
    if (commit < last()) {
      // With the whole folder the commit mark is lost too, and nothing records the later commits.
      String loss =
          one.target.equals(".") ? "any commit after commit " + commit : "commits? " + (commit + 1);
      assertThat(plan)
          .containsPattern("lost:\\s+- " + loss + "\\b")
          .contains("protect the present chunks");
      assertThat(commit).as("the checkpoint's commit at least: " + plan).isGreaterThanOrEqualTo(5);
    }
    boolean lacksChunks = plan.contains("chunks are missing or corrupt");
    Ran done = RecoveryRig.recover(config, "--yes");
    assertThat(done.code()).as(done.text()).isEqualTo(lacksChunks ? 1 : 0);
    try (var node = RecoveryRig.start(config)) {
      if (lacksChunks) {
        RecoveryRig.run(node, "recover", "--from", folder.resolve("backup").toString()).succeeded();
      }
      assertThat(serves(node, commit)).as(plan).isTrue();
      long recovered = node.status().getCommit();
      if (plan.contains("skip the commit numbers")) {
        assertThat(recovered).as(plan).isGreaterThan(last());
      } else {
        assertThat(recovered).as(plan).isEqualTo(commit).isEqualTo(last());
      }
      goesOn(node, recovered);
      node.restart();
      assertThat(node.status().getCommit()).isEqualTo(recovered + 1);
    }
    return lacksChunks
        ? Outcome.REPAIRED_FROM_BACKUP
        : commit < last() ? Outcome.RECOVERED_WITH_NAMED_LOSS : Outcome.RECOVERED;
  }

  /** False when the node reports a loss of data; fails when it gives other rows. */
  private boolean serves(NodeFixture node, int commit) {
    try {
      List<String> rows = RecoveryRig.all(node);
      assertThat(rows.size()).as("rows").isEqualTo(expected.get(commit).size());
      assertThat(expected.get(commit).equals(new TreeSet<>(rows))).as("the same rows").isTrue();
      return true;
    } catch (NodeFixture.Refused e) {
      assertThat(e.status).as(e.getMessage()).isEqualTo(GrpcStatus.DATA_LOSS);
      return false;
    }
  }

  private static void goesOn(NodeFixture node, long commit) {
    assertThat(node.put(RecoveryRig.file("NEW", 1, 2)).getCommit()).isEqualTo(commit + 1);
  }

  private void damage(Case one, String name) throws IOException {
    Path data = folder.resolve(name);
    var random = new Random(one.seed);
    if (one.target.startsWith("db:")) {
      damageCollection(name, one.target.substring(3), one.harm, random);
      return;
    }
    Path target = data.resolve(one.target).normalize();
    if (Files.isDirectory(target)) {
      RecoveryRig.remove(target);
      if (one.harm == Harm.OLDER_COPY) {
        RecoveryRig.copy(folder.resolve("oldest").resolve(one.target).normalize(), target);
      }
    } else if (one.harm == Harm.REMOVED) {
      Files.delete(target);
    } else if (one.harm == Harm.OLDER_COPY) {
      Path old = olderCopy(data, Path.of(one.target)).orElseThrow();
      Files.copy(old, target, StandardCopyOption.REPLACE_EXISTING);
    } else {
      Files.write(target, damaged(Files.readAllBytes(target), one.harm, random));
    }
  }

  /** At a byte that is not zero: segments and the store file are padded with zeros. */
  private static byte[] damaged(byte[] bytes, Harm harm, Random random) {
    int at = random.nextInt(bytes.length);
    for (int tries = 0; bytes[at] == 0 && tries < 10_000; tries++) {
      at = random.nextInt(bytes.length);
    }
    if (harm == Harm.TRUNCATED) {
      return Arrays.copyOf(bytes, at);
    }
    if (harm == Harm.ZEROED_TAIL) {
      Arrays.fill(bytes, at, bytes.length, (byte) 0);
    } else {
      bytes[at] ^= (byte) (1 + random.nextInt(255));
    }
    return bytes;
  }

  private void damageCollection(String database, String collection, Harm harm, Random random) {
    if (harm == Harm.OLDER_COPY) {
      copyCollection("oldest", database, collection);
      return;
    }
    MongoClient client = client(database);
    if (harm == Harm.REMOVED) {
      NodeFixture.await(client.dropCollection(collection));
    } else {
      List<JsonObject> documents = NodeFixture.await(client.find(collection, new JsonObject()));
      JsonObject document = documents.get(random.nextInt(documents.size()));
      if (document.getValue("b") instanceof JsonObject binary) {
        binary.put("$binary", damaged(binary.getBinary("$binary"), harm, random));
      } else {
        document.put("cluster", 7);
      }
      NodeFixture.await(client.save(collection, document));
    }
    NodeFixture.await(client.close());
  }

  private void copyCollection(String from, String to, String collection) {
    MongoClient client = client(from);
    var out = new JsonObject().put("$out", new JsonObject().put("db", to).put("coll", collection));
    NodeFixture.await(
        client.runCommand(
            "aggregate",
            new JsonObject()
                .put("aggregate", collection)
                .put("pipeline", new JsonArray().add(out))
                .put("cursor", new JsonObject())));
    NodeFixture.await(client.close());
  }

  private MongoClient client(String database) {
    return MongoClient.create(
        vertx,
        new JsonObject().put("connection_string", server.uri(database)).put("db_name", database));
  }

  @Override
  public void close() {
    NodeFixture.await(vertx.close());
  }
}
