package org.mesohub.forward.query;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.grpc.common.GrpcStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.RelayedQuery;
import org.mesohub.forward.peer.PeerClient;
import org.mesohub.forward.peer.PeerFailure;
import org.mesohub.forward.peer.RemoteRowSource;
import org.mesohub.forward.peer.WaitBudget;
import org.mesohub.grpc.AnswerCall;
import org.mesohub.grpc.AnswerMessage;
import org.mesohub.grpc.BatchCodec;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.VersionCodec;
import org.mesohub.observation.Column;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.proto.v1.QueryHeader;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.AnswerCheck;
import org.mesohub.query.AnswerSources;
import org.mesohub.query.AnswerSources.Licensed;
import org.mesohub.query.AnswerSources.Source;
import org.mesohub.query.RowSources;
import org.mesohub.query.SumGrid;
import org.mesohub.query.VersionRead;
import org.mesohub.segment.Origin;

/**
 * A row source in another Mesohub cluster; rows are validated as they arrive and carry that
 * cluster's name. A few messages are buffered; beyond that, flow control holds the peer back.
 * Confined to the calling context. Fails with {@code PeerFailure}.
 */
public final class PeerRows implements RemoteRowSource, AnswerCall.Listener {
  /** Messages that wait here, and bytes of them from which on no more are asked for. */
  private static final int READ_AHEAD = 3;

  private static final long READ_AHEAD_BYTES = 1 << 20;

  /** More columns than any cluster has. */
  private static final int COLUMNS_MAX = 1 << 14;

  private final String peer;
  private final AnswerCheck check;
  private final WorkerExecutor workers;
  private final AnswerSources sources;
  private final WaitBudget patience;
  private final Queue<Arrived> arrived = new ArrayDeque<>();
  private long arrivedBytes;
  private boolean coming;
  private @Nullable AnswerCall call;

  /** Whether messages may come. */
  private boolean begun;

  private List<Column> columns = List.of();
  private VersionRead.@Nullable Context context;
  private List<PeerOutcome> others = List.of();
  private @Nullable Promise<@Nullable AnswerMessage> waiting;
  private @Nullable PeerFailure failure;
  private boolean ended;

  /** Whether the call itself has ended, so that nothing is left to be taken back. */
  private boolean over;

  /** Whether rows came without their sources, from an older release: all that it names count. */
  private boolean unattributed;

  private boolean summed;
  private boolean whole;
  private boolean closed;

  private record Arrived(AnswerMessage message, int bytes) {}

  /**
   * @param sources collects the sources of rows that do not carry them
   */
  public PeerRows(
      String peer,
      AnswerCheck check,
      WorkerExecutor workers,
      AnswerSources sources,
      WaitBudget patience) {
    this.peer = peer;
    this.check = check;
    this.workers = workers;
    this.sources = sources;
    this.patience = patience;
  }

  /**
   * Asks; completes when the peer begins to answer.
   *
   * @param elsewhere whether another endpoint is asked than the one that others are
   */
  public Future<Void> begin(PeerClient client, boolean elsewhere, RelayedQuery query) {
    return patience
        .await(
            client.openQuery(elsewhere).compose(opened -> ask(opened, query)),
            "it has not started to respond")
        .compose(answers -> message())
        .map(this::header)
        .andThen(
            header -> {
              SumGrid sums = query.sums();
              summed = sums != null && columns.equals(sums.columns());
            })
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
    others = FederationCodec.outcomes(header.getPeersList());
    context = header.hasVersions() ? VersionCodec.read(header.getVersions(), peer) : null;
    return header;
  }

  private Future<Void> ask(AnswerCall opened, RelayedQuery query) {
    call = opened;
    if (closed) {
      opened.cancel();
      return Future.failedFuture(given());
    }
    return opened
        .ask(query, patience.millisUntilDeadline(), this)
        .map(
            answers -> {
              begun = true;
              more();
              return answers;
            });
  }

  @Override
  public void ended(@Nullable GrpcStatus status, String text) {
    over = true;
    over(PeerClient.ended(status, text));
  }

  @Override
  public void broke(Throwable why) {
    over(PeerClient.failure(why));
  }

  /** Messages are never compressed between clusters: a few bytes could stand for any number. */
  @Override
  public void message(Buffer message, boolean compressed) {
    if (compressed) {
      over(new PeerFailure(State.REFUSED, "its response uses unsupported compression"));
      return;
    }
    try {
      arrived(new Arrived(AnswerMessage.passing(message), message.length()));
    } catch (ApiException e) {
      over(new PeerFailure(State.PARTIAL, "its response is invalid: " + e.getMessage()));
    }
  }

  @Override
  public List<Column> columns() {
    return columns;
  }

  @Override
  public List<PeerOutcome> others() {
    return others;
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

  /** One message after another, until there are rows that are wanted. */
  private void step(Promise<@Nullable AnswerBatch> promise) {
    message()
        .onComplete(
            message -> {
              if (message == null) {
                end(promise);
              } else if (whole || message.header() != null) {
                promise.tryFail(
                    new PeerFailure(State.PARTIAL, "its response is invalid: it has two headers"));
              } else if (message.isBatch()) {
                rows(message, promise);
              } else {
                if (message.progress() != null) {
                  others = FederationCodec.outcomes(message.progress().getPeersList());
                }
                take(message.end());
                step(promise);
              }
            },
            promise::tryFail);
  }

  private void end(Promise<@Nullable AnswerBatch> promise) {
    if (whole) {
      promise.tryComplete(null);
    } else {
      promise.tryFail(new PeerFailure(State.PARTIAL, "its response ended without an end marker"));
    }
  }

  private void take(@Nullable QueryEnd end) {
    if (end == null) {
      return;
    }
    whole = true;
    others = FederationCodec.outcomes(end.getPeersList());
    if (!unattributed) {
      return;
    }
    sources.include(
        end.getSourcesList().stream()
            .map(s -> new Source(named(s.getCluster()), s.getSource(), s.getLicence()))
            .toList(),
        end.getLicencesList().stream()
            .map(l -> new Licensed(named(l.getCluster()), l.getLicence(), l.getNetworksList()))
            .toList(),
        end.getMoreSources());
  }

  /** What nobody asked for takes of the patience, or an answer of it could go on for ever. */
  private void rows(AnswerMessage message, Promise<@Nullable AnswerBatch> promise) {
    long began = System.nanoTime();
    var singleRows = new AtomicInteger();
    workers
        .executeBlocking(
            () -> {
              AnswerBatch batch = named(message.batch(columns));
              if (batch.sources() == null) {
                unattributed = true;
                sources.add(batch);
              }
              AnswerBatch wanted = check.wanted(batch);
              if (wanted != null) {
                singleRows.set(summed ? SumGrid.singleRows(wanted.rows()) : wanted.rows().rows());
              }
              return wanted;
            },
            false)
        .onComplete(
            batch -> {
              if (batch != null) {
                patience.came(singleRows.get());
                promise.tryComplete(batch);
              } else if (patience.spend(System.nanoTime() - began)) {
                step(promise);
              } else {
                promise.tryFail(
                    new PeerFailure(State.TIMEOUT, "it sent rows that were not requested", true));
              }
            },
            e -> promise.tryFail(lie(e)));
  }

  private static PeerFailure lie(Throwable e) {
    return e instanceof ApiException || e instanceof IllegalArgumentException
        ? new PeerFailure(State.PARTIAL, "its response is invalid: " + e.getMessage())
        : new PeerFailure(State.PARTIAL, "its response could not be read: " + e);
  }

  private String named(String cluster) {
    return cluster.isEmpty() ? peer : cluster;
  }

  private AnswerBatch named(AnswerBatch batch) {
    RowSources ofRows = batch.sources();
    return new AnswerBatch(
        batch.rows(),
        batch.flags(),
        named(batch.origins(), peer),
        batch.origin(),
        ofRows == null ? null : ofRows.named(peer));
  }

  /** Origins of the cluster that answers under its name. */
  static List<Origin> named(List<Origin> origins, String answering) {
    var named = new ArrayList<Origin>(origins.size());
    for (Origin origin : origins) {
      named.add(
          origin.cluster().isEmpty()
              ? new Origin(
                  origin.commit(),
                  answering,
                  origin.originCommit(),
                  origin.originTimeMicros(),
                  origin.source(),
                  origin.licence())
              : origin);
    }
    return named;
  }

  /** The next message; null at the end. */
  private Future<@Nullable AnswerMessage> message() {
    Arrived next = arrived.poll();
    if (next != null) {
      arrivedBytes -= next.bytes();
      more();
      return Future.succeededFuture(next.message());
    }
    if (failure != null) {
      return Future.failedFuture(failure);
    }
    if (ended) {
      return Future.succeededFuture(null);
    }
    Promise<@Nullable AnswerMessage> promise = Promise.promise();
    waiting = promise;
    return patience.await(promise.future(), "no further rows arrived");
  }

  /** One message after the other: a peer decides how long they are. */
  private void more() {
    AnswerCall asked = call;
    if (asked != null
        && begun
        && !coming
        && arrived.size() < READ_AHEAD
        && arrivedBytes < READ_AHEAD_BYTES) {
      coming = true;
      asked.next();
    }
  }

  private void arrived(Arrived next) {
    coming = false;
    Promise<@Nullable AnswerMessage> promise = waiting;
    waiting = null;
    if (promise == null) {
      arrived.add(next);
      arrivedBytes += next.bytes();
      more();
    } else {
      more();
      promise.tryComplete(next.message());
    }
  }

  private void over(@Nullable PeerFailure why) {
    if (ended) {
      return;
    }
    ended = true;
    failure = why;
    Promise<@Nullable AnswerMessage> promise = waiting;
    waiting = null;
    if (promise != null) {
      if (why == null) {
        promise.tryComplete(null);
      } else {
        promise.tryFail(why);
      }
    }
  }

  private static PeerFailure given() {
    return new PeerFailure(State.PARTIAL, "the rest of the response was cancelled");
  }

  @Override
  public void close() {
    closed = true;
    arrived.clear();
    AnswerCall opened = call;
    over(given()); // before cancelling, which tells of itself
    if (!over && opened != null) {
      opened.cancel();
    }
  }
}
