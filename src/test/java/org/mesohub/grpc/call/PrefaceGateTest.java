package org.mesohub.grpc.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PrefaceGateTest {
  private final EmbeddedChannel channel = new EmbeddedChannel(new PrefaceGate());

  @BeforeEach
  void respond() {
    channel.freezeTime();
    channel.writeInbound("rest of the request");
    channel.writeOutbound("101", "settings");
    channel.writeOutbound("response");
    assertThat(channel.outboundMessages()).containsExactly("101");
  }

  @Test
  void thePrefaceReleasesTheResponse() {
    channel.writeInbound("preface");
    channel.writeOutbound("more");
    assertThat(channel.inboundMessages()).containsExactly("rest of the request", "preface");
    assertThat(channel.outboundMessages()).containsExactly("101", "settings", "response", "more");
  }

  @Test
  void aSilentClientGetsTheResponseAfterTwoSeconds() {
    channel.advanceTimeBy(2, TimeUnit.SECONDS);
    channel.runScheduledPendingTasks();
    assertThat(channel.outboundMessages()).containsExactly("101", "settings", "response");
  }
}
