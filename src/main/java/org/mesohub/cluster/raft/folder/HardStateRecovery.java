package org.mesohub.cluster.raft.folder;

import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.mesohub.cluster.raft.RaftAdmin;
import org.mesohub.cluster.raft.RaftConfig;
import org.mesohub.support.disk.DurableFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inspects and repairs Ratis' files of Raft's hard state (term and vote) and of the voter
 * configuration. On a full disk Ratis 3.3 replaces them with empty files, which loses their content
 * while the log is intact.
 */
public final class HardStateRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(HardStateRecovery.class);
  private static final String VOTE = "raft-meta";
  private static final String VOTERS = "raft-meta.conf";

  /** Upper bound of elections without a log entry: two per second for seventy years. */
  private static final long ELECTIONS_MAX = 1L << 32;

  private HardStateRecovery() {}

  static Path voteFile(Path group) {
    return group.resolve(LogFiles.CURRENT).resolve(VOTE);
  }

  static Path votersFile(Path group) {
    return group.resolve(LogFiles.CURRENT).resolve(VOTERS);
  }

  /** The stored term; empty when its file is missing or Ratis could not parse it. */
  public static OptionalLong term(Path group) {
    var stored = new Properties();
    try (Reader in = Files.newBufferedReader(voteFile(group))) {
      stored.load(in);
      return stored.containsKey("votedFor")
          ? OptionalLong.of(Long.parseLong(stored.getProperty("term", "")))
          : OptionalLong.empty();
    } catch (IOException | IllegalArgumentException e) {
      return OptionalLong.empty();
    }
  }

  /** Ids of the voters in a configuration entry. */
  static Set<String> voters(LogEntryProto configuration) {
    return configuration.getConfigurationEntry().getPeersList().stream()
        .map(peer -> peer.getId().toStringUtf8())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Writes the hard state of a log whose last entry made a node its only voter. */
  public static void writeSoleVoter(Path group, String nodeId, long term, long index)
      throws IOException {
    RaftPeer self = RaftAdmin.peer(new RaftConfig.Voter(nodeId, true));
    LogEntryProto entry =
        LogEntryProto.newBuilder()
            .setTerm(term)
            .setIndex(index)
            .setConfigurationEntry(
                RaftConfigurationProto.newBuilder().addPeers(self.getRaftPeerProto()))
            .build();
    DurableFile.write(votersFile(group), ByteBuffer.wrap(entry.toByteArray()));
    writeVote(group, nodeId, term);
  }

  /** Whether the vote or the voters of a log are lost. */
  public static boolean isLost(Path group) throws IOException {
    return isVoteLost(group) || areVotersLost(group);
  }

  static boolean isVoteLost(Path group) throws IOException {
    return isEmpty(voteFile(group));
  }

  public static boolean areVotersLost(Path group) throws IOException {
    return isEmpty(votersFile(group));
  }

  private static boolean isEmpty(Path file) throws IOException {
    return Files.exists(file) && Files.size(file) == 0;
  }

  /** Repairs the lost hard state of a sole voter, which cannot have voted for another node. */
  static void repairSoleVoter(Path group, String nodeId, long clockMicros) throws IOException {
    if (!isLost(group)) {
      return;
    }
    if (areVotersLost(group)) {
      Files.delete(votersFile(group));
    }
    resumeInLaterTerm(group, nodeId, 0, clockMicros);
  }

  /**
   * Lets a node vote again, in a term above any in which it can have voted, so that its lost votes
   * remain valid. The term is {@link #ELECTIONS_MAX} past the last known one, plus the clock, so
   * that it differs if the vote is lost again before that term reaches the log.
   *
   * @param knownTerm the highest term reported by other members
   */
  public static void resumeInLaterTerm(Path group, String nodeId, long knownTerm, long clockMicros)
      throws IOException {
    long last = Math.max(knownTerm, LogFiles.lastTerm(group));
    long term = last + ELECTIONS_MAX + Math.max(0, clockMicros / 1_000);
    LOG.warn(
        "the Raft term and vote in {} were lost on a full disk; the log is intact; resuming in"
            + " term {}",
        group,
        term);
    writeVote(group, nodeId, term);
  }

  private static void writeVote(Path group, String nodeId, long term) throws IOException {
    String text = "term=" + term + "\nvotedFor=" + nodeId + "\n";
    DurableFile.write(voteFile(group), ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
  }
}
