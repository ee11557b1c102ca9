package org.mesohub.grpc;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.WireFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Eventually;
import org.mesohub.VertxTimers;
import org.mesohub.api.ClusterApi;
import org.mesohub.api.admission.RelayTurns;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.http.HttpVerticle;
import org.mesohub.http.Readiness;
import org.mesohub.http.Web;
import org.mesohub.http.WebGuard;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.support.heap.HeapPlan;

/** A public port on loopback over a {@link FakeNode}, and a client to it. */
public final class PublicPort implements AutoCloseable {
  private static final int CLIENT_MESSAGE_BYTES_MAX = 64 * 1024 * 1024;

  /** Closing does not wait for the calls that a test leaves open. */
  private static final long DRAIN_MS = 0;

  private static final long QUIET_MS = 200;

  /** How long a call seeks a leader unless a test says otherwise: no busy machine takes so long. */
  public static final long PATIENCE_MS = 25_000;

  public final Vertx vertx = Vertx.vertx();

  /** The timers of the port. */
  public final VertxTimers timers = new VertxTimers(vertx);

  /** The node that answers: with a relay the leader, which this port hands calls to. */
  public final FakeNode node = new FakeNode(vertx);

  public final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  final Readiness readiness = new Readiness(vertx, node::ready);

  /** The node whose port this is. */
  public final FakeNode here;

  public final GrpcClient client;
  public final SocketAddress address;
  public final int port;
  final List<GrpcServerVerticle> instances = new CopyOnWriteArrayList<>();
  public final PortGuard guard;
  private final String deployment;
  private PortGuard leaderGuard;

  /** What a call gave. */
  public record Outcome<T>(
      GrpcStatus status, String message, List<T> responses, io.vertx.core.MultiMap trailers) {}

  public PublicPort(Principals principals) throws Exception {
    this(principals, 2, DRAIN_MS);
  }

  PublicPort(Principals principals, int count, long drainMillis) throws Exception {
    this(principals, count, drainMillis, PortLimits.of(Runtime.getRuntime().maxMemory()));
  }

  public PublicPort(Principals principals, int count, long drainMillis, PortLimits limits)
      throws Exception {
    this(principals, count, drainMillis, limits, null);
  }

  /**
   * @param relaying null: the node answers all calls itself
   */
  public PublicPort(
      Principals principals,
      int count,
      long drainMillis,
      PortLimits limits,
      @Nullable RelayOptions relaying)
      throws Exception {
    this(principals, count, drainMillis, limits, relaying, null, PATIENCE_MS);
  }

  private PublicPort(
      Principals principals,
      int count,
      long drainMillis,
      PortLimits limits,
      @Nullable RelayOptions relaying,
      @Nullable ClusterApi cluster,
      long patienceMillis)
      throws Exception {
    guard = new PortGuard(limits, () -> false, caller -> 0, new SendBudget(Long.MAX_VALUE), false);
    leaderGuard = guard;
    here = relaying == null ? node : new FakeNode(vertx);
    var http = new HttpVerticle(readiness, registry, new Web(here, principals::demand, () -> 0));
    await(vertx.deployVerticle(http));
    var services =
        new GrpcServices(
            here,
            ResultCache.keepingNone(vertx),
            new RelayTurns(8, "objects are being read"),
            principals,
            new GrpcMetrics(registry),
            readiness,
            cluster,
            null,
            new WebGuard(HeapPlan.HEAP_BYTES));
    var options = new GrpcOptions("127.0.0.1", 0, drainMillis);
    deployment =
        await(
            vertx.deployVerticle(
                () -> {
                  var instance = new GrpcServerVerticle(options, services, guard, http, relaying);
                  instance.leaderWaitMillis = patienceMillis;
                  instances.add(instance);
                  return timers.hosting(instance);
                },
                new DeploymentOptions().setInstances(count)));
    port = instances.get(0).port();
    address = SocketAddress.inetSocketAddress(port, "127.0.0.1");
    client =
        GrpcClient.client(
            vertx,
            new GrpcClientOptions()
                .setMaxMessageSize(CLIENT_MESSAGE_BYTES_MAX)
                .setScheduleDeadlineAutomatically(false),
            new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setHttp2ClearTextUpgrade(false));
  }

  public static PublicPort open() throws Exception {
    return new PublicPort(Principals.of(List.of()));
  }

  /** A port that serves ClusterService. */
  public static PublicPort of(ClusterApi cluster, RelayOptions relaying) throws Exception {
    return new PublicPort(
        Principals.of(List.of()),
        1,
        DRAIN_MS,
        PortLimits.of(Runtime.getRuntime().maxMemory()),
        relaying,
        cluster,
        PATIENCE_MS);
  }

  /** A port with one event loop whose calls seek a leader for so long. */
  public static PublicPort proxying(
      Principals principals, RelayOptions relaying, long patienceMillis) throws Exception {
    return new PublicPort(
        principals,
        1,
        DRAIN_MS,
        PortLimits.of(Runtime.getRuntime().maxMemory()),
        relaying,
        null,
        patienceMillis);
  }

  /** A port of a node that does not lead, before one that does. */
  static PublicPort relayed(Principals principals) throws Exception {
    var leadership = new FakeLeadership();
    var limits = PortLimits.of(Runtime.getRuntime().maxMemory());
    var port =
        new PublicPort(
            principals,
            2,
            DRAIN_MS,
            limits,
            new RelayOptions("n2", leadership, age -> false, null));
    InternalPort leader = InternalPort.open(port.vertx, port.node, FakeLeadership.self(), null);
    leadership.leads(leader.member());
    port.leaderGuard = leader.guard();
    return port;
  }

  /** Calls in progress at the port that answers: this one, or the leader's of {@link #relayed}. */
  public long leaderCalls() {
    return leaderGuard.calls().taken();
  }

  public static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(30, TimeUnit.SECONDS);
  }

  public static void eventually(String what, BooleanSupplier condition)
      throws InterruptedException {
    Eventually.until(what, Duration.ofSeconds(20), condition::getAsBoolean);
  }

  /**
   * The value at which a growing count is held up by back-pressure. For upper bounds only: a
   * producer that is merely slow can look the same.
   */
  public long plateau(LongSupplier count) throws Exception {
    eventually("a first step", () -> count.getAsLong() > 0);
    long before;
    do {
      before = count.getAsLong();
      Thread.sleep(QUIET_MS);
      timers.drainEventLoops();
    } while (count.getAsLong() != before);
    return before;
  }

  Future<Void> undeploy() {
    return vertx.undeploy(deployment);
  }

  public <Q, A> GrpcClientRequest<Q, A> request(ServiceMethod<A, Q> method) throws Exception {
    return await(client.request(address, method));
  }

  /** Sends messages, half-closes and collects everything. */
  @SafeVarargs
  public final <Q, A> Outcome<A> call(ServiceMethod<A, Q> method, Q... messages) throws Exception {
    return call(request(method), List.of(messages));
  }

  public static <Q, A> Outcome<A> call(GrpcClientRequest<Q, A> request, List<Q> messages)
      throws Exception {
    Future<Outcome<A>> outcome = outcome(request);
    for (int i = 0; i < messages.size() - 1; i++) {
      request.write(messages.get(i));
    }
    // The last one goes together with the half-close: a unary answer may be faster than a
    // half-close after it.
    if (messages.isEmpty()) {
      // Without this, Vert.x drops the headers of a request that has no message.
      request.format(WireFormat.PROTOBUF).writeHead();
      request.end();
    } else {
      request.end(messages.get(messages.size() - 1));
    }
    return await(outcome);
  }

  /** To be called before the request ends, or messages could come before the handler is there. */
  public static <Q, A> Future<Outcome<A>> outcome(GrpcClientRequest<Q, A> request) {
    return request.response().compose(PublicPort::collect);
  }

  public static <Q, A> Future<Outcome<A>> collect(GrpcClientResponse<Q, A> response) {
    var responses = new ArrayList<A>();
    response.handler(responses::add);
    return response
        .end()
        .recover(e -> response.status() == null ? Future.failedFuture(e) : Future.succeededFuture())
        .map(v ->
            new Outcome<>(response.status(), message(response), responses, response.trailers()));
  }

  /** The client finds it in the header only; after messages it comes in the trailer. */
  private static String message(GrpcClientResponse<?, ?> response) {
    String inTrailer = response.trailers().get("grpc-message");
    return response.statusMessage() != null || inTrailer == null
        ? response.statusMessage()
        : java.net.URLDecoder.decode(inTrailer, java.nio.charset.StandardCharsets.UTF_8);
  }

  public static ServiceMethod<Buffer, Buffer> raw(String service, String method) {
    return ServiceMethod.client(
        io.vertx.grpc.common.ServiceName.create(service),
        method,
        io.vertx.grpc.common.GrpcMessageEncoder.IDENTITY,
        io.vertx.grpc.common.GrpcMessageDecoder.IDENTITY);
  }

  @Override
  public void close() throws Exception {
    await(vertx.close());
  }
}
