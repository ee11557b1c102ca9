package org.mesohub.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.mesohub.proto.v1.LinkMessage;

class LinkKeepaliveTest {
  private final List<LinkMessage> sent = new ArrayList<>();
  private final LinkKeepalive keepalive = new LinkKeepalive(sent::add);

  private int secondsUntilDead() {
    int seconds = 0;
    for (; !keepalive.isDead(); seconds += 5) {
      keepalive.tick();
    }
    return seconds;
  }

  @Test
  void the_other_end_gets_a_message_before_a_proxy_gives_up() {
    keepalive.tick();
    assertThat(sent).singleElement().matches(LinkMessage::getAcceptsQuiet);
    sent.clear();
    for (int seconds = 5; seconds <= 500; seconds += 5) {
      keepalive.tick();
      assertThat(sent).hasSize(seconds / 50);
    }
    keepalive.onReceived();
    assertThat(secondsUntilDead()).isEqualTo(70);
  }
}
