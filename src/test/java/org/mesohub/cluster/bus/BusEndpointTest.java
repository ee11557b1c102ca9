package org.mesohub.cluster.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class BusEndpointTest {
  private final Vertx vertx = Vertx.vertx();
  private final AtomicLong clockNanos = new AtomicLong();
  private final BusEndpoint a = endpoint("a", "b");
  private final BusEndpoint b = endpoint("b", "a");

  /** Whether requests time out as their kind says; otherwise only after a minute. */
  private volatile boolean timingOut;

  private BusEndpoint endpoint(String id, String peer) {
    return new BusEndpoint(
        vertx,
        "uni",
        id,
        List.of(peer),
        clockNanos::get,
        kind -> timingOut ? kind.timeout() : Duration.ofMinutes(1));
  }

  @BeforeEach
  void start() throws Exception {
    await(a.start());
    await(b.start());
  }

  @AfterEach
  void stop() throws Exception {
    await(a.close());
    await(b.close());
    await(vertx.close());
  }

  @Test
  void largeMessagesArriveWhole() throws Exception {
    b.serve((kind, message) -> CompletableFuture.completedFuture(sum(message)));
    for (int bytes :
        new int[] {0, 1, Frame.PAYLOAD_BYTES_MAX, Frame.PAYLOAD_BYTES_MAX + 1, 1 << 20}) {
      byte[] message = new byte[bytes];
      new Random(bytes).nextBytes(message);
      assertThat(a.call("b", FrameKind.APPEND, 1, message).get(60, TimeUnit.SECONDS))
          .as("%d bytes", bytes)
          .isEqualTo(sum(message));
    }
  }

  @Test
  void votesAndHeartbeatsDoNotWaitForEntries() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    CountDownLatch blocked = new CountDownLatch(1);
    b.serve((kind, message) -> {
      if (kind == FrameKind.APPEND) {
        blocked.countDown();
        awaitQuietly(release);
      }
      return CompletableFuture.completedFuture(message);
    });
    CompletableFuture<byte[]> append = a.call("b", FrameKind.APPEND, 1, new byte[1]);
    assertThat(blocked.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(a.call("b", FrameKind.HEARTBEAT, 1, new byte[2]).get(60, TimeUnit.SECONDS))
        .hasSize(2);
    assertThat(a.call("b", FrameKind.VOTE, 1, new byte[3]).get(60, TimeUnit.SECONDS)).hasSize(3);
    release.countDown();
    append.handle((answer, failure) -> "done").get(60, TimeUnit.SECONDS);
  }

  @Test
  void aPeerThatFailsSaysWhyAndOneThatIsNotOpenToo() {
    assertThatThrownBy(() -> a.call("b", FrameKind.VOTE, 1, new byte[0]).get(60, TimeUnit.SECONDS))
        .hasRootCauseMessage("the log of node b is not open");
    b.serve((kind, message) -> CompletableFuture.failedFuture(new IllegalStateException("oops")));
    assertThatThrownBy(() -> a.call("b", FrameKind.VOTE, 1, new byte[0]).get(60, TimeUnit.SECONDS))
        .hasMessageContaining("oops");
  }

  @Test
  void aFailedRequestToStartAnElectionIsARefusal() throws Exception {
    var request = StartLeaderElectionRequestProto.newBuilder();
    request.getServerRequestBuilder().setReplyId(RaftPeerId.valueOf("b").toByteString());

    var reply = new EventBusRpc(null, null, a).startLeaderElection(request.build());

    assertThat(reply.getServerReply().getSuccess()).isFalse();
  }

  @Test
  void aStrangerIsNotAnswered() throws Exception {
    BusEndpoint stranger = endpoint("c", "b");
    await(stranger.start());
    b.serve((kind, message) -> CompletableFuture.completedFuture(message));
    assertThatThrownBy(
            () -> stranger.call("b", FrameKind.VOTE, 1, new byte[0]).get(60, TimeUnit.SECONDS))
        .hasMessageContaining("not a member of this cluster");
    await(stranger.close());
  }

  @Test
  void beyondTheCreditOfAPeerSendsFailAtOnceAndItComesBack() throws Exception {
    b.serve((kind, message) -> CompletableFuture.completedFuture(new byte[0]));
    Handler<DeliveryContext<Object>> swallow = context -> {};
    vertx.eventBus().addOutboundInterceptor(swallow);
    List<CompletableFuture<byte[]>> sent = new ArrayList<>();
    timingOut = true;
    // In one task of the event loop on which the timeouts fire, so that none comes between.
    await(
        Future.future(done ->
            vertx.runOnContext(turn -> {
              for (int i = 0; i < 3; i++) {
                sent.add(a.call("b", FrameKind.APPEND, 1, new byte[4 << 20]));
              }
              done.complete();
            })));
    assertThat(sent.get(2)).isCompletedExceptionally();
    assertThatThrownBy(() -> sent.get(2).get()).hasMessageContaining("the send window");
    for (CompletableFuture<byte[]> each : sent) {
      each.handle((answer, failure) -> "done").get(60, TimeUnit.SECONDS);
    }
    vertx.eventBus().removeOutboundInterceptor(swallow);
    timingOut = false;
    assertThat(a.call("b", FrameKind.APPEND, 1, new byte[4 << 20])).isNotCompletedExceptionally();
  }

  /** As after a healed partition: what was held up comes long after its sender has given up. */
  @Test
  void heldUpFramesAreDroppedAndCounted() throws Exception {
    List<DeliveryContext<Object>> held = new ArrayList<>();
    List<byte[]> handled = new ArrayList<>();
    b.serve((kind, message) -> {
      synchronized (handled) {
        handled.add(message);
      }
      return CompletableFuture.completedFuture(message);
    });
    a.call("b", FrameKind.VOTE, 1, new byte[1]).get(60, TimeUnit.SECONDS);
    vertx
        .eventBus()
        .addOutboundInterceptor(context -> {
          if (context.body() instanceof Frame frame && frame.kind() == FrameKind.VOTE) {
            held.add(context);
          } else {
            context.next();
          }
        });
    timingOut = true;
    CompletableFuture<byte[]> vote = a.call("b", FrameKind.VOTE, 1, new byte[2]);
    assertThatThrownBy(() -> vote.get(60, TimeUnit.SECONDS)).hasMessageContaining("Timed out");
    timingOut = false;
    clockNanos.addAndGet(FrameKind.VOTE.timeout().plusMillis(10).toNanos());
    held.forEach(DeliveryContext::next);
    a.call("b", FrameKind.HEARTBEAT, 1, new byte[3]).get(60, TimeUnit.SECONDS);
    assertThat(b.lateFrames("a")).isEqualTo(1);
    synchronized (handled) {
      assertThat(handled).extracting(message -> message.length).containsExactly(1, 3);
    }
  }

  private static byte[] sum(byte[] message) {
    return java.nio.ByteBuffer.allocate(4).putInt(java.util.Arrays.hashCode(message)).array();
  }

  private static void awaitQuietly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void await(Future<?> future) throws Exception {
    future.await(60, TimeUnit.SECONDS);
  }

  @Test
  void anExcludedPeerExchangesGreetingsButNoRaftMessages() throws Exception {
    a.serve((kind, message) -> CompletableFuture.completedFuture(message));
    b.serve((kind, message) -> CompletableFuture.completedFuture(message));
    a.answerGreetings(message -> message);
    a.excludeBy(peer -> Optional.of(peer + " is too old"));

    assertThatThrownBy(
            () -> a.call("b", FrameKind.APPEND, 1, new byte[1]).get(60, TimeUnit.SECONDS))
        .hasRootCauseMessage("b is too old");
    assertThatThrownBy(() -> b.call("a", FrameKind.VOTE, 1, new byte[1]).get(60, TimeUnit.SECONDS))
        .hasRootCauseMessage("b is too old");
    assertThat(b.greet("a", new byte[2]).get(60, TimeUnit.SECONDS)).hasSize(2);
  }
}
