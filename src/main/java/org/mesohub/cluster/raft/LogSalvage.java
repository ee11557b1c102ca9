package org.mesohub.cluster.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.mesohub.cluster.raft.folder.BatchFrame;
import org.mesohub.cluster.raft.folder.HardStateRecovery;
import org.mesohub.cluster.raft.folder.LogFiles;
import org.mesohub.cluster.raft.folder.LogSegmentScanner;
import org.mesohub.cluster.raft.folder.SnapshotFile;
import org.mesohub.storage.catalog.CatalogueState;

/** The intact snapshots and entries of a closed, possibly damaged log. */
public final class LogSalvage {
  private final List<Path> snapshots = new ArrayList<>();
  private final TreeMap<Long, LogEntryProto> entries = new TreeMap<>();
  private long lastTerm;

  private LogSalvage() {}

  /**
   * Reads the log of a cluster.
   *
   * @param raftFolder the folder {@code raft} of a node, or a copy of it; may be absent
   */
  public static LogSalvage of(Path raftFolder, RaftConfig config) throws IOException {
    Path group = raftFolder.resolve(config.groupId().toString());
    var salvage = new LogSalvage();
    salvage.snapshots.addAll(LogFiles.snapshots(group));
    for (LogFiles.SegmentFile file : LogFiles.segments(group)) {
      for (LogEntryProto entry : LogSegmentScanner.intactEntries(Files.readAllBytes(file.path()))) {
        salvage.entries.merge(
            entry.getIndex(), entry, (one, other) -> one.getTerm() > other.getTerm() ? one : other);
        salvage.lastTerm = Math.max(salvage.lastTerm, entry.getTerm());
      }
    }
    salvage.lastTerm = Math.max(salvage.lastTerm, HardStateRecovery.term(group).orElse(0));
    return salvage;
  }

  /** The catalogue in a snapshot file; empty when the file is damaged. */
  public static Optional<CatalogueImage> snapshot(Path file) throws IOException {
    TermIndex position = LogFiles.position(file);
    return SnapshotFile.readIfIntact(file)
        .map(snapshot -> CatalogueImage.decode(snapshot.state()))
        .map(image -> image.history().lastIndex() < 0 ? image.at(position) : image);
  }

  /** The latest term that the log is known to have reached. */
  public long lastTerm() {
    return lastTerm;
  }

  public int entriesAfter(long index) {
    return entries.tailMap(index, false).size();
  }

  /** Whether the salvaged entries diverge from a history. */
  public boolean conflictsWith(LogHistory history) {
    LogHistory known = LogHistory.EMPTY;
    for (LogEntryProto entry : entries.values()) {
      // A term's stamp is known only if its entries are present from the first one.
      boolean stampKnown =
          entry.getIndex() == known.lastIndex() + 1
              || (entry.getTerm() != known.lastTerm() && beginsTermOfSoleVoter(entry));
      long stamp = stampKnown ? BatchFrame.stamp(entry) : LogHistory.UNKNOWN_STAMP;
      known = known.with(entry.getTerm(), entry.getIndex(), stamp);
    }
    return known.conflictsWith(history);
  }

  private static boolean beginsTermOfSoleVoter(LogEntryProto entry) {
    return entry.getConfigurationEntry().getPeersCount() == 1
        && entry.getConfigurationEntry().getOldPeersCount() == 0;
  }

  /**
   * Returns the latest catalogue that can be rebuilt from the log alone, possibly the empty one.
   */
  public CatalogueImage furthest() throws IOException {
    CatalogueImage furthest = replayOnto(CatalogueImage.EMPTY);
    for (Path file : snapshots) {
      Optional<CatalogueImage> base = snapshot(file);
      if (base.isPresent() && base.get().history().lastIndex() > furthest.history().lastIndex()) {
        furthest = replayOnto(base.get());
      }
    }
    return furthest;
  }

  /**
   * Applies the entries that follow an image, up to the first that is missing. Later entries are
   * conditional on the state that the missing one left, and cannot be applied without it.
   */
  public CatalogueImage replayOnto(CatalogueImage base) {
    if (conflictsWith(base.history())) {
      return base;
    }
    LogHistory history = base.history();
    CatalogueState state = base.state();
    for (LogEntryProto entry = entries.get(history.lastIndex() + 1);
        entry != null && entry.getTerm() >= history.lastTerm();
        entry = entries.get(history.lastIndex() + 1)) {
      if (entry.hasStateMachineLogEntry()) {
        BatchFrame frame =
            BatchFrame.decode(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
        for (byte[] command : frame.entries()) {
          state =
              CatalogueImage.apply(state, entry.getIndex(), frame.timeMicros(), command).state();
        }
      }
      history = history.with(entry.getTerm(), entry.getIndex(), BatchFrame.stamp(entry));
    }
    return new CatalogueImage(history, state);
  }
}
