package org.mesohub.cluster.raft.ratis;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.raft.LogException;
import org.mesohub.cluster.raft.LogException.Reason;
import org.mesohub.cluster.raft.folder.BatchFrame;
import org.mesohub.cluster.raft.folder.ReplyFrame;

/** The only client of this node's Ratis server: proposes batches of entries, one at a time. */
public final class RatisProposer {
  private final ClientId clientId = ClientId.randomId();
  private final AtomicLong callIds = new AtomicLong();
  private final RaftServer server;
  private final RaftGroupId groupId;
  private final StateMachineAdapter adapter;
  private final LongSupplier clockMicros;
  private final Function<@Nullable Throwable, LogException> notLeader;

  /**
   * @param notLeader makes the failure of a batch that was not appended, given its cause
   */
  public RatisProposer(
      RaftServer server,
      RaftGroupId groupId,
      StateMachineAdapter adapter,
      LongSupplier clockMicros,
      Function<@Nullable Throwable, LogException> notLeader) {
    this.server = server;
    this.groupId = groupId;
    this.adapter = adapter;
    this.clockMicros = clockMicros;
    this.notLeader = notLeader;
  }

  /** Proposes a batch and returns one result per entry; fails with a {@link LogException}. */
  public CompletableFuture<List<byte[]>> propose(List<byte[]> entries) {
    long callId = callIds.incrementAndGet();
    BatchFrame frame = new BatchFrame(clockMicros.getAsLong(), entries);
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(clientId)
            .setServerId(server.getId())
            .setGroupId(groupId)
            .setCallId(callId)
            .setRepliedCallIds(List.of(callId - 1)) // evicts it from the retry cache
            .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(frame.encode())))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    CompletableFuture<RaftClientReply> reply;
    try {
      reply = server.submitClientRequestAsync(request);
    } catch (IOException | RuntimeException e) {
      reply = CompletableFuture.failedFuture(e);
    }
    return reply.handle((r, failure) -> results(callId, r, failure));
  }

  private List<byte[]> results(
      long callId, @Nullable RaftClientReply reply, @Nullable Throwable failure) {
    if (reply != null && reply.isSuccess()) {
      return ReplyFrame.decode(reply.getMessage().getContent().asReadOnlyByteBuffer()).results();
    }
    Throwable cause = reply == null ? failure : reply.getException();
    if (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    // A deposed leader fails rejected and appended entries with the same exception, so only the
    // adapter's preAppendTransaction can tell them apart.
    if (adapter.appended(callId)) {
      throw new LogException(
          Reason.INDETERMINATE,
          "the log lost its leader; the entry may be applied, now or later: check its effect"
              + " before repeating it",
          cause);
    }
    throw notLeader.apply(cause);
  }
}
