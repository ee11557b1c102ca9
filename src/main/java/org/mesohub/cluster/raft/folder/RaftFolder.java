package org.mesohub.cluster.raft.folder;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.LogOwner;
import org.mesohub.cluster.raft.LogWitness;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.support.disk.DurableFile;

/**
 * The log's folder, held by this process alone and known to belong to this cluster and node.
 *
 * <pre>
 * raft/identity      format, cluster, node; written once the first log exists
 * raft/lock          held while the log is open
 * raft/retired       why this log must not vote again; normally absent
 * raft/[group id]/   Ratis: log segments, votes, snapshots
 * </pre>
 *
 * <p>Ratis would open every group it finds below its folder, so a foreign one is refused before it
 * starts.
 */
public final class RaftFolder implements AutoCloseable {
  static final String IDENTITY = "identity";
  private static final String LOCK = "lock";
  private static final String RETIRED = "retired";

  /** The next step for a log that no other node can replace. */
  public static final String RECOVER =
      "run 'mesohub recover --config FILE --dry-run' to see what can be recovered, or restore a"
          + " backup into an empty data folder";

  private final Path folder;
  private final FileChannel lockChannel;

  private long committedIndex = -1;

  private RaftFolder(Path folder, FileChannel lockChannel) {
    this.folder = folder;
    this.lockChannel = lockChannel;
  }

  /**
   * Locks and checks the folder; fails with IllegalStateException if it is in use, belongs to
   * another node or holds a sole voter's damaged log.
   */
  public static RaftFolder open(RaftConfig config, LogWitness witness, long clockMicros)
      throws IOException {
    Path folder = config.raftFolder();
    Files.createDirectories(folder);
    RaftFolder opened = new RaftFolder(folder, lock(folder));
    try {
      LogScan scan = LogScan.of(config);
      if (config.voters().size() == 1) {
        requireNoProblems(problems(config, scan, witness.evidence(), witness.hasData()));
        HardStateRecovery.repairSoleVoter(config.groupFolder(), config.nodeId(), clockMicros);
      } else {
        requireNoProblems(ownerProblem(config).stream().toList());
      }
      LogFiles.repairInterruptedWrites(config.groupFolder());
      opened.committedIndex = scan.committedIndex(witness.evidence());
      return opened;
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  /** Index up to which the log was known to be committed when it was opened; -1: none. */
  public long committedIndex() {
    return committedIndex;
  }

  /** Returns every problem of ownership or damage that prevents using a log with the store. */
  public static List<String> problems(
      RaftConfig config, LogScan scan, List<LogWitness.Evidence> evidence, boolean hasData)
      throws IOException {
    List<String> problems = new ArrayList<>();
    ownerProblem(config).ifPresent(problems::add);
    problems.addAll(damage(config, scan, evidence, hasData));
    return problems;
  }

  /** Returns the {@link #problems} that replacing the log from a quorum would solve. */
  public static List<String> damage(
      RaftConfig config, LogScan scan, List<LogWitness.Evidence> evidence, boolean hasData)
      throws IOException {
    List<String> problems = new ArrayList<>();
    retired(config).ifPresent(problems::add);
    problems.addAll(scan.problems(evidence));
    if (problems.isEmpty() && scan.history().lastIndex() < 0 && hasData) {
      problems.add(
          "the store holds data, but the log in %s is missing or empty"
              .formatted(config.raftFolder()));
    }
    return problems;
  }

  /** Throws IllegalStateException with the first problem, if any, and advice on recovery. */
  public static void requireNoProblems(List<String> problems) {
    if (!problems.isEmpty()) {
      throw new IllegalStateException(
          problems.get(0)
              + ". No data was changed. If a volume is not mounted or files were moved, put them"
              + " back; otherwise "
              + RECOVER);
    }
  }

  /** Records durably that this log must not vote again. */
  public static void retire(RaftConfig config, String reason) throws IOException {
    DurableFile.write(
        config.raftFolder().resolve(RETIRED),
        ByteBuffer.wrap(reason.getBytes(StandardCharsets.UTF_8)));
  }

  /** The reason given to {@link #retire}; empty for a log that may vote. */
  public static Optional<String> retired(RaftConfig config) throws IOException {
    return read(config.raftFolder().resolve(RETIRED));
  }

  /** Reads a UTF-8 file, replacing malformed bytes; empty if it does not exist. */
  private static Optional<String> read(Path file) throws IOException {
    return Files.exists(file)
        ? Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8))
        : Optional.empty();
  }

  public static FileChannel lock(Path folder) throws IOException {
    FileChannel channel =
        FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    @Nullable FileLock lock;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException e) {
      lock = null;
    }
    if (lock == null) {
      channel.close();
      throw new IllegalStateException(
          "log folder %s is in use by another node: stop that one or configure another data folder"
              .formatted(folder));
    }
    return channel;
  }

  /** Why the folder is not this node's, or has lost its log; empty when neither applies. */
  private static Optional<String> ownerProblem(RaftConfig config) throws IOException {
    Path folder = config.raftFolder();
    Path group = config.groupFolder();
    for (Path entry : groups(folder)) {
      if (!entry.equals(group)) {
        return Optional.of(
            "log folder %s holds the log %s of a cluster other than '%s': configure that cluster id or another data folder"
                .formatted(folder, entry.getFileName(), config.clusterId()));
      }
    }
    Path file = folder.resolve(IDENTITY);
    Optional<String> text = read(file);
    if (text.isEmpty()) {
      // A new folder, or a first start that was interrupted before anything was acknowledged.
      return Optional.empty();
    }
    LogOwner found = parseIdentity(file, text.get());
    if (found == null) {
      return Optional.of("file %s is damaged".formatted(file));
    }
    if (!found.cluster().equals(config.clusterId()) || !found.node().equals(config.nodeId())) {
      return Optional.of(
          "log folder %s belongs to node '%s' of cluster '%s', not to node '%s' of cluster '%s': correct the ids or configure another data folder"
              .formatted(
                  folder, found.node(), found.cluster(), config.nodeId(), config.clusterId()));
    }
    return Files.isDirectory(group)
        ? Optional.empty()
        : Optional.of("log folder %s has lost its log %s".formatted(folder, group.getFileName()));
  }

  /** Returns the owner in a folder's identity file; empty if the file is missing or damaged. */
  public static Optional<LogOwner> owner(Path folder) throws IOException {
    Path file = folder.resolve(IDENTITY);
    return read(file).map(text -> parseIdentity(file, text));
  }

  /**
   * Deletes the log, its identity, the peer incarnations and the retirement marker, but not this
   * node's incarnation.
   */
  public static void deleteLog(Path folder, Path group) throws IOException {
    Files.deleteIfExists(folder.resolve(IDENTITY));
    Files.deleteIfExists(folder.resolve(PeerIncarnations.FILE));
    if (Files.exists(group)) {
      try (var files = Files.walk(group)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
    Files.deleteIfExists(folder.resolve(RETIRED));
  }

  /** The folders of Ratis groups in a folder, which may be absent. */
  public static List<Path> groups(Path folder) throws IOException {
    return LogFiles.files(folder).stream()
        .filter(Files::isDirectory)
        .filter(RaftFolder::isGroup)
        .toList();
  }

  private static boolean isGroup(Path folder) {
    try {
      UUID.fromString(folder.getFileName().toString());
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** Writes the identity file unless it exists. */
  public void claim(RaftConfig config) throws IOException {
    if (!Files.exists(folder.resolve(IDENTITY))) {
      writeIdentity(config);
    }
  }

  public static void writeIdentity(RaftConfig config) throws IOException {
    String text =
        "format=%d%ncluster=%s%nnode=%s%n"
            .formatted(RaftConfig.FOLDER_FORMAT, config.clusterId(), config.nodeId());
    DurableFile.write(
        config.raftFolder().resolve(IDENTITY),
        ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public void close() throws IOException {
    lockChannel.close();
  }

  /** Null for a damaged file; fails for the format of a later release. */
  private static @Nullable LogOwner parseIdentity(Path file, String text) {
    String format = value(text, "format");
    String cluster = value(text, "cluster");
    String node = value(text, "node");
    if (format == null || cluster == null || node == null || !format.matches("[1-9][0-9]*")) {
      return null;
    }
    if (!format.equals(Integer.toString(RaftConfig.FOLDER_FORMAT))) {
      throw new IllegalStateException(
          "log folder %s has format %s, this release supports format %d: start a newer release on this folder. If none has used it, %s is damaged: remove that file"
              .formatted(file.getParent(), format, RaftConfig.FOLDER_FORMAT, file));
    }
    return new LogOwner(cluster, node);
  }

  private static @Nullable String value(String text, String key) {
    return text.lines()
        .filter(line -> line.startsWith(key + "="))
        .map(line -> line.substring(key.length() + 1))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the exception for a failed start, unwrapping an IllegalStateException that Ratis has
   * wrapped.
   */
  public static RuntimeException startFailure(Throwable failure) {
    for (Throwable t = failure; t != null; t = t.getCause()) {
      if (t instanceof IllegalStateException refusal && t.getCause() == null) {
        return refusal;
      }
    }
    return new IllegalStateException(
        "the log cannot start (%s): %s".formatted(failure.getMessage(), RECOVER), failure);
  }
}
