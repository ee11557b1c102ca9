package org.mesohub.cluster.bus;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.Parser;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Ratis server transport: sends and serves Raft RPCs over a {@link BusEndpoint}. */
final class EventBusRpc implements RaftServerRpc {
  private static final Logger LOG = LoggerFactory.getLogger(EventBusRpc.class);

  /** The term for StartLeaderElection, which has only its last entry's, possibly older, term. */
  private static final long NO_TERM = 0;

  private final RpcType type;
  private final RaftServer server;
  private final BusEndpoint endpoint;

  EventBusRpc(RpcType type, RaftServer server, BusEndpoint endpoint) {
    this.type = type;
    this.server = server;
    this.endpoint = endpoint;
  }

  @Override
  public RpcType getRpcType() {
    return type;
  }

  @Override
  public void start() {
    endpoint.serve(this::handle);
  }

  @Override
  public void close() {
    endpoint.serve(null);
  }

  /** A placeholder that Ratis prints; peers address this node by its name on the bus. */
  @Override
  public InetSocketAddress getInetSocketAddress() {
    return InetSocketAddress.createUnresolved("bus", 0);
  }

  @Override
  public void addRaftPeers(Collection<RaftPeer> peers) {
    peers.forEach(peer -> endpoint.meet(peer.getId().toString()));
  }

  /** Does nothing, because the bus reconnects automatically. */
  @Override
  public void handleException(RaftPeerId peer, Exception e, boolean reconnect) {}

  private CompletionStage<byte[]> handle(FrameKind kind, byte[] message) {
    try {
      return switch (kind) {
        case VOTE -> serialized(server.requestVote(RequestVoteRequestProto.parseFrom(message)));
        case START_ELECTION ->
            serialized(
                server.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(message)));
        case HEARTBEAT, APPEND ->
            ((RaftServerAsynchronousProtocol) server)
                .appendEntriesAsync(AppendEntriesRequestProto.parseFrom(message))
                .thenApply(MessageLite::toByteArray);
        case SNAPSHOT ->
            serialized(server.installSnapshot(InstallSnapshotRequestProto.parseFrom(message)));
        case PING, REPLY, GREETING, TERM, SUSPICION ->
            throw new IllegalArgumentException("unexpected frame kind " + kind);
      };
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static CompletionStage<byte[]> serialized(MessageLite response) {
    return CompletableFuture.completedFuture(response.toByteArray());
  }

  @Override
  public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
    return withoutEmptyLastEntry(
        await(
            call(
                FrameKind.VOTE,
                request.getServerRequest(),
                request.getCandidateTerm(),
                request,
                RequestVoteReplyProto.parser())));
  }

  /**
   * Makes Ratis count the vote of a voter with an empty log. Ratis ignores such votes because the
   * voter may have lost its log, but here the incarnation check bars that voter until it rejoins. A
   * voter that the first leader never reached also has an empty log, and without its vote no leader
   * could be elected until the first returns. Ratis treats a reply without a last entry as coming
   * from a release that predates its check.
   */
  private static RequestVoteReplyProto withoutEmptyLastEntry(RequestVoteReplyProto vote) {
    return vote.getLastEntry().getTerm() > 0 ? vote : vote.toBuilder().clearLastEntry().build();
  }

  /**
   * Reports a failure as a refusal, so that the transfer times out. After an immediate exception,
   * Ratis keeps the transfer pending without a timeout, and the leader rejects all writes.
   */
  @Override
  public StartLeaderElectionReplyProto startLeaderElection(
      StartLeaderElectionRequestProto request) {
    try {
      return await(
          call(
              FrameKind.START_ELECTION,
              request.getServerRequest(),
              NO_TERM,
              request,
              StartLeaderElectionReplyProto.parser()));
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot start the election of the next leader: {}", e.getMessage());
      return StartLeaderElectionReplyProto.getDefaultInstance();
    }
  }

  @Override
  public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
      throws IOException {
    return await(appendEntriesAsync(request));
  }

  CompletableFuture<AppendEntriesReplyProto> appendEntriesAsync(AppendEntriesRequestProto request) {
    return call(
        request.getEntriesCount() == 0 ? FrameKind.HEARTBEAT : FrameKind.APPEND,
        request.getServerRequest(),
        request.getLeaderTerm(),
        request,
        AppendEntriesReplyProto.parser());
  }

  @Override
  public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
      throws IOException {
    return await(installSnapshotAsync(request));
  }

  CompletableFuture<InstallSnapshotReplyProto> installSnapshotAsync(
      InstallSnapshotRequestProto request) {
    return call(
        FrameKind.SNAPSHOT,
        request.getServerRequest(),
        request.getLeaderTerm(),
        request,
        InstallSnapshotReplyProto.parser());
  }

  private <T> CompletableFuture<T> call(
      FrameKind kind,
      RaftRpcRequestProto header,
      long term,
      MessageLite request,
      Parser<T> parser) {
    String peer = RaftPeerId.valueOf(header.getReplyId()).toString();
    return endpoint
        .call(peer, kind, term, request.toByteArray())
        .thenApply(response -> {
          try {
            return parser.parseFrom(response);
          } catch (InvalidProtocolBufferException e) {
            throw new CompletionException(e);
          }
        });
  }

  private static <T> T await(CompletableFuture<T> response) throws IOException {
    try {
      return response.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a voter");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException ioError ? ioError : new IOException(e.getCause());
    }
  }
}
