package org.mesohub.cluster.raft.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.LogHistory;
import org.mesohub.cluster.raft.LogWitness;
import org.mesohub.cluster.raft.RaftConfig;

/**
 * Reads a closed log as Ratis would, without changing it, and finds what Ratis would refuse or
 * silently accept: damaged files, missing entries, a log that is shorter than the node has
 * recorded, or a log with a different history.
 */
public final class LogScan {
  private final Path group;
  private final List<String> damage = new ArrayList<>();
  private LogHistory history = LogHistory.EMPTY;
  private long snapshotIndex = -1;
  private @Nullable LogEntryProto configuration;

  private LogScan(Path group) {
    this.group = group;
  }

  /** Scans the log of a node; one that is absent has no entries. */
  public static LogScan of(RaftConfig config) throws IOException {
    return of(config, config.voters().size() == 1, config.isAlone());
  }

  /**
   * @param soleVoter whether the node has no other members now
   * @param standalone whether it could not reach other voters that the log may name
   */
  public static LogScan of(RaftConfig config, boolean soleVoter, boolean standalone)
      throws IOException {
    var scan = new LogScan(config.groupFolder());
    scan.readSnapshots();
    scan.readSegments(soleVoter);
    scan.readHardState(config.nodeId(), standalone);
    return scan;
  }

  /** All entries on disk, committed or not, up to the first that is damaged or missing. */
  public LogHistory history() {
    return history;
  }

  /** Index up to which the entries on disk are known to be committed; -1 when none is. */
  public long committedIndex(List<LogWitness.Evidence> evidence) {
    return evidence.stream()
        .map(LogWitness.Evidence::history)
        .filter(history::contains)
        .mapToLong(LogHistory::lastIndex)
        .reduce(snapshotIndex, Math::max);
  }

  /** Why this log may lack entries that the node has acknowledged; empty when it is sound. */
  List<String> problems(List<LogWitness.Evidence> evidence) {
    List<String> problems = new ArrayList<>(damage);
    for (LogWitness.Evidence known : evidence) {
      if (history.conflictsWith(known.history())) {
        problems.add(
            "the log in %s does not match the history of %s".formatted(group, known.source()));
      } else if (!history.contains(known.history()) && damage.isEmpty()) {
        problems.add(
            "the log in %s %s, but %s is at index %d"
                .formatted(
                    group,
                    history.lastIndex() < 0
                        ? "is missing or empty"
                        : "ends at index " + history.lastIndex(),
                    known.source(),
                    known.history().lastIndex()));
      }
    }
    return problems;
  }

  private void readSnapshots() throws IOException {
    List<Path> snapshots = LogFiles.snapshots(group);
    for (Path file : snapshots) {
      // Ratis starts without any snapshot when it cannot parse the checksum file of one.
      if (!LogFiles.hasReadableChecksum(file)) {
        damage.add("the checksum file of snapshot %s is damaged".formatted(file));
      }
    }
    if (snapshots.isEmpty()) {
      return;
    }
    Path file = snapshots.getLast();
    SnapshotFile latest;
    try {
      latest = SnapshotFile.read(file);
    } catch (SnapshotFile.Damaged e) {
      damage.add(e.diagnosis);
      return;
    }
    if (damage.isEmpty() && !LogFiles.matchesChecksum(file)) {
      damage.add("snapshot %s is damaged".formatted(file));
      return;
    }
    TermIndex position = LogFiles.position(file);
    LogHistory recorded = LogHistory.parse(latest.state());
    if (recorded.lastIndex() >= 0 && recorded.lastIndex() != position.getIndex()) {
      damage.add("snapshot %s holds the state of index %d".formatted(file, recorded.lastIndex()));
      return;
    }
    snapshotIndex = position.getIndex();
    history =
        recorded.lastIndex() < 0 ? LogHistory.at(position.getTerm(), snapshotIndex) : recorded;
  }

  /**
   * @param soleVoter such a log never installs a snapshot, so that even the segments below its own
   *     have no gaps
   */
  private void readSegments(boolean soleVoter) throws IOException {
    long next = -1;
    for (LogFiles.SegmentFile file : LogFiles.segments(group)) {
      byte[] bytes = Files.readAllBytes(file.path());
      LogSegmentScanner segment = LogSegmentScanner.of(bytes);
      if (file.isDamaged(segment)) {
        damage.add("log file %s is damaged at byte %d".formatted(file.path(), segment.end()));
      }
      long expected = file.firstIndex();
      for (LogEntryProto entry : LogSegmentScanner.entries(bytes, segment.end())) {
        long index = entry.getIndex();
        boolean follows = next < 0 || index == next || (!soleVoter && index <= snapshotIndex + 1);
        if (index != expected++ || !follows || index > history.lastIndex() + 1) {
          if (damage.isEmpty()) {
            damage.add(
                "the entries before index %d of %s are missing".formatted(index, file.path()));
          }
          return;
        }
        history = history.with(entry.getTerm(), index, BatchFrame.stamp(entry));
        configuration = entry.hasConfigurationEntry() ? entry : configuration;
        next = index + 1;
      }
    }
  }

  private void readHardState(String nodeId, boolean standalone) throws IOException {
    if (history.lastIndex() < 0 || HardStateRecovery.isLost(group)) {
      return;
    }
    // A leader writes its term before its entries, and so does a follower.
    if (HardStateRecovery.term(group).orElse(-1) < history.lastTerm()) {
      damage.add(
          "the term in %s is damaged, missing or outdated"
              .formatted(HardStateRecovery.voteFile(group)));
    }
    Path file = HardStateRecovery.votersFile(group);
    LogEntryProto voters = configuration;
    if (Files.exists(file)) {
      LogEntryProto stored = parse(Files.readAllBytes(file));
      if (stored == null
          || stored.getConfigurationEntry().getPeersCount() == 0
          || (standalone && damage.isEmpty() && !isAmongEntries(stored))) {
        damage.add("the list of voters in %s is damaged or ahead of the log".formatted(file));
        return;
      }
      voters = voters == null || stored.getIndex() >= voters.getIndex() ? stored : voters;
    }
    if (standalone && voters != null && !HardStateRecovery.voters(voters).equals(Set.of(nodeId))) {
      damage.add(
          "the log in %s has the voters %s, but node %s is configured to run standalone"
              .formatted(group, HardStateRecovery.voters(voters), nodeId));
    }
  }

  private boolean isAmongEntries(LogEntryProto entry) {
    return history.contains(LogHistory.at(entry.getTerm(), entry.getIndex()));
  }

  private static @Nullable LogEntryProto parse(byte[] bytes) {
    try {
      return LogEntryProto.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      return null;
    }
  }
}
