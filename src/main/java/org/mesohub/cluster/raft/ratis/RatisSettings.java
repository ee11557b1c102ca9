package org.mesohub.cluster.raft.ratis;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.RaftServerConfigKeys.Rpc;
import org.apache.ratis.server.RaftServerConfigKeys.Snapshot;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.cluster.raft.folder.BatchFrame;
import org.mesohub.support.heap.HeapPlan;

/** Builds the configuration of Ratis. */
public final class RatisSettings {

  /** Fits the largest entry with its length and checksum. */
  private static final int WRITE_BUFFER_BYTES = BatchFrame.RAFT_ENTRY_BYTES_MAX + (16 << 10);

  private static final String SEGMENT_SIZE = "4MB";

  /**
   * Zeros written ahead of the data in a segment. Linux may cache a step as one folio, all of which
   * each commit dirties; but the sync after each step also has to record the new length.
   */
  private static final String PREALLOCATED_SIZE = HeapPlan.IS_SMALL ? "4KB" : "64KB";

  /** The state machine reads what was just appended: two segments are enough. */
  private static final int CACHED_SEGMENTS = 2;

  private static final String CACHED_BYTES = "8MB";
  private static final int SNAPSHOTS_RETAINED = 2;

  /** Small enough that a snapshot chunk and its envelope fit in one bus frame. */
  private static final String SNAPSHOT_CHUNK_SIZE = "224KB";

  /** Lifetime of Ratis' cached replies; short, because the state machine deduplicates retries. */
  private static final int RETRY_CACHE_SECONDS = 2;

  /** A standalone node starts its first election immediately. */
  private static final Duration STANDALONE_FIRST_ELECTION_MIN = Duration.ofMillis(1);

  private static final Duration STANDALONE_FIRST_ELECTION_MAX = Duration.ofMillis(5);

  /**
   * Disables Ratis' pause thresholds, so that a node does not shut down, nor a sole voter step
   * down, after the machine was suspended. Must fit in an int of milliseconds.
   */
  private static final TimeDuration NEVER = TimeDuration.valueOf(20, TimeUnit.DAYS);

  private RatisSettings() {}

  public static RaftProperties of(RaftConfig config) {
    RaftProperties p = new RaftProperties();
    p.set("raft.rpc.type", config.rpc().type().getName());
    RaftServerConfigKeys.setStorageDir(p, List.of(config.raftFolder().toFile()));
    RaftServerConfigKeys.setRemovedGroupsDir(
        p, config.raftFolder().resolve("removed-groups").toFile());
    RaftServerConfigKeys.RetryCache.setExpiryTime(
        p, TimeDuration.valueOf(RETRY_CACHE_SECONDS, TimeUnit.SECONDS));
    log(p);
    snapshots(p, config.snapshots());
    elections(p, config);
    return p;
  }

  private static void log(RaftProperties p) {
    // Log metadata would add an entry per commit.
    Log.setLogMetadataEnabled(p, false);
    // Both asynchronous modes are off, so that an acknowledged entry is synced. The async flush
    // also ignores errors.
    Log.setUnsafeFlushEnabled(p, false);
    Log.setAsyncFlushEnabled(p, false);
    Log.setPreallocatedSize(p, SizeInBytes.valueOf(PREALLOCATED_SIZE));
    Log.setSegmentSizeMax(p, SizeInBytes.valueOf(SEGMENT_SIZE));
    Log.setSegmentCacheNumMax(p, CACHED_SEGMENTS);
    Log.setSegmentCacheSizeMax(p, SizeInBytes.valueOf(CACHED_BYTES));
    Log.setWriteBufferSize(p, SizeInBytes.valueOf(WRITE_BUFFER_BYTES));
    Log.Appender.setBufferByteLimit(p, SizeInBytes.valueOf(BatchFrame.RAFT_ENTRY_BYTES_MAX));
    Log.Appender.setSnapshotChunkSizeMax(p, SizeInBytes.valueOf(SNAPSHOT_CHUNK_SIZE));
    Log.Appender.setWaitTimeMin(p, TimeDuration.ZERO);
    Log.setPurgeUptoSnapshotIndex(p, true);
    // With a larger gap, a log of few large entries would not be purged.
    Log.setPurgeGap(p, 1);
    // A damaged entry is refused at start: continuing without it would lose acknowledged data
    // silently.
    Log.setCorruptionPolicy(p, Log.CorruptionPolicy.EXCEPTION);
  }

  private static void snapshots(RaftProperties p, RaftConfig.Snapshots snapshots) {
    Snapshot.setAutoTriggerEnabled(p, true);
    Snapshot.setAutoTriggerThreshold(p, snapshots.everyEntries());
    Snapshot.setTriggerWhenStopEnabled(p, snapshots.whenStopping());
    Snapshot.setRetentionFileNum(p, SNAPSHOTS_RETAINED);
  }

  private static void elections(RaftProperties p, RaftConfig config) {
    Rpc.setTimeoutMin(p, millis(config.election().timeoutMin()));
    Rpc.setTimeoutMax(p, millis(config.election().timeoutMax()));
    RaftServerConfigKeys.setCloseThreshold(p, NEVER);
    if (config.isAlone()) {
      Rpc.setFirstElectionTimeoutMin(p, millis(STANDALONE_FIRST_ELECTION_MIN));
      Rpc.setFirstElectionTimeoutMax(p, millis(STANDALONE_FIRST_ELECTION_MAX));
      RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(p, NEVER);
    } else {
      // A leader that stepped down may have the only complete log, so it must soon be eligible
      // again. Pre-vote prevents it from disrupting a live leader.
      RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(
          p, millis(config.election().timeoutMax()));
      // The first election disrupts no leader, so it ignores longer configured timeouts.
      Rpc.setFirstElectionTimeoutMin(p, millis(RaftConfig.Election.DEFAULT.timeoutMin()));
      Rpc.setFirstElectionTimeoutMax(p, millis(RaftConfig.Election.DEFAULT.timeoutMax()));
    }
  }

  private static TimeDuration millis(Duration duration) {
    return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
  }
}
