package org.mesohub.cli.client;

import static java.util.stream.Collectors.joining;

import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcErrorException;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.common.ServiceMethod;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.config.HostPort;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.grpc.StatusText;
import org.mesohub.http.PartialPolicy;
import org.mesohub.proto.v1.ClusterServiceGrpcClient;
import org.mesohub.proto.v1.ClusterStatusRequest;
import org.mesohub.proto.v1.ClusterStatusResponse;
import org.mesohub.support.rpc.CheckedClient;
import org.mesohub.support.tls.ClusterTrust;
import org.mesohub.support.tls.TlsDiagnosis;

/**
 * A connection to one node, or to one of several nodes of a cluster: addresses, credentials,
 * limits, and what failures mean. Commands call it from their own threads; everything it receives
 * is handled on its one event loop. Failures are {@link CallException}s.
 */
public final class NodeClient implements AutoCloseable {
  /** Batches of 65,536 rows with many columns stay below. */
  private static final long MESSAGE_BYTES_MAX = 32L << 20;

  /** Windows below this halve the rate of uploads even on loopback. */
  private static final int STREAM_WINDOW_BYTES = 4 << 20;

  private static final int CONNECTION_WINDOW_BYTES = 8 << 20;

  /** The node cuts an error to this; that of a put may contain a column mapping. */
  private static final int HEADER_BYTES_MAX = 32 << 10;

  private static final int CONNECT_MILLIS_MAX = 5_000;

  private static final long LEARN_MILLIS = 5_000;

  /** A node that takes longer to open a call or to list the members is taken to hang. */
  private static final long HANG_MILLIS = 10_000;

  private final ContactPoints contacts;
  private final @Nullable String token;
  private final Duration silenceMax;
  private final boolean trusts;
  private final Vertx vertx;

  /** Each has one connection. A shared client would pool them by name, whatever the address. */
  private final Map<Target, List<GrpcClient>> clients = new ConcurrentHashMap<>();

  /** Connections for {@code Contacts}, which must not queue behind an upload on a slow link. */
  private final Map<Target, List<GrpcClient>> probes = new ConcurrentHashMap<>();

  /** The unanswered calls that another member could serve. */
  private final Map<Promise<?>, GrpcClientRequest<?, ?>> pending = new ConcurrentHashMap<>();

  /** The {@link ReleaseCheck} of each node that has passed it, or is about to respond. */
  private final Map<Target, Future<Boolean>> releaseChecks = new ConcurrentHashMap<>();

  private final Supplier<List<GrpcClient>> newClients;

  private final AtomicInteger calls = new AtomicInteger();
  private volatile boolean fresh;
  private volatile boolean closed;
  private volatile @Nullable String maxCopyAge;

  private record Target(HostPort node, InetSocketAddress address) {}

  public NodeClient(HostPort node, @Nullable String token, Duration silenceMax) {
    this(List.of(node), token, null, silenceMax, 1);
  }

  public NodeClient(List<HostPort> nodes, @Nullable String token, Duration silenceMax) {
    this(nodes, token, null, silenceMax, 1);
  }

  /**
   * @param nodes at least one; the first is called until it fails
   * @param token bearer token, null for none
   * @param trust whose certificates are believed; null: plain text
   * @param silenceMax longest wait for any single thing
   * @param connections to each node, used in turn; servers take only so many calls on one
   */
  public NodeClient(
      List<HostPort> nodes,
      @Nullable String token,
      @Nullable ClusterTrust trust,
      Duration silenceMax,
      int connections) {
    this.contacts = new ContactPoints(nodes, token != null && trust == null, this::lookUp);
    this.token = token;
    this.silenceMax = silenceMax;
    this.trusts = trust != null;
    this.vertx =
        Vertx.vertx(
            new VertxOptions()
                .setEventLoopPoolSize(1)
                .setWorkerPoolSize(1)
                .setInternalBlockingPoolSize(1)
                .setFileSystemOptions(
                    new FileSystemOptions()
                        .setFileCachingEnabled(false)
                        .setClassPathResolvingEnabled(false)));
    var http =
        new HttpClientOptions()
            .setProtocolVersion(HttpVersion.HTTP_2)
            .setHttp2ClearTextUpgrade(false)
            .setConnectTimeout(CONNECT_MILLIS_MAX)
            .setInitialSettings(
                new Http2Settings()
                    .setInitialWindowSize(STREAM_WINDOW_BYTES)
                    .setMaxHeaderListSize(HEADER_BYTES_MAX))
            .setHttp2ConnectionWindowSize(CONNECTION_WINDOW_BYTES);
    if (trust != null) {
      trust.secure(http, null, true);
    }
    var grpc = new GrpcClientOptions().setMaxMessageSize(MESSAGE_BYTES_MAX);
    this.newClients =
        () ->
            IntStream.range(0, connections)
                .<GrpcClient>mapToObj(
                    i -> new CheckedClient(vertx, grpc, vertx.createHttpClient(http)))
                .toList();
  }

  /** The node that is called now. */
  public HostPort node() {
    return contacts.nodes().get(0);
  }

  /** After a failure, calls the next node from now on, or the next address of the only one. */
  public void moveOn() {
    contacts.leave(node());
  }

  /** Calls the next node from now on, to spread load. */
  public void rotate() {
    contacts.rotate();
  }

  /**
   * Keeps learning the cluster's members, and fails over to them too. For commands that run long.
   */
  public void learnMembers() {
    open(ClusterServiceGrpcClient.Contacts)
        .compose(this::learn)
        .onComplete(done -> {
          if (!closed) {
            vertx.setTimer(LEARN_MILLIS, timer -> learnMembers());
          }
        });
  }

  private Future<?> learn(GrpcClientRequest<ClusterStatusRequest, ClusterStatusResponse> request) {
    String source = request.connection().remoteAddress().hostAddress();
    return status(request).onSuccess(status -> contacts.learn(source, status));
  }

  /** Has answers made anew from now on, whatever the node keeps of earlier ones. */
  public void fresh() {
    fresh = true;
  }

  /** Lets copies up to an age stand in for peers that are down; null leaves that to the node. */
  public NodeClient acceptingCopies(@Nullable String maxAge) {
    maxCopyAge = maxAge;
    return this;
  }

  public Vertx vertx() {
    return vertx;
  }

  public Duration silenceMax() {
    return silenceMax;
  }

  /** Opens a call, at the first node that can be reached, and adds the credentials. */
  public <Q, R> Future<GrpcClientRequest<Q, R>> open(ServiceMethod<R, Q> method) {

    List<HostPort> nodes = contacts.nodes();
    return firstOf(nodes, node -> connect(method, node, nodes.size() > 1))
        .recover(e -> Future.failedFuture(e instanceof CallException ? e : noneOf(nodes, e)));
  }

  private <Q, R> Future<GrpcClientRequest<Q, R>> connect(
      ServiceMethod<R, Q> method, HostPort node, boolean hasOthers) {
    return contacts
        .resolve(node)
        .compose(all ->
            firstOf(all, at -> dial(method, new Target(node, at), hasOthers || all.size() > 1)))
        .recover(e -> {
          contacts.leave(node);
          return Future.failedFuture(e);
        });
  }

  /**
   * The first attempt that succeeds. A diagnosed failure takes precedence over a node that is down.
   */
  private static <T, R> Future<R> firstOf(List<T> candidates, Function<T, Future<R>> attempt) {
    if (candidates.isEmpty()) {
      return Future.failedFuture("no usable address");
    }
    return attempt
        .apply(candidates.get(0))
        .recover(e ->
            firstOf(candidates.subList(1, candidates.size()), attempt)
                .recover(later -> Future.failedFuture(later instanceof CallException ? later : e)));
  }

  private Future<List<InetAddress>> lookUp(String host) {
    return vertx.executeBlocking(() -> List.of(InetAddress.getAllByName(host)), false);
  }

  private <Q, R> Future<GrpcClientRequest<Q, R>> dial(
      ServiceMethod<R, Q> method, Target target, boolean hasOthers) {
    contacts.dialling(target.node, target.address);
    Future<GrpcClientRequest<Q, R>> request =
        verify(target)
            .compose(member -> checkRelease(method, target))
            .compose(supported -> request(method, target));
    // A node that hangs still accepts connections.
    return (hasOthers ? request.timeout(HANG_MILLIS, TimeUnit.MILLISECONDS) : request)
        .onFailure(e -> abandonIfHung(SocketAddress.inetSocketAddress(target.address), e))
        .recover(e -> diagnose(target, e).compose(Future::failedFuture));
  }

  /** Precedes the first call to a node, so that an older one receives none. */
  private Future<?> checkRelease(ServiceMethod<?, ?> method, Target target) {
    if (!ReleaseCheck.appliesTo(method)) {
      return Future.succeededFuture();
    }
    return releaseChecks.compute(
        target,
        (key, last) ->
            last != null && (!last.isComplete() || Boolean.TRUE.equals(last.result()))
                ? last
                : request(ReleaseCheck.METHOD, target)
                    .compose(request -> ReleaseCheck.run(this, target.node, request)));
  }

  /** Precedes every call to a learned address, which another cluster may have taken over. */
  private Future<?> verify(Target target) {
    if (contacts.isGiven(target.node)) {
      return Future.succeededFuture();
    }
    return request(ClusterServiceGrpcClient.Contacts, target)
        // A refusal may be another cluster's, so it must not end the command.
        .compose(request -> status(request).otherwise(ClusterStatusResponse.getDefaultInstance()))
        .compose(status ->
            contacts.isMember(target.node, status)
                ? Future.succeededFuture()
                : Future.failedFuture(target.node + " does not respond as a member"));
  }

  private Future<ClusterStatusResponse> status(
      GrpcClientRequest<ClusterStatusRequest, ClusterStatusResponse> request) {
    Future<ClusterStatusResponse> status = answer(request);
    request.end(ClusterStatusRequest.getDefaultInstance());
    return status
        .timeout(HANG_MILLIS, TimeUnit.MILLISECONDS)
        .onFailure(e -> abandonIfHung(request.connection().remoteAddress(), e))
        .onFailure(e -> request.cancel());
  }

  /** After a timeout, fails the pending calls to an address, so that their senders fail over. */
  private void abandonIfHung(SocketAddress member, Throwable failure) {
    if (failure instanceof TimeoutException || failure instanceof ConnectTimeoutException) {
      pending.forEach((answer, request) -> {
        SocketAddress at = request.connection().remoteAddress();
        if (at.port() == member.port() && at.hostAddress().equals(member.hostAddress())) {
          answer.tryFail(CallException.lost("the member at " + at + " does not respond"));
          request.cancel();
        }
      });
    }
  }

  /** TLS verifies the name from which the address was resolved. */
  private <Q, R> Future<GrpcClientRequest<Q, R>> request(
      ServiceMethod<R, Q> method, Target target) {
    var pools = ClusterServiceGrpcClient.Contacts.equals(method) ? probes : clients;
    List<GrpcClient> pool = pools.computeIfAbsent(target, key -> newClients.get());
    return pool.get(Math.floorMod(calls.getAndIncrement(), pool.size()))
        .<Q, R>request(SocketAddress.inetSocketAddress(target.address), method)
        .map(request -> {
          if (token != null) {
            request.headers().set("authorization", "Bearer " + token);
          }
          if (maxCopyAge != null) {
            request.headers().set(PartialPolicy.MAX_COPY_AGE, maxCopyAge);
          }
          if (fresh) {
            request.headers().set("cache-control", "no-cache");
          }
          return request;
        });
  }

  private Future<Throwable> diagnose(Target target, Throwable failure) {
    String prefix = "cannot connect to " + target.node + ": ";
    return TlsDiagnosis.CLI
        .diagnose(vertx, SocketAddress.inetSocketAddress(target.address), trusts, failure)
        .map(problem -> problem.isEmpty() ? failure : unreachable(prefix + problem.get()));
  }

  /** A call with one request and one answer. */
  public <Q, R> Future<R> unary(ServiceMethod<R, Q> method, Q message) {
    return this.<Q, R>open(method)
        .compose(request -> {
          Future<R> answer = answer(request);
          request.end(message);
          return answer;
        });
  }

  /** {@link #unary} for a thread that may block. */
  public <Q, R> R call(ServiceMethod<R, Q> method, Q message) {
    return await(unary(method, message), silenceMax);
  }

  /** {@link #call} of what changes something: who hears no answer is not told that nothing did. */
  public <Q, R> R change(ServiceMethod<R, Q> method, Q message) {
    try {
      return call(method, message);
    } catch (CallException e) {
      throw e.ofChange();
    }
  }

  /** The one answer to a request; fails with the node's own text. */
  public <Q, R> Future<R> answer(GrpcClientRequest<Q, R> request) {
    Future<R> response =
        request.response().recover(e -> Future.failedFuture(lost(e))).compose(this::only);
    if (!contacts.hasSeveralMembers()) {
      return response;
    }
    Promise<R> answer = Promise.promise();
    pending.put(answer, request);
    response.onSuccess(answer::tryComplete).onFailure(answer::tryFail);
    return answer.future().onComplete(done -> pending.remove(answer));
  }

  private <Q, R> Future<R> only(GrpcClientResponse<Q, R> response) {
    Promise<R> promise = Promise.promise();
    var last =
        new Object() {
          @Nullable R message;
        };
    response.handler(message -> last.message = message);
    response.exceptionHandler(e -> promise.tryFail(lost(e)));
    response.endHandler(end -> {
      CallException failure = failure(response);
      R message = last.message;
      if (failure != null) {
        promise.tryFail(failure);
      } else if (message == null) {
        promise.tryFail(CallException.lost("the node ended the call without a response"));
      } else {
        promise.tryComplete(message);
      }
    });
    return promise.future();
  }

  /** What the trailers say, null when all went well. To be asked at the end of a response. */
  public @Nullable CallException failure(GrpcClientResponse<?, ?> response) {
    GrpcStatus status = response.status();
    if (status == GrpcStatus.OK) {
      return null;
    }
    if (status == GrpcStatus.UNIMPLEMENTED
        && StatusText.of(response).contains("SettingsService/")) {
      return CallException.of(
          status, "the node at " + node() + " runs a release without this command: upgrade it");
    }
    return status == null
        ? CallException.lost(
            "the connection to " + node() + " closed before the response was complete")
        : CallException.of(status, response);
  }

  /** What a broken call means once something was sent. */
  public CallException lost(Throwable e) {
    if (e instanceof CallException known) {
      return known;
    }
    if (e instanceof GrpcErrorException stated) {
      return CallException.of(
          stated.status(), "the node reset the call (" + stated.status().name() + ")");
    }
    String cause =
        isNotGrpc(e)
            ? "the response is not gRPC: a proxy must pass gRPC to a running node"
            : e.getMessage();
    return CallException.lost(
        "the connection to "
            + node()
            + " was lost ("
            + TlsDiagnosis.CLI.explain(e).orElse(cause)
            + ")");
  }

  static boolean isNotGrpc(@Nullable Throwable e) {
    return e instanceof CheckedClient.NotGrpcException;
  }

  static CallException unreachable(String message) {
    return new CallException(CallException.Kind.UNREACHABLE, "UNREACHABLE", message);
  }

  private CallException noneOf(List<HostPort> nodes, Throwable e) {
    return unreachable(
        "cannot reach a node at "
            + nodes.stream().map(HostPort::toString).collect(joining(", "))
            + ": "
            + why(e, trusts)
            + (isRefused(e) ? "; start one with 'mesohub serve', or" : ";")
            + " check --node or MESOHUB_NODE");
  }

  private static boolean isRefused(Throwable failure) {
    return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
  }

  /** Why there is no connection, as far as that is known. */
  static String why(Throwable failure, boolean trusts) {
    if (failure instanceof UnknownHostException) {
      return "no such host";
    }
    if (failure instanceof ConnectTimeoutException || failure instanceof TimeoutException) {
      return "connection timed out (the host may be down or behind a firewall)";
    }
    return isRefused(failure)
        ? "connection refused"
        : failure.getMessage() + (trusts ? "" : " (if the node uses TLS, pass --ca)");
  }

  /**
   * Blocks for a result; a result that does not come in time counts as {@link CallException#lost}.
   */
  public <T> T await(Future<T> future, Duration patience) {
    return await(
        future.toCompletionStage().toCompletableFuture(), patience, () -> node().toString());
  }

  public static <T> T await(CompletableFuture<T> future, Duration patience, Supplier<String> node) {
    try {
      return future.get(patience.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw CallException.lost(
          "no response from " + node.get() + " for " + patience.toMillis() + " ms; see --timeout");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof CallException call) {
        throw call;
      }
      throw new IllegalStateException("a call failed unexpectedly", e.getCause());
    } catch (InterruptedException e) {
      throw CliException.interrupted();
    }
  }

  /** Passes each message of a response stream to the action, on the calling thread. */
  public <Q, R> void forEach(ServiceMethod<R, Q> method, Q request, Consumer<R> action) {
    try (var messages = ResponseReader.open(this, method, request)) {
      for (R message = messages.next(); message != null; message = messages.next()) {
        action.accept(message);
      }
    }
  }

  /** Opens a call, and waits until it can be written to. */
  public <Q, R> GrpcClientRequest<Q, R> begin(ServiceMethod<R, Q> method) {
    return await(open(method), silenceMax);
  }

  /** Closes the connection; whatever is under way is cancelled. */
  @Override
  public void close() {
    closed = true;
    vertx.close();
  }
}
