package org.mesohub.node;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.mesohub.cluster.bus.BusEndpoint;
import org.mesohub.cluster.bus.Lifelines;
import org.mesohub.cluster.raft.PeerCalls;

/** Sends the calls between members other than Raft's own messages over the event bus. */
public record BusCalls(BusEndpoint endpoint, Lifelines lifelines) implements PeerCalls {
  @Override
  public CompletableFuture<byte[]> greet(String peerId, byte[] message) {
    return endpoint.greet(peerId, message);
  }

  @Override
  public void answerGreetings(@Nullable UnaryOperator<byte[]> handler) {
    endpoint.answerGreetings(handler);
  }

  @Override
  public CompletableFuture<byte[]> suspect(String peerId, byte[] message) {
    return endpoint.suspect(peerId, message);
  }

  @Override
  public void answerSuspicions(@Nullable Function<byte[], CompletableFuture<byte[]>> handler) {
    endpoint.answerSuspicions(handler);
  }

  @Override
  public void onGone(@Nullable Consumer<String> listener) {
    lifelines.onGone(listener);
  }

  @Override
  public CompletableFuture<Boolean> isGone(String peerId) {
    return lifelines.isGone(peerId).toCompletionStage().toCompletableFuture();
  }

  @Override
  public CompletableFuture<Long> term(String peerId) {
    return endpoint.term(peerId);
  }

  @Override
  public void answerTerms(@Nullable LongSupplier term) {
    endpoint.answerTerms(term);
  }
}
