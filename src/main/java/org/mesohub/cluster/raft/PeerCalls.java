package org.mesohub.cluster.raft;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The RPCs between members other than Raft's own: join handshake, fast failover and ReadIndex. */
public interface PeerCalls {
  /** Sends a join request to a member, whose log need not be open; times out within seconds. */
  CompletableFuture<byte[]> greet(String peerId, byte[] message);

  /** Sets the handler of join requests, which may block; null removes it. */
  void answerGreetings(@Nullable UnaryOperator<byte[]> handler);

  /** Polls a member on whether it also finds that the leader has exited; has a short timeout. */
  CompletableFuture<byte[]> suspect(String peerId, byte[] message);

  /** Sets the handler of {@link #suspect} polls, which may block briefly; null removes it. */
  void answerSuspicions(@Nullable Function<byte[], CompletableFuture<byte[]>> handler);

  /**
   * Sets the listener that receives the id of a member whose process has exited; null removes it.
   */
  void onGone(@Nullable Consumer<String> listener);

  /** Probes whether a member's process has stopped listening at its address. */
  CompletableFuture<Boolean> isGone(String peerId);

  /** Requests a member's current term; fails if its log is not open, or after a short timeout. */
  CompletableFuture<Long> term(String peerId);

  /** Sets the supplier that serves {@link #term} requests and must not block; null removes it. */
  void answerTerms(@Nullable LongSupplier term);
}
