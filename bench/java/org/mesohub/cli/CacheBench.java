package org.mesohub.cli;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import net.rubyeye.xmemcached.MemcachedClient;
import net.rubyeye.xmemcached.XMemcachedClientBuilder;
import org.mesohub.cli.bench.BenchCall;
import org.mesohub.cli.bench.LegacyBenchCalls;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.api.config.HostPort;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;

/**
 * What a kept answer costs beside its parts: a get of memcached and an empty call for a small one,
 * the same messages streamed by a server that has nothing else to do for a large one. All in turns.
 */
final class CacheBench {
  private static final int SMALL_BYTES = 64 << 10;
  private static final int CALLS = 200;
  private static final int QUESTIONS = 100;

  /** A query whose answer comes as it is. */
  private static final ServiceMethod<Buffer, QueryRequest> QUERY =
      ServiceMethod.client(
          ObservationServiceGrpcClient.Query.serviceName(),
          ObservationServiceGrpcClient.Query.methodName(),
          ObservationServiceGrpcClient.Query.encoder(),
          GrpcMessageDecoder.IDENTITY);

  private interface Work {
    void run() throws Exception;
  }

  private CacheBench() {}

  public static void main(String[] args) throws Exception {
    int node = Integer.getInteger("bench.node");
    if (args.length > 0) {
      serve(node, Integer.parseInt(args[0]));
      return;
    }
    measure(
        node,
        Integer.getInteger("bench.memory"),
        Integer.getInteger("bench.memcached"),
        Integer.getInteger("bench.rounds"));
    System.exit(0);
  }

  private static NodeClient client(int port) {
    return new NodeClient(new HostPort("127.0.0.1", port), null, Duration.ofMinutes(1));
  }

  private static List<Buffer> messages(NodeClient client, QueryRequest query) {
    List<Buffer> all = new ArrayList<>();
    client.await(read(client, query, all), client.silenceMax());
    return all;
  }

  /**
   * @param into gets the messages; null: nobody does
   */
  private static Future<Long> read(NodeClient client, QueryRequest query, List<Buffer> into) {
    return new BenchCall(client, System.nanoTime(), client.silenceMax())
        .stream(
            QUERY,
            query,
            message -> {
              if (into != null) {
                into.add(message);
              }
              return message.length();
            });
  }

  /**
   * Answers the questions of {@link #measure} with the messages of the node's answers, from memory.
   */
  private static void serve(int node, int port) throws Exception {
    var answers = new HashMap<Buffer, List<Buffer>>();
    try (NodeClient client = client(node)) {
      List<QueryRequest> asked = new ArrayList<>(small(client));
      asked.add(QueryRequest.getDefaultInstance());
      for (QueryRequest query : asked) {
        answers.put(Buffer.buffer(query.toByteArray()), messages(client, query));
      }
    }
    Vertx vertx = Vertx.vertx();
    GrpcServer server = GrpcServer.server(vertx);
    server.callHandler(
        request -> request.handler(query -> write(request, answers.get(query).iterator())));
    vertx
        .createHttpServer(new HttpServerOptions())
        .requestHandler(server)
        .listen(port, "127.0.0.1")
        .toCompletionStage()
        .toCompletableFuture()
        .get();
    System.out.println("serving " + answers.size() + " answers");
  }

  private static void write(GrpcServerRequest<Buffer, Buffer> request, Iterator<Buffer> left) {
    var response = request.response();
    while (left.hasNext()) {
      if (response.writeQueueFull()) {
        response.drainHandler(drained -> write(request, left));
        return;
      }
      response.write(left.next());
    }
    response.end();
  }

  private static void measure(int node, int memory, int memcached, int rounds) throws Exception {
    MemcachedClient kept = memcached(memcached);
    try (NodeClient client = client(node);
        NodeClient other = client(memory)) {
      List<QueryRequest> small = small(client);
      long bytes = 0;
      for (QueryRequest one : small) {
        bytes = messages(client, one).stream().mapToLong(Buffer::length).sum();
      }
      QueryRequest large = QueryRequest.getDefaultInstance();
      long largeBytes = messages(client, large).stream().mapToLong(Buffer::length).sum();
      kept.set("bench", 0, new byte[(int) bytes]);
      var next = new AtomicInteger();
      Supplier<QueryRequest> inTurn = () -> small.get(next.getAndIncrement() % small.size());
      var pings = new double[rounds];
      var gets = new double[rounds];
      var hits = new double[rounds];
      var smallStreamed = new double[rounds];
      var computed = new double[rounds];
      var streamed = new double[rounds];
      var largeHits = new double[rounds];
      for (int round = -2; round < rounds; round++) {
        double ping =
            median(
                CALLS,
                () ->
                    client.await(
                        LegacyBenchCalls.ping(
                            new BenchCall(client, System.nanoTime(), client.silenceMax())),
                        Duration.ofMinutes(1)));
        double get = median(CALLS, () -> kept.get("bench", 5_000));
        double hit =
            median(
                CALLS, () -> client.await(read(client, inTurn.get(), null), Duration.ofMinutes(1)));
        double smallStream =
            median(
                CALLS, () -> other.await(read(other, inTurn.get(), null), Duration.ofMinutes(1)));
        double stream =
            median(3, () -> other.await(read(other, large, null), Duration.ofMinutes(1)));
        double largeHit =
            median(3, () -> client.await(read(client, large, null), Duration.ofMinutes(1)));
        if (round >= 0) {
          pings[round] = ping;
          gets[round] = get;
          hits[round] = hit;
          smallStreamed[round] = smallStream;
          streamed[round] = stream;
          largeHits[round] = largeHit;
        }
      }
      try (NodeClient fresh = client(node)) {
        fresh.fresh();
        for (int round = 0; round < rounds; round++) {
          computed[round] =
              median(20, () -> fresh.await(read(fresh, inTurn.get(), null), Duration.ofMinutes(1)));
        }
      }
      say("| kept by %s, ms | | beside | | bar | reached |", System.getProperty("bench.kind"));
      say("|---|---|---|---|---|---|");
      double parts = middle(gets) + middle(pings);
      say(
          "| answer of %,d bytes | %.3f | memcached get %.3f + empty call %.3f | × %.2f | %s |",
          bytes,
          middle(hits),
          middle(gets),
          middle(pings),
          middle(hits) / parts,
          bar(middle(hits) / parts));
      say(
          "| the same, streamed from memory by a server that does nothing else | %.3f | | | | |",
          middle(smallStreamed));
      say("| the same, made anew | %.3f | | | | |", middle(computed));
      say(
          "| answer of %,d bytes | %.1f | streamed from memory %.1f | × %.2f | %s |",
          largeBytes,
          middle(largeHits),
          middle(streamed),
          middle(largeHits) / middle(streamed),
          bar(middle(largeHits) / middle(streamed)));
    }
  }

  private static String bar(double times) {
    return "≤ × 1.5 | " + (times <= 1.5 ? "yes" : "**no**");
  }

  private static MemcachedClient memcached(int port) throws Exception {
    var builder = new XMemcachedClientBuilder("127.0.0.1:" + port);
    builder.setSocketOption(
        com.google.code.yanf4j.core.impl.StandardSocketOption.TCP_NODELAY, true);
    builder.setSocketOption(
        com.google.code.yanf4j.core.impl.StandardSocketOption.SO_RCVBUF, 1 << 20);
    builder.setSocketOption(
        com.google.code.yanf4j.core.impl.StandardSocketOption.SO_SNDBUF, 1 << 20);
    MemcachedClient client = builder.build();
    ((net.rubyeye.xmemcached.transcoders.SerializingTranscoder) client.getTranscoder())
        .setCompressionThreshold(Integer.MAX_VALUE);
    return client;
  }

  /** Queries with different answers of about 64 KB, more than a heap of 1 MiB keeps. */
  private static List<QueryRequest> small(NodeClient client) {
    int limit = 1_000;
    for (int i = 0; i < 10; i++) {
      var query = QueryRequest.newBuilder().setLimit(limit).build();
      long bytes = messages(client, query).stream().mapToLong(Buffer::length).sum();
      if (Math.abs(bytes - SMALL_BYTES) < 1_000) {
        break;
      }
      limit = (int) Math.max(1, limit * (double) SMALL_BYTES / bytes);
    }
    int least = limit;
    return IntStream.range(0, QUESTIONS)
        .mapToObj(i -> QueryRequest.newBuilder().setLimit(least + i).build())
        .toList();
  }

  /** Milliseconds. */
  private static double median(int times, Work work) throws Exception {
    var ms = new double[times];
    for (int i = 0; i < times; i++) {
      long began = System.nanoTime();
      work.run();
      ms[i] = (System.nanoTime() - began) / 1e6;
    }
    return middle(ms);
  }

  private static double middle(double[] values) {
    double[] sorted = values.clone();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }

  private static void say(String form, Object... values) {
    System.out.println(String.format(Locale.ROOT, form, values));
  }
}
