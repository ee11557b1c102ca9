package org.mesohub.cluster.bus;

import java.io.IOException;
import java.util.Comparator;
import java.util.Iterator;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leader's log appender for one follower. One append or snapshot chunk is in flight at a time,
 * so that entries submitted meanwhile share the next one. Heartbeats are sent separately, so that a
 * follower that is slow to write does not presume its leader dead.
 *
 * <p>A failed append is sent again as it is: it moves no index, because only replies do.
 *
 * <p>Threading: everything except reply callbacks runs on the appender's own thread.
 */
final class StopAndWaitAppender extends LogAppenderBase {
  private static final Logger LOG = LoggerFactory.getLogger(StopAndWaitAppender.class);

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  /** A follower that has not responded for this long is not sent a snapshot. */
  private static final long UNRESPONSIVE_MILLIS = 1_000;

  /** Maximum wait for a signal, which bounds the time to notice a loss of leadership. */
  private static final long WAIT_MILLIS_MAX = 100;

  /**
   * A commit that no append has announced for so long is announced by a heartbeat: a follower
   * records in its commit mark only what it knows to be committed.
   */
  private static final long ANNOUNCE_MILLIS = 20;

  private record Append(
      AppendEntriesRequestProto request, CompletableFuture<AppendEntriesReplyProto> response) {}

  /** A snapshot transfer: the remaining chunks, and the response to the chunk in flight. */
  private record Install(
      SnapshotInfo snapshot,
      Iterator<InstallSnapshotRequestProto> chunks,
      CompletableFuture<InstallSnapshotReplyProto> response) {}

  private final EventBusRpc rpc;
  private @Nullable Append append;
  private @Nullable Install install;

  /** The latest heartbeat whose reply has arrived but is not yet processed. */
  private volatile @Nullable Append heartbeatReply;

  private long retryNanos = System.nanoTime();
  private boolean failing;
  private long announcedCommit = RaftLog.INVALID_LOG_INDEX;

  StopAndWaitAppender(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
    super(server, leader, follower);
    this.rpc = (EventBusRpc) server.getRaftServer().getServerRpc();
  }

  @Override
  public long getCallId() {
    return CallId.get();
  }

  @Override
  public Comparator<Long> getCallIdComparator() {
    return CallId.getComparator();
  }

  @Override
  public void run() throws InterruptedException, IOException {
    while (isRunning()) {
      processReplies();
      if (getHeartbeatWaitTimeMs() <= 0 || announceWaitMillis() <= 0) {
        sendHeartbeat();
      }
      if (append == null && install == null && System.nanoTime() - retryNanos >= 0) {
        sendNext();
      }
      getLeaderState().checkHealth(getFollower());
      long wait = Math.min(getHeartbeatWaitTimeMs(), announceWaitMillis());
      if (isRunning() && wait > 0 && !canSend()) {
        getEventAwaitForSignal().await(wait, TimeUnit.MILLISECONDS);
      }
    }
  }

  /** Time until a follower that has everything is sent the commit index. */
  private long announceWaitMillis() {
    return append == null
            && install == null
            && !hasAppendEntries()
            && announcedCommit < getRaftLog().getLastCommittedIndex()
        ? ANNOUNCE_MILLIS - getFollower().getLastRpcSendTime().elapsedTimeMs()
        : WAIT_MILLIS_MAX;
  }

  private boolean canSend() {
    return append == null
        && install == null
        && hasAppendEntries()
        && System.nanoTime() - retryNanos >= 0;
  }

  private void sendHeartbeat() throws IOException {
    resetHeartbeatTrigger();
    AppendEntriesRequestProto request = newAppendEntriesRequest(CallId.getAndIncrement(), true);
    send(request)
        .thenAccept(reply -> {
          heartbeatReply = new Append(request, CompletableFuture.completedFuture(reply));
          notifyLogAppender();
        });
  }

  private void sendNext() throws IOException {
    boolean bootstrapping = getLeaderState().isFollowerBootstrapping(getFollower());
    if (!hasAppendEntries() && !bootstrapping) {
      return;
    }
    SnapshotInfo snapshot = shouldInstallSnapshot();
    if (snapshot != null && isUnresponsive()) {
      retryLater(); // heartbeats detect the follower's return
      return;
    }
    if (snapshot != null) {
      LOG.info("node {} needs the snapshot of index {}", getFollowerId(), snapshot.getIndex());
      sendChunk(
          snapshot, newInstallSnapshotRequests(UUID.randomUUID().toString(), snapshot).iterator());
      return;
    }
    AppendEntriesRequestProto request = newAppendEntriesRequest(CallId.getAndIncrement(), false);
    if (request != null && request.getEntriesCount() > 0) {
      CompletableFuture<AppendEntriesReplyProto> response = send(request);
      append = new Append(request, response);
      response.whenComplete((reply, failure) -> notifyLogAppender());
    } else {
      retryLater(); // an entry is not readable yet, or purged just now
    }
  }

  private boolean isUnresponsive() {
    return getFollower().getLastRpcResponseTime().elapsedTimeMs() > UNRESPONSIVE_MILLIS;
  }

  private CompletableFuture<AppendEntriesReplyProto> send(AppendEntriesRequestProto request) {
    FollowerInfo follower = getFollower();
    Timestamp sent = Timestamp.currentTime();
    announcedCommit = request.getLeaderCommit();
    follower.updateLastRpcSendTime(request.getEntriesCount() == 0);
    return rpc.appendEntriesAsync(withSafeCommit(request))
        .whenComplete((reply, failure) -> {
          if (failure == null) {
            follower.updateLastRpcResponseTime();
            follower.updateLastRespondedAppendEntriesSendTime(sent);
            getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
          }
        });
  }

  /**
   * Ratis takes a request without a previous entry to follow index 0. A follower would commit one
   * entry more than it has compared, even one of an older term, and then refuse the leader's.
   */
  static AppendEntriesRequestProto withSafeCommit(AppendEntriesRequestProto request) {
    long compared = request.getEntriesCount() - 1L;
    return request.hasPreviousLog() || request.getLeaderCommit() <= compared
        ? request
        : request.toBuilder().setLeaderCommit(compared).build();
  }

  private void sendChunk(SnapshotInfo snapshot, Iterator<InstallSnapshotRequestProto> chunks) {
    getFollower().updateLastRpcSendTime(false);
    CompletableFuture<InstallSnapshotReplyProto> response = rpc.installSnapshotAsync(chunks.next());
    install = new Install(snapshot, chunks, response);
    response.whenComplete((reply, failure) -> {
      if (failure == null) {
        getFollower().updateLastRpcResponseTime();
      }
      notifyLogAppender();
    });
  }

  private void processReplies() {
    Append pending = append;
    if (pending != null && pending.response.isDone()) {
      append = null;
      onReply(pending, false);
    }
    Install chunk = install;
    if (chunk != null && chunk.response.isDone()) {
      install = null;
      onReply(chunk);
    }
    Append heartbeat = heartbeatReply;
    if (heartbeat != null) {
      heartbeatReply = null;
      onReply(heartbeat, true);
    }
  }

  private void onReply(Append sent, boolean heartbeat) {
    AppendEntriesReplyProto reply = replyOrNull(sent.response);
    if (reply == null) {
      return;
    }
    AppendEntriesRequestProto request = sent.request;
    long previous =
        request.hasPreviousLog() ? request.getPreviousLog().getIndex() : RaftLog.INVALID_LOG_INDEX;
    FollowerInfo follower = getFollower();
    switch (reply.getResult()) {
      case SUCCESS -> {
        long next = heartbeat ? previous + 1 : reply.getNextIndex();
        if (next > follower.getNextIndex() || next - 1 > follower.getMatchIndex()) {
          follower.updateMatchIndex(next - 1);
          follower.updateNextIndex(next);
          getLeaderState().onFollowerSuccessAppendEntries(follower);
        }
      }
      case NOT_LEADER -> onFollowerTerm(reply.getTerm());
      case INCONSISTENCY -> {
        long first = heartbeat ? RaftLog.INVALID_LOG_INDEX : request.getEntries(0).getIndex();
        // A heartbeat's reply must not override an index that a concurrent append has set.
        boolean idle = append == null && install == null;
        if (!heartbeat || (idle && follower.getNextIndex() == previous + 1)) {
          follower.setNextIndex(getNextIndexForInconsistency(first, reply.getNextIndex()));
        }
      }
      case UNRECOGNIZED -> LOG.warn("node {} sent a response of unknown type", getFollowerId());
    }
    getLeaderState().onAppendEntriesReply(this, reply);
  }

  private void onReply(Install chunk) {
    InstallSnapshotReplyProto reply = replyOrNull(chunk.response);
    if (reply == null) {
      return;
    }
    switch (reply.getResult()) {
      case NOT_LEADER -> onFollowerTerm(reply.getTerm());
      case SUCCESS, ALREADY_INSTALLED -> {
        if (chunk.chunks.hasNext()) {
          sendChunk(chunk.snapshot, chunk.chunks);
        } else {
          getFollower().setSnapshotIndex(chunk.snapshot.getIndex());
          getFollower().setAttemptedToInstallSnapshot();
          LOG.info(
              "node {} has the snapshot of index {}", getFollowerId(), chunk.snapshot.getIndex());
          getServer().getRaftServerMetrics().onSnapshotInstalled();
        }
      }
      default -> {
        LOG.warn("node {} did not install the snapshot: {}", getFollowerId(), reply.getResult());
        retryLater();
      }
    }
  }

  /** The reply, or null after a failure, which is logged once until the next success. */
  private <T> @Nullable T replyOrNull(CompletableFuture<T> response) {
    T reply = response.exceptionally(failure -> null).getNow(null);
    if (reply == null) {
      retryLater();
      if (!failing) {
        LOG.warn(
            "cannot replicate log entries to node {}: {}",
            getFollowerId(),
            response.handle((value, failure) -> String.valueOf(failure)).getNow(""));
      }
      failing = true;
    } else {
      failing = false;
    }
    return reply;
  }

  private void retryLater() {
    retryNanos = System.nanoTime() + RETRY_NANOS;
  }
}
