package org.mesohub.node.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.mesohub.cluster.raft.CatalogueImage;
import org.mesohub.cluster.raft.LogBootstrap;
import org.mesohub.cluster.raft.LogSalvage;
import org.mesohub.cluster.raft.LogWitness;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.query.local.Blocking;
import org.mesohub.storage.store.ChunkStore;
import org.mesohub.support.disk.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The commit mark and the newest checkpoint as a node finds them when it starts. Thread-safe. */
final class StoreWitness implements LogWitness {
  private static final Logger LOG = LoggerFactory.getLogger(StoreWitness.class);

  private final RaftConfig log;
  private final Checkpoints checkpoints;
  private final ChunkStore chunks;
  private volatile LogEvidence found;

  /**
   * Reads both; blocks.
   *
   * @param log names the node, its cluster and its data folder
   */
  StoreWitness(RaftConfig log, Checkpoints checkpoints, ChunkStore chunks) throws IOException {
    this.log = log;
    this.checkpoints = checkpoints;
    this.chunks = chunks;
    this.found =
        new LogEvidence(
            CommitMark.read(log.folder()),
            checkpoints.heads().stream().findFirst(),
            !Blocking.await(chunks.list(null, 1), "the store").isEmpty());
  }

  /** What was found at the start; nothing once the node is rejoining. */
  LogEvidence found() {
    return found;
  }

  @Override
  public List<Evidence> evidence() {
    return found.list();
  }

  @Override
  public boolean hasData() {
    return found.hasData();
  }

  @Override
  public void setAside(Path group, String reason) throws IOException {
    Optional<CatalogueImage> saved = checkpoints.readNewest();
    SetAside aside = pin(reason);
    aside.take(group, "raft/" + group.getFileName());
    if (saved.isPresent()) {
      LogBootstrap.saveSnapshot(aside.folder().resolve("raft"), log, saved.get());
    }
    report(aside, reason, LogSalvage.of(aside.folder().resolve("raft"), log).furthest());
  }

  /** Keeps a catalogue that is about to be overwritten in memory. */
  void setAside(CatalogueImage lost, String reason) throws IOException {
    SetAside aside = pin(reason);
    LogBootstrap.saveSnapshot(aside.folder().resolve("raft"), log, lost);
    report(aside, reason, lost);
  }

  private SetAside pin(String reason) throws IOException {
    SetAside aside = SetAside.create(log.folder(), Instant.now(), reason);
    aside.pin(chunks);
    return aside;
  }

  private static void report(SetAside aside, String reason, CatalogueImage image) {
    LOG.error(
        String.format(
            Locale.ROOT,
            "%s. Its catalogue (commit %d, %,d rows) is set aside in %s, and its chunks are kept"
                + " while that folder exists; see docs/operations/recovery.md, \"Commits set aside\"",
            reason,
            image.state().commit(),
            image.state().rows(),
            aside.folder()));
  }

  @Override
  public void reset() throws IOException {
    checkpoints.clear();
    Files.deleteIfExists(log.folder().resolve(CommitMark.FILE));
    DurableFile.syncFolder(log.folder());
    found = LogEvidence.NONE;
  }
}
