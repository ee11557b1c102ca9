package org.mesohub.cluster.raft;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.proto.RaftProtos.ServerRpcProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Replication progress, as one member knows it.
 *
 * @param followers on the leader, every other member by node id; otherwise empty
 * @param leaderContactMillis on a follower, the time since the leader's last message; otherwise
 *     empty
 * @param leaderCommit on a follower, the leader's last reported commit index, which may be beyond
 *     this node's log; otherwise -1. Also -1 until this node has applied an entry of the leader's
 *     term, since the leader may not know the commit index before that
 */
public record Progress(
    Map<String, Follower> followers, OptionalLong leaderContactMillis, long leaderCommit) {
  /**
   * A follower as the leader sees it.
   *
   * @param matchIndex last entry that it is known to have durably; -1 when none is known
   * @param lag entries of the leader's log that it is not known to have
   * @param contactMillis time since its last response
   */
  public record Follower(long matchIndex, long lag, long contactMillis) {}

  /**
   * At the leader: time since a majority of the voters, itself included, last responded; empty when
   * too few are known.
   */
  public OptionalLong quorumContactMillis(List<String> voters) {
    return LongStream.concat(
            LongStream.of(0),
            voters.stream()
                .map(followers::get)
                .filter(Objects::nonNull)
                .mapToLong(Follower::contactMillis))
        .sorted()
        .skip(voters.size() / 2)
        .findFirst();
  }

  static Progress of(RaftServer.Division division) {
    RoleInfoProto role = division.getInfo().getRoleInfoProto();
    if (role.hasFollowerInfo()) {
      return new Progress(
          Map.of(),
          role.getFollowerInfo().getLeaderInfo().hasId()
              ? OptionalLong.of(role.getFollowerInfo().getLeaderInfo().getLastRpcElapsedTimeMs())
              : OptionalLong.empty(),
          leaderCommit(division));
    }
    Map<String, Follower> followers = new TreeMap<>();
    long[] matchIndices = division.getInfo().getFollowerMatchIndices();
    List<ServerRpcProto> members = role.getLeaderInfo().getFollowerInfoList();
    if (matchIndices != null
        && matchIndices.length == members.size()) { // unequal during a membership change
      long last = division.getRaftLog().getNextIndex() - 1;
      for (int i = 0; i < matchIndices.length; i++) {
        followers.put(
            members.get(i).getId().getId().toStringUtf8(),
            new Follower(
                matchIndices[i],
                Math.max(0, last - matchIndices[i]),
                members.get(i).getLastRpcElapsedTimeMs()));
      }
    }
    return new Progress(followers, OptionalLong.empty(), -1);
  }

  private static long leaderCommit(RaftServer.Division division) {
    RaftPeerId leader = division.getInfo().getLeaderId();
    TermIndex applied = division.getStateMachine().getLastAppliedTermIndex();
    if (leader == null
        || applied == null
        || applied.getTerm() != division.getInfo().getCurrentTerm()) {
      return -1;
    }
    return division.getCommitInfos().stream()
        .filter(info -> info.getServer().getId().equals(leader.toByteString()))
        .mapToLong(CommitInfoProto::getCommitIndex)
        .findFirst()
        .orElse(-1);
  }
}
