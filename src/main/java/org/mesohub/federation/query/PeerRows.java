package org.mesohub.federation.query;

import com.google.protobuf.Message;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.common.GrpcStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.RelayedQuery;
import org.mesohub.api.routing.LinkNames;
import org.mesohub.federation.peer.LinkMessages;
import org.mesohub.federation.peer.PeerClient;
import org.mesohub.federation.peer.PeerFailure;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.RemoteRowSource;
import org.mesohub.federation.peer.WaitBudget;
import org.mesohub.grpc.AnswerCall;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerCheck;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.AnswerSources.Licensed;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.RowSources;
import org.mesohub.storage.scan.VersionRead;
import org.mesohub.storage.segment.Origin;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/**
 * A row source in another Mesohub cluster; rows are validated as they arrive and carry that
 * cluster's name. A few messages are buffered; beyond that, flow control holds the peer back.
 * Confined to the calling context. Fails with {@code PeerFailure}.
 */
public final class PeerRows implements RemoteRowSource, AnswerCall.Listener {
  /** No further message is requested while this many, or this many bytes, are buffered. */
  private static final int READ_AHEAD = 3;

  private static final long READ_AHEAD_BYTES = 1 << 20;

  /** Bytes times columns, a bound on its cells, up to which a first batch needs no worker. */
  private static final long INLINE_MAX = 1 << 18;

  /** More columns than any cluster has. */
  private static final int COLUMNS_MAX = 1 << 14;

  private final String peer;
  private final PeerTracker tracker;
  private final LinkNames names;
  private final NetworkReorder reorder;
  private final HeapPool.Reservation heap = HeapPool.PROCESS.reservation();
  private final AnswerCheck check;
  private final long commit;

  /** The networks that {@link #requireFollowed} has passed. */
  private final Set<String> followed = new HashSet<>();

  private final WorkerExecutor workers;

  private final WaitBudget budget;
  private final Queue<Buffered> buffer = new ArrayDeque<>();

  /**
   * Completes with the response headers. Fails on close, since the read pins a snapshot until then.
   */
  private final Promise<Void> responding = Promise.promise();

  private long bufferedBytes;
  private long receivedBytes;
  private long removedValues;
  private boolean decodedAny;
  private boolean requested;
  private @Nullable AnswerCall call;

  /** Whether the call has started, so that messages may be requested. */
  private boolean begun;

  private List<Column> columns = List.of();
  private VersionRead.@Nullable Context context;
  private List<PeerOutcome> downstream = List.of();
  private @Nullable Promise<@Nullable AnswerMessage> waiting;
  private @Nullable PeerFailure failure;
  private boolean finished;

  /** Whether the peer has ended the call, so that there is nothing to cancel. */
  private boolean callEnded;

  private boolean complete;
  private boolean closed;

  private record Buffered(AnswerMessage message, int bytes) {}

  /**
   * @param check validates the rows in the peer's names
   * @param commit see {@link FanOutPlan}
   */
  public PeerRows(
      PeerTracker tracker,
      NetworkReorder reorder,
      AnswerCheck check,
      WorkerExecutor workers,
      WaitBudget budget,
      long commit) {
    this.commit = commit;
    this.peer = tracker.cluster();
    this.tracker = tracker;
    this.names = reorder.names();
    this.reorder = reorder;
    this.check = check;
    this.workers = workers;

    this.budget = budget;
  }

  /**
   * Sends the query; completes when the header of the response has arrived.
   *
   * @param hedge whether to call the peer's next endpoint instead of its current one
   */
  public Future<Void> begin(PeerClient client, boolean hedge, RelayedQuery query) {
    Message request =
        LinkMessages.toRemote(
            tracker,
            names,
            FederationCodec.write(query).toBuilder().setAcceptsPacked(true).build());
    if (request == null) { // the peer can hold none of its networks
      complete = true;
      finished = true;
      return Future.succeededFuture();
    }
    client
        .openQuery(hedge)
        .compose(opened -> send(opened, request))
        .onComplete(responding::tryComplete, responding::tryFail);
    return budget
        .await(responding.future(), "it has not started to respond")
        .compose(started -> nextMessage())
        .map(this::header)
        .mapEmpty();
  }

  private QueryHeader header(@Nullable AnswerMessage first) {
    QueryHeader header = first == null ? null : first.header();
    if (header == null || header.getColumnsCount() > COLUMNS_MAX) {
      throw new PeerFailure(
          State.REFUSED,
          header == null
              ? "its response has no header"
              : "its response has " + header.getColumnsCount() + " columns");
    }
    columns = BatchCodec.columns(header.getColumnsList());
    downstream = FederationCodec.outcomes(header.getPeersList());
    context =
        header.hasVersions()
            ? VersionCodec.read(LinkMessages.toLocal(tracker, names, header.getVersions()), peer)
            : null;
    return header;
  }

  private Future<Void> send(AnswerCall opened, Message query) {
    call = opened;
    if (closed) {
      opened.cancel();
      return Future.failedFuture(cancelled());
    }
    return opened
        .ask(query.toByteArray(), budget.millisUntilDeadline(), this)
        .map(started -> {
          begun = true;
          requestMore();
          return started;
        });
  }

  @Override
  public void ended(@Nullable GrpcStatus status, String text) {
    callEnded = true;
    finish(PeerClient.ended(status, text));
  }

  @Override
  public void broke(Throwable cause) {
    finish(PeerClient.failure(cause));
  }

  /** Rejects gRPC's compression, by which a few bytes could expand to any size. */
  @Override
  public void message(Buffer message, boolean compressed) {
    if (compressed) {
      finish(new PeerFailure(State.REFUSED, "its response uses unsupported compression"));
      return;
    }
    try {
      Buffer plain = AnswerMessage.unpacked(message);
      receive(new Buffered(AnswerMessage.passing(plain), plain.length()));
    } catch (ApiException e) {
      finish(new PeerFailure(State.PARTIAL, "its response is invalid: " + e.getMessage()));
    }
  }

  @Override
  public List<Column> columns() {
    return columns;
  }

  @Override
  public long removedValues() {
    return removedValues;
  }

  @Override
  public List<PeerOutcome> downstreamOutcomes() {
    return downstream;
  }

  @Override
  public VersionRead.@Nullable Context context() {
    return context;
  }

  @Override
  public Future<@Nullable AnswerBatch> next() {
    Promise<@Nullable AnswerBatch> promise = Promise.promise();
    step(promise);
    return promise.future();
  }

  /** Reads messages until one has requested rows, or the response ends. */
  private void step(Promise<@Nullable AnswerBatch> promise) {
    if (reorder.hasNext()) {
      workers
          .<@Nullable AnswerBatch>executeBlocking(reorder::next, false)
          .onComplete(promise::tryComplete, e -> promise.tryFail(decodeFailure(e)));
      return;
    }
    nextMessage()
        .onComplete(
            message -> {
              if (message == null) {
                end(promise);
              } else if (complete || message.header() != null) {
                promise.tryFail(
                    new PeerFailure(State.PARTIAL, "its response is invalid: it has two headers"));
              } else if (message.isBatch()) {
                decode(message, promise);
              } else {
                if (message.progress() != null) {
                  downstream = FederationCodec.outcomes(message.progress().getPeersList());
                }
                acceptEnd(message.end());
                step(promise);
              }
            },
            promise::tryFail);
  }

  private void end(Promise<@Nullable AnswerBatch> promise) {
    if (complete) {
      heap.close();
      promise.tryComplete(null);
    } else {
      promise.tryFail(new PeerFailure(State.PARTIAL, "its response ended without an end marker"));
    }
  }

  private void acceptEnd(@Nullable QueryEnd end) {
    if (end == null) {
      return;
    }
    complete = true;
    reorder.flush();
    downstream = FederationCodec.outcomes(end.getPeersList());
    removedValues = Math.max(0, end.getRemovedValues());
  }

  /** Adds the sources that the end of a peer's response lists. */
  public static void credit(QueryEnd end, String peer, AnswerSources sources) {
    UnaryOperator<String> qualify = cluster -> cluster.isEmpty() ? peer : cluster;
    sources.include(
        end.getSourcesList().stream()
            .map(s -> new Source(qualify.apply(s.getCluster()), s.getSource(), s.getLicence()))
            .toList(),
        end.getLicencesList().stream()
            .map(l ->
                new Licensed(qualify.apply(l.getCluster()), l.getLicence(), l.getNetworksList()))
            .toList(),
        end.getMoreSources());
  }

  /** Time spent on unrequested rows is charged to the budget, or a peer could send them forever. */
  private void decode(AnswerMessage message, Promise<@Nullable AnswerBatch> promise) {
    long began = System.nanoTime();
    var accepted = new AtomicInteger();
    Supplier<@Nullable AnswerBatch> decode =
        () -> {
          AnswerBatch wanted = check.wanted(qualify(message.batch(columns)));
          AnswerBatch batch = wanted == null ? null : LinkMessages.toLocal(names, wanted);
          if (batch != null) {
            requireFollowed(batch);

            accepted.set(batch.rows().rows());
            reorder.add(batch);
          }
          return reorder.next();
        };
    boolean quick = !decodedAny && receivedBytes * (columns.size() + 3) <= INLINE_MAX;
    decodedAny = true;
    Work.run(workers, quick, decode)
        .onComplete(
            batch -> {
              budget.creditRows(accepted.get());
              if (!heap.growTo(reorder.heldBytes())) {
                String text = HeapPlan.POOL.exceededBy("sorting its rows", "name one network");
                promise.tryFail(new PeerFailure(State.PARTIAL, text, false));
              } else if (batch != null) {
                promise.tryComplete(batch);
              } else if (budget.spend(System.nanoTime() - began)) {
                step(promise);
              } else {
                promise.tryFail(
                    new PeerFailure(State.TIMEOUT, "it sent rows that were not requested", true));
              }
            },
            e -> promise.tryFail(decodeFailure(e)));
  }

  private void requireFollowed(AnswerBatch batch) {
    for (StationKey station : batch.rows().stations()) {
      String network = station.network();
      if (followed.add(network) && tracker.awaitsRename(network, commit)) {
        throw new PeerFailure(
            State.PARTIAL,
            "network %s has a new name, and the rules or the copy here have not followed yet: try again, and see mesohub status if it lasts"
                .formatted(network),
            false);
      }
    }
  }

  private static PeerFailure decodeFailure(Throwable e) {
    if (e instanceof PeerFailure failure) {
      return failure;
    }
    return e instanceof ApiException || e instanceof IllegalArgumentException
        ? new PeerFailure(State.PARTIAL, "its response is invalid: " + e.getMessage())
        : new PeerFailure(State.PARTIAL, "its response could not be read: " + e);
  }

  private AnswerBatch qualify(AnswerBatch batch) {
    RowSources rowSources = batch.sources();
    return new AnswerBatch(
        batch.rows(),
        batch.flags(),
        qualify(batch.origins(), peer),
        batch.origin(),
        rowSources == null ? null : rowSources.named(peer));
  }

  /** Fills in the responding cluster's id in the origins that name no cluster. */
  static List<Origin> qualify(List<Origin> origins, String cluster) {
    var named = new ArrayList<Origin>(origins.size());
    for (Origin origin : origins) {
      named.add(
          origin.cluster().isEmpty()
              ? new Origin(
                  origin.commit(),
                  cluster,
                  origin.originCommit(),
                  origin.originTimeMicros(),
                  origin.source(),
                  origin.licence())
              : origin);
    }
    return named;
  }

  /** The next message; null at the end. */
  private Future<@Nullable AnswerMessage> nextMessage() {
    Buffered next = buffer.poll();
    if (next != null) {
      bufferedBytes -= next.bytes();
      requestMore();
      return Future.succeededFuture(next.message());
    }
    if (failure != null) {
      return Future.failedFuture(failure);
    }
    if (finished) {
      return Future.succeededFuture(null);
    }
    Promise<@Nullable AnswerMessage> promise = Promise.promise();
    waiting = promise;
    return budget.await(promise.future(), "no further rows arrived");
  }

  /** Requests one message at a time, because the peer decides how large each is. */
  private void requestMore() {
    AnswerCall current = call;
    if (current != null
        && begun
        && !requested
        && buffer.size() < READ_AHEAD
        && bufferedBytes < READ_AHEAD_BYTES) {
      requested = true;
      current.next();
    }
  }

  private void receive(Buffered next) {
    receivedBytes += next.bytes();
    requested = false;
    Promise<@Nullable AnswerMessage> promise = waiting;
    waiting = null;
    if (promise == null) {
      buffer.add(next);
      bufferedBytes += next.bytes();
      requestMore();
    } else {
      requestMore();
      promise.tryComplete(next.message());
    }
  }

  private void finish(@Nullable PeerFailure cause) {
    if (finished) {
      return;
    }
    finished = true;
    failure = cause;
    Promise<@Nullable AnswerMessage> promise = waiting;
    waiting = null;
    if (promise != null) {
      if (cause == null) {
        promise.tryComplete(null);
      } else {
        promise.tryFail(cause);
      }
    }
  }

  private static PeerFailure cancelled() {
    return new PeerFailure(State.PARTIAL, "the rest of the response was cancelled");
  }

  @Override
  public void close() {
    closed = true;
    heap.close();
    buffer.clear();
    AnswerCall opened = call;
    finish(cancelled()); // first, because cancelling reports a failure of its own
    if (!callEnded && opened != null) {
      opened.cancel();
    }
    responding.tryFail(cancelled());
  }
}
