package org.mesohub.cluster.raft;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;
import org.mesohub.cluster.raft.folder.HardStateRecovery;
import org.mesohub.cluster.raft.folder.Incarnation;
import org.mesohub.cluster.raft.folder.LogFiles;
import org.mesohub.cluster.raft.folder.LogScan;
import org.mesohub.cluster.raft.folder.RaftFolder;
import org.mesohub.cluster.raft.folder.SnapshotFile;
import org.mesohub.proto.internal.v1.Greeting.Standing;
import org.mesohub.storage.placement.Roster;
import org.mesohub.support.disk.DurableFile;

/** Offline access to the folder of a log, and the creation of a log from a recovered catalogue. */
public final class LogBootstrap {
  private LogBootstrap() {}

  /**
   * Locks the log, so that no node can open it; throws IllegalStateException if it is already open.
   */
  public static Closeable lock(Path data) throws IOException {
    Path folder = data.resolve("raft");
    return Files.isDirectory(folder) ? RaftFolder.lock(folder) : () -> {};
  }

  /** Whether a {@code raft} folder holds a log of the configured cluster. */
  public static boolean hasLog(Path raftFolder, RaftConfig config) {
    return Files.isDirectory(raftFolder.resolve(config.groupId().toString()));
  }

  /** Whether a folder {@code raft} holds a log of any cluster. */
  public static boolean hasAnyLog(Path raftFolder) throws IOException {
    return !RaftFolder.groups(raftFolder).isEmpty();
  }

  /**
   * Returns the owner recorded in a {@code raft} folder; empty if the record is missing or damaged.
   */
  public static Optional<LogOwner> owner(Path raftFolder) throws IOException {
    return RaftFolder.owner(raftFolder);
  }

  /**
   * Returns the problems that prevent a node from voting with its log; empty if there are none.
   *
   * @param soleVoter whether the node has no other members
   * @param hasData see {@link LogWitness#hasData}
   */
  public static List<String> problems(
      RaftConfig config, boolean soleVoter, List<LogWitness.Evidence> evidence, boolean hasData)
      throws IOException {
    return RaftFolder.problems(config, LogScan.of(config, soleVoter, soleVoter), evidence, hasData);
  }

  /** Returns the last membership stored in a data folder, or {@link Roster#NONE}. */
  public static Roster roster(Path data) {
    return new RosterFile(data).read();
  }

  /**
   * Writes a log that holds one snapshot and has this node as its only voter.
   *
   * @param config its folder must not hold a log
   * @param image ends with the entry that begins the new log, in a term that no node has used
   */
  public static void create(RaftConfig config, CatalogueImage image) throws IOException {
    long term = image.history().lastTerm();
    long index = image.history().lastIndex();
    Path group = config.groupFolder();
    Files.createDirectories(group.resolve(LogFiles.CURRENT));
    Path snapshot = writeSnapshot(group, image);
    MD5FileUtil.computeAndSaveMd5ForFile(snapshot.toFile());
    HardStateRecovery.writeSoleVoter(group, config.nodeId(), term, index);
    Roster roster = image.state().roster();
    if (!roster.isNone()) {
      new RosterFile(config.folder()).write(roster);
      // The epoch is a higher generation than any that a former member has seen.
      new Incarnation(UUID.randomUUID(), Standing.MEMBER, 0)
          .transition(config.raftFolder(), Standing.MEMBER, roster.epoch());
    }
    RaftFolder.writeIdentity(config);
    DurableFile.syncFolder(group);
  }

  /**
   * Saves a catalogue as a snapshot that {@link LogSalvage} finds.
   *
   * @param raftFolder a folder {@code raft} that no node opens
   */
  public static void saveSnapshot(Path raftFolder, RaftConfig config, CatalogueImage image)
      throws IOException {
    writeSnapshot(raftFolder.resolve(config.groupId().toString()), image);
  }

  private static Path writeSnapshot(Path group, CatalogueImage image) throws IOException {
    LogHistory history = image.history();
    Path file =
        Files.createDirectories(group.resolve(LogFiles.SNAPSHOTS))
            .resolve(
                SimpleStateMachineStorage.getSnapshotFileName(
                    history.lastTerm(), history.lastIndex()));
    SnapshotFile.write(
        file, 0, image.state().timeMicros(), image.encode().asReadOnlyByteBufferList());
    return file;
  }
}
