package org.mesohub.node;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcHeaderNames;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.mesohub.Eventually;
import org.mesohub.FreePorts;
import org.mesohub.RatisPolling;
import org.mesohub.api.config.ConfigFile;
import org.mesohub.api.config.History;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.node.host.SystemClock;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.Decimal;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.CompactRequest;
import org.mesohub.proto.v1.CompactResponse;
import org.mesohub.proto.v1.DeleteRequest;
import org.mesohub.proto.v1.DeleteResponse;
import org.mesohub.proto.v1.LatestRequest;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutRequest;
import org.mesohub.proto.v1.PutResponse;
import org.mesohub.proto.v1.PutToken;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.QueryResponse;
import org.mesohub.proto.v1.StatusRequest;
import org.mesohub.proto.v1.StatusResponse;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;

/**
 * A whole node in this process, without background work of its own, and a client of it. Stopping or
 * closing it runs the {@link LeakCheck}.
 */
public final class NodeFixture implements AutoCloseable {
  /** Longest wait for any one call; long, since machines that test are busy. */
  private static final long PATIENCE_S = 120;

  private static final long SCRAPE_CACHE_MS = 1_050;

  public static final long MESSAGE_BYTES_MAX = 32L << 20;
  private static final NodeConfig.Limits LIMITS =
      new NodeConfig.Limits(1L << 40, 256, 256, 64L << 20, 64L << 20);

  /**
   * A leader, a confirmed digest and a link in use outlast a pause of the machine. A small value of
   * the property runs a test on links that are quiet before nearly every request.
   */
  private static final NodeEnvironment.Timeouts PATIENT =
      new NodeEnvironment.Timeouts(
          new RaftConfig.Election(Duration.ofMillis(200), Duration.ofSeconds(8)),
          Duration.ofSeconds(10),
          Duration.ofMillis(Long.getLong("mesohub.quietAfterMs", 3_600_000)));

  static {
    RatisPolling.shorten();
  }

  /** A call that the node refused or that broke. */
  public static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1;
    public final transient GrpcStatus status;

    Refused(GrpcStatus status, String message) {
      super(status + ": " + message);
      this.status = status;
    }
  }

  private final NodeConfig config;
  private final NodeEnvironment surroundings;
  private final Vertx vertx = Vertx.vertx();
  private final GrpcClient client =
      GrpcClient.client(vertx, new GrpcClientOptions().setMaxMessageSize(MESSAGE_BYTES_MAX));
  private Node node;
  private volatile boolean running;
  private int port;
  private HttpClient http;
  private volatile long scrapedNanos = System.nanoTime() - SCRAPE_CACHE_MS * 1_000_000;

  /** A node that this process starts. */
  public NodeFixture(Path data) {
    this(config(data));
  }

  /** A node of some configuration that this process starts. */
  public NodeFixture(NodeConfig config) {
    this(config, SystemClock::micros);
  }

  /** A node for which time goes by as a clock says. */
  public NodeFixture(NodeConfig config, LongSupplier clockMicros) {
    this(
        config,
        NodeEnvironment.of(clockMicros).withSteadyClock(() -> clockMicros.getAsLong() * 1_000));
  }

  /** A node whose digest streams become quiet after some time without a request. */
  public NodeFixture(NodeConfig config, Duration quietAfter) {
    this(
        config,
        NodeEnvironment.of(SystemClock::micros),
        new NodeEnvironment.Timeouts(PATIENT.election(), PATIENT.digest(), quietAfter));
  }

  NodeFixture(NodeConfig config, NodeEnvironment surroundings) {
    this(config, surroundings, PATIENT);
  }

  private NodeFixture(
      NodeConfig config, NodeEnvironment surroundings, NodeEnvironment.Timeouts timeouts) {
    this.config = config;
    this.surroundings = surroundings.withTimeouts(timeouts);
    start();
  }

  /** A node that this process starts, with limits of its own. */
  public NodeFixture(Path data, NodeConfig.Limits limits) {
    this(config(data, History.ALL, limits));
  }

  /** A node that runs elsewhere already. */
  public NodeFixture(int port) {
    this.config = config(Path.of("elsewhere"));
    this.surroundings = NodeEnvironment.of(SystemClock::micros);
    this.port = port;
  }

  public static NodeConfig config(Path data) {
    return config(data, History.ALL, LIMITS);
  }

  public static NodeConfig config(Path data, History history) {
    return config(data, history, LIMITS);
  }

  private static NodeConfig config(Path data, History history, NodeConfig.Limits limits) {
    return ConfigFile.defaults().toBuilder()
        .data(data)
        .listen(new HostPort("127.0.0.1", 0))
        .history(history)
        .limits(limits)
        .compaction(new NodeConfig.Compaction(false, Duration.ofMinutes(5)))
        .build();
  }

  /** A node that keeps the files that are put. */
  public static NodeConfig keepingSources(Path data) {
    NodeConfig usual = config(data);
    return usual.toBuilder().objects(new NodeConfig.Objects(true, Duration.ofDays(1))).build();
  }

  /** A node alone of a cluster that has a name. */
  static NodeConfig config(Path data, String clusterId) {
    NodeConfig alone = config(data);
    return of(alone, alone.nodeId(), 1, NodeConfig.Cluster.alone(clusterId), alone.listen());
  }

  /** One of several members of a cluster that knows others. */
  public static NodeConfig config(Path data, Members members, NodeConfig.Federation federation) {
    Member self = members.self();
    NodeConfig alone =
        config(data, "trio", HostPort.parse(self.publicAddress()).orElseThrow().port(), federation);
    return of(
        alone,
        self.id(),
        self.number(),
        new NodeConfig.Cluster("trio", members, 3, Duration.ofMinutes(5), null),
        alone.listen());
  }

  /** One of several members of a cluster, on ports of loopback. */
  public static NodeConfig config(Path data, Members members) {
    return config(data, members, 3);
  }

  /** The same where each chunk is on so many members. */
  public static NodeConfig config(Path data, Members members, int replication) {
    Member self = members.self();
    return of(
        config(data),
        self.id(),
        self.number(),
        new NodeConfig.Cluster("trio", members, replication, Duration.ofMinutes(5), null),
        HostPort.parse(self.publicAddress()).orElseThrow());
  }

  /** A node alone of a cluster that asks others; clients may say KSL for network 11. */
  public static NodeConfig config(
      Path data, String clusterId, int port, NodeConfig.Federation federation) {
    NodeConfig usual = config(data, clusterId);
    return usual.toBuilder()
        .listen(new HostPort("127.0.0.1", port))
        .networks(new NodeConfig.Networks(null, Map.of("KSL", "11"), Map.of(), Map.of()))
        .federation(federation)
        .build();
  }

  /** Three members of a cluster on free ports of loopback. */
  public static List<Member> three() throws IOException {
    List<Integer> ports = FreePorts.some(12);
    List<Member> members = new ArrayList<>();
    for (int n = 0; n < 3; n++) {
      members.add(
          new Member(
              "node" + (n + 1),
              n + 1,
              "127.0.0.1",
              ports.get(4 * n),
              ports.get(4 * n + 1),
              ports.get(4 * n + 2),
              "127.0.0.1:" + ports.get(4 * n + 3),
              true));
    }
    return members;
  }

  /** Starts the members of a cluster at once: the first time they wait for each other. */
  public static List<NodeFixture> startAll(
      List<Member> members, Function<Member, NodeFixture> node) {
    List<CompletableFuture<NodeFixture>> starting =
        members.stream()
            .map(member ->
                CompletableFuture.supplyAsync(
                    () -> node.apply(member), work -> new Thread(work).start()))
            .toList();
    // Reports the first failure: the others would time out waiting for that member, and hide it.
    var all = CompletableFuture.allOf(starting.toArray(CompletableFuture<?>[]::new));
    starting.forEach(one ->
        one.whenComplete((started, failure) -> {
          if (failure != null) {
            all.completeExceptionally(failure);
          }
        }));
    all.join();
    return starting.stream().map(CompletableFuture::join).toList();
  }

  /** Closes nodes at once, so that the leadership is not handed from one to the next. */
  public static void closeAll(Collection<NodeFixture> nodes) {
    CompletableFuture.allOf(
            nodes.stream()
                .map(node ->
                    CompletableFuture.runAsync(node::close, work -> new Thread(work).start()))
                .toArray(CompletableFuture<?>[]::new))
        .join();
  }

  private static NodeConfig of(
      NodeConfig usual, String id, int number, NodeConfig.Cluster cluster, HostPort listen) {
    return usual.toBuilder()
        .nodeId(id)
        .nodeNumber(number)
        .cluster(cluster)
        .listen(listen)
        .tokens(List.of())
        .owner(Map.of())
        .build();
  }

  /** Tries until it is neither refused nor wrong, for as long as one call may take. */
  public static <T> T eventually(String what, Supplier<T> attempt) throws InterruptedException {
    return eventually(what, PATIENCE_S, attempt);
  }

  public static <T> T eventually(String what, long seconds, Supplier<T> attempt)
      throws InterruptedException {
    return Eventually.get(what, Duration.ofSeconds(seconds), Refused.class, attempt);
  }

  public void stop() {
    if (running) {
      running = false;
      LeakCheck.close(node);
    }
  }

  /** Stops the node amid its work, and therefore without the {@link LeakCheck}. */
  public void interrupt() {
    if (running) {
      running = false;
      await(node.close());
    }
  }

  /** Closes the node and its client without the {@link LeakCheck}. */
  public void abandon() {
    closeClient();
    interrupt();
  }

  /** Waits until the node holds no snapshot, slot, budget or temporary file. */
  public void assertReleased(Duration patience) {
    LeakCheck.assertReleased(node, patience);
  }

  public void start() {
    node = await(Node.start(config, surroundings));
    running = true;
    port = node.port();
    forgetConnections();
  }

  public void restart() {
    stop();
    start();
  }

  Node node() {
    return node;
  }

  public int port() {
    return port;
  }

  /** The body of the answer to a GET over plain HTTP. */
  public String page(String path) {
    HttpRequest ask =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + path)).build();
    String body =
        http()
            .sendAsync(ask, HttpResponse.BodyHandlers.ofString())
            .orTimeout(2, TimeUnit.MINUTES)
            .join()
            .body();
    if (path.equals("/metrics")) {
      scrapedNanos = System.nanoTime();
    }
    return body;
  }

  /** Created on demand, because it has threads of its own. */
  private synchronized HttpClient http() {
    if (http == null) {
      http = HttpClient.newHttpClient();
    }
    return http;
  }

  private synchronized void forgetConnections() {
    http = null;
  }

  /** The current metrics. A node caches a scrape for a second; this waits out the last one. */
  String freshMetrics() {
    Blocking.pause(Math.max(0, SCRAPE_CACHE_MS - (System.nanoTime() - scrapedNanos) / 1_000_000));
    return page("/metrics");
  }

  public static <T> T await(Future<T> future) {
    try {
      return future.toCompletionStage().toCompletableFuture().get(PATIENCE_S, TimeUnit.SECONDS);
    } catch (java.util.concurrent.ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(e.getCause());
    } catch (InterruptedException | java.util.concurrent.TimeoutException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Puts a file under a token; sequence 0: without token. */
  public PutResponse put(byte[] file, long sequence) {
    return await(putting(file, sequence, false));
  }

  /** Puts a file of a named source. */
  public PutResponse putFrom(String source, byte[] file) {
    return await(
        call(
                ObservationServiceGrpcClient.Put,
                List.of(
                    PutRequest.newBuilder()
                        .setHeader(PutHeader.newBuilder().setSource(source))
                        .build(),
                    PutRequest.newBuilder().setData(ByteString.copyFrom(file)).build()))
            .map(answers -> answers.get(0)));
  }

  public PutResponse put(byte[] file) {
    return put(file, 0);
  }

  public Future<PutResponse> putting(byte[] file, long sequence, boolean dryRun) {
    var header = PutHeader.newBuilder().setSource("test").setDryRun(dryRun);
    if (sequence != 0) {
      header.setToken(PutToken.newBuilder().setClient("test").setSequence(sequence));
    }
    List<PutRequest> messages = new ArrayList<>();
    messages.add(PutRequest.newBuilder().setHeader(header).build());
    for (int at = 0; at < file.length; at += 1 << 18) {
      ByteString piece = ByteString.copyFrom(file, at, Math.min(1 << 18, file.length - at));
      messages.add(PutRequest.newBuilder().setData(piece).build());
    }
    return call(ObservationServiceGrpcClient.Put, messages).map(answers -> answers.get(0));
  }

  /** Puts pieces as they are asked for, at the pace of the node. */
  public Future<PutResponse> putting(Iterator<byte[]> pieces) {
    return client
        .request(address(), ObservationServiceGrpcClient.Put)
        .compose(request -> {
          Future<List<PutResponse>> answers = request.response().compose(NodeFixture::all);
          request.write(PutRequest.newBuilder().setHeader(PutHeader.newBuilder()).build());
          request.drainHandler(ready -> pump(request, pieces));
          request.exceptionHandler(refused -> {});
          pump(request, pieces);
          return answers.map(all -> all.get(0));
        });
  }

  private static void pump(
      GrpcClientRequest<PutRequest, PutResponse> request, Iterator<byte[]> pieces) {
    while (!request.writeQueueFull()) {
      if (!pieces.hasNext()) {
        request.drainHandler(null);
        request.end();
        return;
      }
      ByteString piece = UnsafeByteOperations.unsafeWrap(pieces.next());
      request.write(PutRequest.newBuilder().setData(piece).build());
    }
  }

  /** Sends a header and one piece, then takes the call back. */
  public void putAndCancel(byte[] piece) {
    var request = await(client.request(address(), ObservationServiceGrpcClient.Put));
    var header = PutHeader.newBuilder().setSource("test");
    await(request.write(PutRequest.newBuilder().setHeader(header).build()));
    await(request.write(PutRequest.newBuilder().setData(ByteString.copyFrom(piece)).build()));
    request.cancel();
  }

  public DeleteResponse delete(DeleteRequest request) {
    return await(call(ObservationServiceGrpcClient.Delete, List.of(request))).get(0);
  }

  public StatusResponse status() {
    return await(
            call(ObservationServiceGrpcClient.Status, List.of(StatusRequest.getDefaultInstance())))
        .get(0);
  }

  public CompactResponse compact() {
    return await(compacting());
  }

  public Future<CompactResponse> compacting() {
    return call(ObservationServiceGrpcClient.Compact, List.of(CompactRequest.getDefaultInstance()))
        .map(answers -> answers.get(0));
  }

  /** Any call: all messages in, all answers out. */
  public <Q, R> Future<List<R>> call(ServiceMethod<R, Q> method, List<Q> messages) {
    return call(method, messages, Map.of());
  }

  public <Q, R> Future<List<R>> call(
      ServiceMethod<R, Q> method, List<Q> messages, Map<String, String> headers) {
    return client
        .request(address(), method)
        .compose(request -> {
          headers.forEach(request.headers()::set);
          Future<List<R>> answers = request.response().compose(NodeFixture::all);
          send(request, messages);
          return answers;
        });
  }

  /** A call that is spoken by hand. */
  public final class Talk<Q, R> {
    private final GrpcClientRequest<Q, R> request;
    private final LinkedBlockingQueue<Future<R>> arrived = new LinkedBlockingQueue<>();

    private Talk(GrpcClientRequest<Q, R> request) {
      this.request = request;
      request
          .response()
          .onSuccess(response -> {
            response.handler(message -> arrived.add(Future.succeededFuture(message)));
            response.exceptionHandler(failure -> arrived.add(Future.failedFuture(failure)));
            response.endHandler(end ->
                arrived.add(
                    response.status() == GrpcStatus.OK
                        ? Future.succeededFuture(null)
                        : Future.failedFuture(new Refused(response.status(), text(response)))));
          })
          .onFailure(failure -> arrived.add(Future.failedFuture(failure)));
    }

    public void send(Q message) {
      await(request.write(message));
    }

    public void end() {
      request.end();
    }

    public void cancel() {
      request.cancel();
    }

    /** The next message, null at the end. */
    public R next() {
      return next(() -> {});
    }

    /** The next message; runs {@code whileSilent} after each second without one. */
    R next(Runnable whileSilent) {
      try {
        for (int second = 0; second < PATIENCE_S; second++) {
          Future<R> next = arrived.poll(1, TimeUnit.SECONDS);
          if (next != null) {
            return await(next);
          }
          whileSilent.run();
        }
        throw new IllegalStateException("nothing came");
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  public <Q, R> Talk<Q, R> talk(ServiceMethod<R, Q> method) {
    return new Talk<>(await(client.request(address(), method)));
  }

  /** After the first message of a response, the text of its status is in the trailers. */
  private static String text(GrpcClientResponse<?, ?> response) {
    String text = response.statusMessage();
    String encoded = response.trailers().get(GrpcHeaderNames.GRPC_MESSAGE);
    return text != null || encoded == null
        ? text
        : URLDecoder.decode(encoded, StandardCharsets.UTF_8);
  }

  private static <Q, R> void send(GrpcClientRequest<Q, R> request, List<Q> messages) {
    for (Q message : messages.subList(0, messages.size() - 1)) {
      request.write(message);
    }
    request.end(messages.get(messages.size() - 1));
  }

  private static <Q, R> Future<List<R>> all(GrpcClientResponse<Q, R> response) {
    Promise<List<R>> done = Promise.promise();
    List<R> answers = new ArrayList<>();
    response.handler(answers::add);
    response.exceptionHandler(done::tryFail);
    response.endHandler(end -> {
      if (response.status() == GrpcStatus.OK) {
        done.tryComplete(answers);
      } else {
        done.tryFail(new Refused(response.status(), text(response)));
      }
    });
    return done.future();
  }

  /** A reader that has stopped reading. */
  public interface Stalled {
    /** Reads on to the end; gives the rows of the answer. */
    long rest();
  }

  public Stalled stalled(QueryRequest query) {
    var request = await(client.request(address(), ObservationServiceGrpcClient.Query));
    request.end(query);
    GrpcClientResponse<QueryRequest, QueryResponse> response =
        await(
            request
                .response()
                .map(arrived -> {
                  arrived.pause();
                  return arrived;
                }));
    return () -> {
      Promise<Long> rows = Promise.promise();
      var count = new AtomicLong();
      response.handler(part -> count.addAndGet(part.getBatch().getRows()));
      response.exceptionHandler(rows::tryFail);
      response.endHandler(end -> rows.tryComplete(count.get()));
      response.resume();
      return await(rows.future());
    };
  }

  /** Makes a call and leaves its answer unread. */
  public <Q, R> void leaveUnread(ServiceMethod<R, Q> method, Q ask) {
    GrpcClientRequest<Q, R> request = await(client.request(address(), method));
    request.response().onSuccess(GrpcClientResponse::pause);
    request.end(ask);
  }

  private SocketAddress address() {
    return SocketAddress.inetSocketAddress(port, "127.0.0.1");
  }

  /** The answer's batches, one after the other. */
  List<ObservationBatch> batches(QueryRequest query) {
    QueryRequest stated = query.toBuilder().setQuality(keeping(query.getQuality())).build();
    return batches(await(call(ObservationServiceGrpcClient.Query, List.of(stated))));
  }

  /**
   * Tests of storage use impossible numbers as markers, so the fixture's reads keep all values
   * unless they name a quality.
   */
  private static Quality keeping(Quality named) {
    return named == Quality.QUALITY_UNSPECIFIED ? Quality.QUALITY_KEEP : named;
  }

  private static List<ObservationBatch> batches(List<QueryResponse> answers) {
    List<ObservationBatch> batches = new ArrayList<>();
    List<Column> columns = List.of();
    for (QueryResponse answer : answers) {
      if (answer.hasHeader()) {
        columns = BatchCodec.columns(answer.getHeader().getColumnsList());
      } else if (answer.hasBatch()) {
        batches.add(AnswerMessage.read(answer.toByteArray()).batch(columns).rows());
      }
    }
    return batches;
  }

  public long count(QueryRequest.Builder query) {
    query.setQuality(keeping(query.getQuality()));
    return await(
            call(ObservationServiceGrpcClient.Query, List.of(query.setCountOnly(true).build())))
        .get(0)
        .getHeader()
        .getCount();
  }

  /** Rows as text in the order of arrival: network/station@micros, then the cells by label. */
  public List<String> rows(QueryRequest query) {
    return rows(batches(query));
  }

  /** The rows of an answer that came already, in the same form. */
  public static List<String> rowsOf(List<QueryResponse> answer) {
    return rows(batches(answer));
  }

  /** The latest rows in the same form. */
  public List<String> latest(LatestRequest query) {
    LatestRequest stated = query.toBuilder().setQuality(keeping(query.getQuality())).build();
    return rows(batches(await(call(ObservationServiceGrpcClient.Latest, List.of(stated)))));
  }

  private static List<String> rows(List<ObservationBatch> batches) {
    List<String> rows = new ArrayList<>();
    for (ObservationBatch batch : batches) {
      List<String> labels =
          batch.columns().stream()
              .map(vector -> VariableDictionary.label(vector.column()))
              .toList();
      for (int row = 0; row < batch.rows(); row++) {
        var cells = new TreeMap<String, String>();
        for (int column = 0; column < labels.size(); column++) {
          cell(labels.get(column), batch.columns().get(column), row, cells);
        }
        rows.add(
            batch.stationAt(row).network()
                + "/"
                + batch.stationAt(row).station()
                + "@"
                + batch.timeMicros()[row]
                + cells);
      }
    }
    return rows;
  }

  /** Explicitly missing cells are "M"; absent ones are left out. */
  private static void cell(String label, ColumnVector vector, int row, Map<String, String> to) {
    if (vector.isPresent(row) && vector instanceof ColumnVector.Texts texts) {
      to.put(vector.column().variable(), texts.dictionary()[texts.codes()[row]]);
    } else if (vector.isPresent(row)) {
      var decimals = (ColumnVector.Decimals) vector;
      to.put(label, new Decimal(decimals.unscaled()[row], decimals.states()[row]).toString());
    } else if (vector.states()[row] == org.mesohub.observation.CellState.MISSING) {
      to.put(label, "M");
    }
  }

  @Override
  public void close() {
    closeClient();
    stop();
  }

  private void closeClient() {
    forgetConnections();
    await(vertx.close());
  }
}
