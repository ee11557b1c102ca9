package org.mesohub.cluster.raft.ratis;

import static org.apache.ratis.util.MD5FileUtil.MD5_SUFFIX;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.LogHistory;
import org.mesohub.cluster.raft.LogStateMachine;
import org.mesohub.cluster.raft.LogStop;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.folder.BatchFrame;
import org.mesohub.cluster.raft.folder.ReplyFrame;
import org.mesohub.cluster.raft.folder.SnapshotFile;
import org.mesohub.support.disk.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts a {@link LogStateMachine} to Ratis: decodes batch frames, assigns each entry its index and
 * time, and stores snapshots. Deduplication is left to the state machine.
 *
 * <p>An entry's index counts entries, not Raft entries, so it is unique within a batch; it and the
 * time are part of every snapshot, hence equal on all nodes and in every replay. An index made of
 * the Raft index and a position in the batch would have gaps and a permanent limit. An entry that
 * cannot be applied stops the log of this node, because continuing would let its state differ from
 * the others'.
 *
 * <p>Threading: Ratis restores, applies and takes snapshots from one thread at a time.
 */
public final class StateMachineAdapter extends BaseStateMachine {
  /** Receives log events; called from Ratis' threads, must not block. */
  public interface Events {
    /** This node leads, and its state includes everything acknowledged before. */
    void leaderReady();

    void leaderChanged(RaftPeerId leader);

    /** This node is no longer the leader, and the new one is unknown. */
    void steppedDown();

    /** The log cannot continue: its disk failed or an entry cannot be applied. */
    void failed(LogStop stop, @Nullable Throwable cause);

    /** Ratis has closed the group. */
    void closed();

    /** The log since the last snapshot has grown over its limit. */
    void snapshotDue();
  }

  private static final Logger LOG = LoggerFactory.getLogger(StateMachineAdapter.class);

  /** Delay before a failed snapshot, such as on a full disk, is retried. */
  private static final long SNAPSHOT_RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Time spent applying entries from which a snapshot is due, since a restart spends it again. */
  private static final long REPLAY_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

  /** A large state is saved less often: snapshots take at most a fifth of the time of applying. */
  private static final int REPLAY_PER_SNAPSHOT = 5;

  public final AppliedIndex applied = new AppliedIndex();
  private final LogStateMachine machine;
  private final RaftConfig.Snapshots limits;
  private final LogHealth health;
  private final Events events;
  private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();

  /** Index of the last entry applied. */
  private volatile long opIndex;

  /** Time given to the last entry applied. */
  private long timeMicros = Long.MIN_VALUE;

  private volatile long bytesSinceSnapshot;
  private long nanosSinceSnapshot;
  private long snapshotNanos;
  private boolean snapshotRequested;
  private long snapshotFailedNanos;
  private boolean snapshotFailed;

  /** Whether an entry was applied in part only: the state is neither changed nor saved then. */
  private volatile boolean halted;

  /** Call id of the last request that this node put into its log as leader. */
  private volatile long appendedCallId = -1;

  public StateMachineAdapter(
      LogStateMachine machine, RaftConfig.Snapshots limits, LogHealth health, Events events) {
    this.machine = machine;
    this.limits = limits;
    this.health = health;
    this.events = events;
  }

  public long bytesSinceSnapshot() {
    return bytesSinceSnapshot;
  }

  /** Whether a request was appended to the log; valid only for the latest request. */
  boolean appended(long callId) {
    return appendedCallId == callId;
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage)
      throws IOException {
    super.initialize(server, group, raftStorage);
    // A copy of the data folder may have omitted an empty snapshot folder.
    deleteUnfinished(
        Files.createDirectories(raftStorage.getStorageDir().getStateMachineDir().toPath()));
    storage.init(raftStorage);
    getLifeCycle().startAndTransition(this::restoreLatest, IOException.class);
  }

  @Override
  public void pause() {
    getLifeCycle().transition(LifeCycle.State.PAUSING);
    getLifeCycle().transition(LifeCycle.State.PAUSED);
  }

  @Override
  public void reinitialize() throws IOException {
    storage.loadLatestSnapshot();
    getLifeCycle().startAndTransition(this::restoreLatest, IOException.class);
  }

  private void restoreLatest() throws IOException {
    SingleFileSnapshotInfo latest = storage.getLatestSnapshot();
    if (latest == null) {
      return;
    }
    SnapshotFile snapshot = SnapshotFile.read(latest.getFile().getPath());
    machine.restore(snapshot.state());
    machine.restored(latest.getTerm(), latest.getIndex());
    opIndex = snapshot.opIndex();
    timeMicros = snapshot.timeMicros();
    bytesSinceSnapshot = 0;
    setLastAppliedTermIndex(latest.getTermIndex());
    applied.advance(latest.getIndex());
    LOG.info("restored the state of log index {} from a snapshot", latest.getIndex());
  }

  private static void deleteUnfinished(Path folder) throws IOException {
    try (var files = Files.newDirectoryStream(folder, "*" + DurableFile.UNFINISHED)) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
  }

  @Override
  public SimpleStateMachineStorage getStateMachineStorage() {
    return storage;
  }

  @Override
  public TransactionContext preAppendTransaction(TransactionContext transaction) {
    appendedCallId = transaction.getClientRequest().getCallId();
    return transaction;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    if (halted) { // no caller is waiting, and Ratis would log each failure
      return CompletableFuture.completedFuture(Message.EMPTY);
    }
    LogEntryProto entry = transaction.getLogEntry();
    long started = System.nanoTime();
    try {
      ByteString data = entry.getStateMachineLogEntry().getLogData();
      ReplyFrame results = apply(BatchFrame.decode(data.asReadOnlyByteBuffer()));
      machine.advanced(entry.getTerm(), entry.getIndex(), BatchFrame.stamp(entry));
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      applied.advance(entry.getIndex());
      trackReplayCost(data.size(), System.nanoTime() - started);
      return CompletableFuture.completedFuture(
          Message.valueOf(UnsafeByteOperations.unsafeWrap(results.encode())));
    } catch (OutOfMemoryError e) { // nothing is wrong with the entry
      String reason = "out of memory while applying log entry %d".formatted(entry.getIndex());
      return halt(new LogStop(LogStop.Kind.SHUT_DOWN, reason), e);
    } catch (RuntimeException | Error e) {
      String reason =
          "log entry %d cannot be applied (%s); start a release that supports it"
              .formatted(entry.getIndex(), e.getMessage());
      return halt(new LogStop(LogStop.Kind.OTHER, reason), e);
    }
  }

  /**
   * Stops applying entries and reports the failure. Does not throw: in Ratis 3.3 a thread that
   * applies entries, and catches something while the group is being closed, spins for ever, and the
   * folder stays locked.
   */
  private CompletableFuture<Message> halt(LogStop stop, Throwable cause) {
    halted = true;
    events.failed(stop, cause);
    return CompletableFuture.failedFuture(cause);
  }

  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    if (!halted) {
      machine.advanced(term, index, LogHistory.NO_STAMP);
      super.notifyTermIndexUpdated(term, index);
      applied.advance(index);
    }
  }

  private ReplyFrame apply(BatchFrame frame) {
    timeMicros = Math.max(timeMicros, frame.timeMicros());
    List<byte[]> results = new ArrayList<>(frame.entries().size());
    for (byte[] entry : frame.entries()) {
      results.add(machine.apply(opIndex + 1, timeMicros, entry));
      opIndex++;
    }
    return new ReplyFrame(results);
  }

  private void trackReplayCost(int bytes, long nanos) {
    bytesSinceSnapshot += bytes;
    nanosSinceSnapshot += nanos;
    boolean slow =
        nanosSinceSnapshot >= Math.max(REPLAY_NANOS_MAX, REPLAY_PER_SNAPSHOT * snapshotNanos);
    if ((slow || bytesSinceSnapshot >= limits.everyBytes()) && !snapshotRequested) {
      snapshotRequested = true;
      events.snapshotDue();
    }
  }

  /**
   * Returns the Raft index of the new snapshot, up to which the log is purged. A failure leaves the
   * log unchanged.
   */
  @Override
  public long takeSnapshot() {
    snapshotRequested = false;
    if (halted
        || (snapshotFailed && System.nanoTime() - snapshotFailedNanos < SNAPSHOT_RETRY_NANOS)) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    long started = System.nanoTime();
    TermIndex last = getLastAppliedTermIndex();
    SingleFileSnapshotInfo before = storage.getLatestSnapshot();
    Path file = storage.getSnapshotFile(last.getTerm(), last.getIndex()).toPath();
    try {
      SnapshotFile.write(file, opIndex, timeMicros, machine.snapshot());
      FileInfo info = new FileInfo(file, MD5FileUtil.computeAndSaveMd5ForFile(file.toFile()));
      storage.updateLatestSnapshot(new SingleFileSnapshotInfo(info, last));
    } catch (IOException | RuntimeException | Error e) { // an error would close the log
      snapshotFailed = true;
      snapshotFailedNanos = System.nanoTime();
      LOG.error("no snapshot at log index {}, the log keeps growing", last.getIndex(), e);
      if (before == null || !before.getTermIndex().equals(last)) {
        discard(file);
      }
      health.snapshotFailed("the last snapshot failed (%s), the log keeps growing".formatted(e));
      return RaftLog.INVALID_LOG_INDEX;
    }
    snapshotFailed = false;
    health.snapshotDone();
    snapshotNanos = System.nanoTime() - started;
    nanosSinceSnapshot = 0;
    bytesSinceSnapshot = 0;
    return last.getIndex();
  }

  /**
   * Deletes a partial snapshot. On a full disk Ratis 3.3 leaves an empty checksum file, yet counts
   * the snapshot as retained and would delete the last good one first.
   */
  private static void discard(Path snapshot) {
    try {
      Files.deleteIfExists(snapshot.resolveSibling(snapshot.getFileName() + MD5_SUFFIX));
      Files.deleteIfExists(snapshot);
    } catch (IOException e) {
      LOG.warn("cannot remove the remains of {}", snapshot, e);
    }
  }

  @Override
  public void notifyLeaderReady() {
    if (!halted) {
      events.leaderReady();
    }
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId newLeader) {
    events.leaderChanged(newLeader);
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    events.steppedDown();
  }

  @Override
  public void notifyLogFailed(Throwable cause, LogEntryProto failedEntry) {
    Throwable root = cause;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    String reason =
        "the log cannot write to its disk (%s); check space, disk and the limits of the process"
            .formatted(root.getMessage());
    events.failed(LogStop.of(reason, cause), cause);
  }

  @Override
  public void close() {
    events.closed();
  }
}
