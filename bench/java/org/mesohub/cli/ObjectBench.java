package org.mesohub.cli;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.object.ObjectDownload;
import org.mesohub.cli.object.UploadAttempt;
import org.mesohub.api.config.HostPort;
import org.mesohub.proto.v1.PutObjectHeader;
import org.mesohub.proto.v1.Scope;
import org.mesohub.storage.segment.ChunkId;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.storage.store.EmbeddedMongo;
import org.mesohub.storage.store.Identity;
import org.mesohub.storage.store.MongoOptions;
import org.mesohub.storage.store.MongoVerticle;

/**
 * The embedded engine by itself, a node alone and three nodes, by turns: each stores the same bytes
 * durably and gives them back. Started by bench/objects.sh.
 */
final class ObjectBench {
  private static final int MIB = 1 << 20;

  /** Documents on their way to the engine, and from it: what gave the highest rates. */
  private static final int PUTS = 8;

  private static final int GETS = 4;

  private final int mib = Integer.getInteger("bench.mib");
  private final byte[][] blocks = new byte[mib][];
  private ChunkStore engine;

  public static void main(String[] args) throws Exception {
    new ObjectBench().run(Integer.getInteger("bench.rounds"));
    System.exit(0);
  }

  private void run(int rounds) throws Exception {
    Vertx vertx = Vertx.vertx();
    EmbeddedMongo mongo = EmbeddedMongo.open(Path.of(System.getProperty("bench.engine")), 0);
    var verticle = new MongoVerticle(MongoOptions.of(mongo.connectionString()));
    await(vertx.deployVerticle(verticle));
    await(verticle.claim(Identity.of("bench", "a")));
    engine = verticle.chunks();
    String[] sides = {"the engine itself", "a node alone", "three nodes"};
    double[][] puts = new double[3][rounds];
    double[][] gets = new double[3][rounds];
    try (NodeClient one = client("bench.one");
        NodeClient three = client("bench.three")) {
      for (int round = -Integer.getInteger("bench.warmup"); round < rounds; round++) {
        fill(round);
        for (int side = 0; side < 3; side++) {
          NodeClient node = side == 1 ? one : three;
          double[] rates = side == 0 ? engine() : node(node, "bench-" + round);
          System.err.printf(
              Locale.ROOT,
              "round %d: %s put %.1f, get %.1f MiB/s%n",
              round,
              sides[side],
              rates[0],
              rates[1]);
          if (round >= 0) {
            puts[side][round] = rates[0];
            gets[side][round] = rates[1];
          }
        }
      }
    }
    double enginePut = median(puts[0]);
    double engineGet = median(gets[0]);
    double alone = median(puts[1]);
    double three = median(puts[2]);
    System.out.printf(
        "| %d MiB, medians of %d | MiB/s | beside | bar | reached |%n|---|---|---|---|---|%n",
        mib, rounds);
    say("the engine itself, put | %.1f | | | |", enginePut);
    say("the engine itself, get | %.1f | | | |", engineGet);
    say("a node alone, put | %.1f | %s", alone, bar(alone / enginePut, "the engine", 0.8));
    say(
        "a node alone, get | %.1f | %s",
        median(gets[1]), bar(median(gets[1]) / engineGet, "the engine", 0.6));
    say(
        "three nodes, put to the leader | %.1f | %s",
        three, bar(three / alone, "a node alone", 1 / 3.0));
    say(
        "three nodes, get from the leader | %.1f | %.2f of the engine | | |",
        median(gets[2]), median(gets[2]) / engineGet);
    mongo.close();
  }

  private static void say(String row, Object... values) {
    System.out.println("| " + String.format(Locale.ROOT, row, values));
  }

  private static String bar(double part, String of, double least) {
    return String.format(
        Locale.ROOT,
        "%.2f of %s | ≥ %.2f | %s |",
        part,
        of,
        least,
        part >= least ? "yes" : "**no**");
  }

  private static NodeClient client(String property) {
    List<HostPort> nodes =
        Arrays.stream(System.getProperty(property).split(","))
            .map(node -> HostPort.parse(node).orElseThrow())
            .toList();
    return new NodeClient(nodes, null, Duration.ofMinutes(2));
  }

  /** Other bytes in each round: equal ones would be stored once. */
  private void fill(int round) {
    var random = new SplittableRandom(round);
    for (int i = 0; i < mib; i++) {
      blocks[i] = new byte[MIB];
      random.nextBytes(blocks[i]);
    }
  }

  private double[] engine() throws Exception {
    List<ChunkId> ids = new ArrayList<>();
    for (byte[] block : blocks) {
      ids.add(ChunkId.of(block));
    }
    double put = rate(PUTS, i -> engine.put(List.of(new ChunkStore.Blob(ids.get(i), blocks[i]))));
    double get = rate(GETS, i -> engine.get(ids.get(i)));
    await(engine.delete(ids));
    return new double[] {put, get};
  }

  private double rate(int atOnce, IntFunction<Future<?>> work) throws InterruptedException {
    var slots = new Semaphore(atOnce);
    long start = System.nanoTime();
    for (int i = 0; i < mib; i++) {
      slots.acquire();
      work.apply(i).onFailure(Throwable::printStackTrace).onComplete(done -> slots.release());
    }
    slots.acquire(atOnce);
    return mib * 1e9 / (System.nanoTime() - start);
  }

  private double[] node(NodeClient node, String id) throws IOException {
    List<InputStream> streams = new ArrayList<>();
    for (byte[] block : blocks) {
      streams.add(new ByteArrayInputStream(block));
    }
    long start = System.nanoTime();
    var header = PutObjectHeader.newBuilder().setId(id).setToken("t").build();
    new UploadAttempt(node, sent -> {})
        .send(header, new java.io.SequenceInputStream(Collections.enumeration(streams)));
    double put = mib * 1e9 / (System.nanoTime() - start);
    start = System.nanoTime();
    new ObjectDownload(node, Console.system(), 0, Scope.SCOPE_LOCAL, got -> {})
        .range(id, 0, 0, OutputStream.nullOutputStream());
    return new double[] {put, mib * 1e9 / (System.nanoTime() - start)};
  }

  private static double median(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }
}
