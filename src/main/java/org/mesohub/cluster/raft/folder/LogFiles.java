package org.mesohub.cluster.raft.folder;

import static org.apache.ratis.statemachine.impl.SimpleStateMachineStorage.SNAPSHOT_REGEX;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The segment and snapshot files in the folder of a Ratis log. */
public final class LogFiles {
  /** Sub-folder with segments and hard state. */
  public static final String CURRENT = "current";

  /** Sub-folder with snapshots. */
  public static final String SNAPSHOTS = "sm";

  private static final Logger LOG = LoggerFactory.getLogger(LogFiles.class);
  private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_(\\d+)|(\\d+)-(\\d+))");

  /**
   * A segment as its name describes it.
   *
   * @param lastIndex -1 for the open segment
   */
  public record SegmentFile(Path path, long firstIndex, long lastIndex) {
    boolean isOpen() {
      return lastIndex < 0;
    }

    /** Whether it has lost entries that were once complete on disk. */
    boolean isDamaged(LogSegmentScanner content) {
      return content.tail() == LogSegmentScanner.Tail.DAMAGED
          || (!isOpen() && content.entries() != lastIndex - firstIndex + 1);
    }
  }

  private LogFiles() {}

  /** The segments in index order. */
  public static List<SegmentFile> segments(Path group) throws IOException {
    List<SegmentFile> segments = new ArrayList<>();
    for (Path file : files(group.resolve(CURRENT))) {
      Matcher name = SEGMENT.matcher(file.getFileName().toString());
      if (name.matches()) {
        segments.add(
            name.group(1) != null
                ? new SegmentFile(file, Long.parseLong(name.group(1)), -1)
                : new SegmentFile(
                    file, Long.parseLong(name.group(2)), Long.parseLong(name.group(3))));
      }
    }
    segments.sort(Comparator.comparingLong(SegmentFile::firstIndex));
    return segments;
  }

  /** The snapshots, oldest first. */
  public static List<Path> snapshots(Path group) throws IOException {
    return files(group.resolve(SNAPSHOTS)).stream()
        .filter(file -> SNAPSHOT_REGEX.matcher(file.getFileName().toString()).matches())
        .sorted(Comparator.comparing(LogFiles::position))
        .toList();
  }

  /** Returns the position of a snapshot's last entry, parsed from its file name. */
  public static TermIndex position(Path snapshot) {
    return SimpleStateMachineStorage.getTermIndexFromSnapshotFile(snapshot.toFile());
  }

  /**
   * Finishes what a power cut or a full disk interrupted, in a log that {@link LogScan} found
   * sound: truncates a torn last entry, and writes the latest snapshot's missing checksum file.
   */
  static void repairInterruptedWrites(Path group) throws IOException {
    for (SegmentFile file : segments(group)) {
      if (file.isOpen()) {
        LogSegmentScanner segment = LogSegmentScanner.of(Files.readAllBytes(file.path));
        if (segment.tail() == LogSegmentScanner.Tail.TORN) {
          LOG.warn(
              "truncated the incomplete last entry of {}; no commit is recorded for it", file.path);
          truncate(file.path, segment.end());
        }
      }
    }
    for (Path snapshot : snapshots(group)) {
      if (!hasChecksum(snapshot) && SnapshotFile.readIfIntact(snapshot).isPresent()) {
        MD5FileUtil.computeAndSaveMd5ForFile(snapshot.toFile());
      } else if (!hasChecksum(snapshot)) {
        Files.deleteIfExists(checksumFile(snapshot).toPath()); // Ratis cannot parse an empty one
      }
    }
  }

  /** The latest term in the entries and snapshots of a log. */
  static long lastTerm(Path group) throws IOException {
    long term = 0;
    for (SegmentFile file : segments(group)) {
      for (LogEntryProto entry : LogSegmentScanner.intactEntries(Files.readAllBytes(file.path))) {
        term = Math.max(term, entry.getTerm());
      }
    }
    for (Path snapshot : snapshots(group)) {
      term = Math.max(term, position(snapshot).getTerm());
    }
    return term;
  }

  private static File checksumFile(Path snapshot) {
    return new File(snapshot + MD5FileUtil.MD5_SUFFIX);
  }

  /**
   * Whether a snapshot has a non-empty checksum file. A full disk can leave an empty one beside a
   * complete snapshot.
   */
  private static boolean hasChecksum(Path snapshot) {
    return checksumFile(snapshot).length() > 0;
  }

  /** Whether a snapshot's checksum file can be parsed, or is yet to be written. */
  static boolean hasReadableChecksum(Path snapshot) {
    try {
      return !hasChecksum(snapshot) || MD5FileUtil.readStoredMd5ForFile(snapshot.toFile()) != null;
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  /** Whether a snapshot matches its readable checksum file, or that is yet to be written. */
  static boolean matchesChecksum(Path snapshot) throws IOException {
    return !hasChecksum(snapshot)
        || MD5FileUtil.computeMd5ForFile(snapshot.toFile())
            .equals(MD5FileUtil.readStoredMd5ForFile(snapshot.toFile()));
  }

  static List<Path> files(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (var files = Files.list(folder)) {
      return files.toList();
    }
  }

  private static void truncate(Path file, long length) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(length).force(true);
    }
  }
}
