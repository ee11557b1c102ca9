package org.mesohub.cluster.raft.election;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.RaftAdmin;
import org.mesohub.cluster.raft.RaftConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The adapter through which {@code FastFailover} makes Ratis start an election. Only a leadership
 * transfer starts one immediately, so it sends that request on behalf of the leader that has
 * exited.
 */
public record RatisElectionTrigger(RaftServer server, RaftServer.Division division)
    implements FastFailover.LocalVoter {
  private static final Logger LOG = LoggerFactory.getLogger(RatisElectionTrigger.class);

  private static final long STARTED_MILLIS = ManagementFactory.getRuntimeMXBean().getStartTime();

  /** Enables fast failover; returns null for a standalone node. */
  public static @Nullable FastFailover startFailover(
      RaftConfig config, RaftServer server, RaftAdmin admin, RaftServer.Division division) {
    RaftConfig.Peers peers = config.rpc().peers();
    return peers == null
        ? null
        : new FastFailover(
            config.nodeId(),
            peers.calls(),
            admin::electorates,
            new RatisElectionTrigger(server, division),
            CompletableFuture::runAsync,
            CompletableFuture.delayedExecutor(FastFailover.PAUSE_MS, TimeUnit.MILLISECONDS));
  }

  @Override
  public long term() {
    return division.getInfo().getCurrentTerm();
  }

  @Override
  public String leader() {
    RaftPeerId leader = division.getInfo().getLeaderId();
    return leader == null || division.getInfo().getCurrentRole() != RaftPeerRole.FOLLOWER
        ? ""
        : leader.toString();
  }

  @Override
  public CandidateRank rank() {
    RaftPeer self = division.getRaftConf().getPeer(server.getId());
    TermIndex last = lastEntry();
    return new CandidateRank(
        last == null ? 0 : last.getTerm(),
        last == null ? -1 : last.getIndex(),
        self == null ? 0 : self.getPriority(),
        STARTED_MILLIS,
        server.getId().toString());
  }

  private @Nullable TermIndex lastEntry() {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    if (last != null) {
      return last;
    }
    SnapshotInfo snapshot = division.getStateMachine().getLatestSnapshot();
    return snapshot == null ? null : snapshot.getTermIndex();
  }

  @Override
  public void startElection(String leader) {
    TermIndex last = lastEntry();
    if (last == null) {
      return;
    }
    try {
      boolean started =
          server
              .startLeaderElection(
                  StartLeaderElectionRequestProto.newBuilder()
                      .setServerRequest(
                          RaftRpcRequestProto.newBuilder()
                              .setRequestorId(RaftPeerId.valueOf(leader).toByteString())
                              .setReplyId(server.getId().toByteString())
                              .setRaftGroupId(
                                  RaftGroupIdProto.newBuilder()
                                      .setId(division.getGroup().getGroupId().toByteString())))
                      .setLeaderLastEntry(last.toProto())
                      .build())
              .getServerReply()
              .getSuccess();
      LOG.info(
          started
              ? "node {} has exited: starting an election"
              : "no immediate election after the exit of {}",
          leader);
    } catch (IOException e) {
      LOG.warn("no immediate election after the exit of node {}", leader, e);
    }
  }
}
