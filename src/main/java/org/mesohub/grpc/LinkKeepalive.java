package org.mesohub.grpc;

import java.time.Duration;
import java.util.function.Consumer;
import org.mesohub.api.routing.HeartbeatPace;
import org.mesohub.proto.v1.LinkMessage;

/**
 * Sends the messages without data that keep one end of a {@code Connect} call open at proxies and
 * NAT routers, and measures the silence of the other end. Confined to the call's context.
 */
public final class LinkKeepalive {
  /** The interval of {@link #tick}. */
  public static final Duration INTERVAL = Duration.ofSeconds(5);

  /** Longer than that of a quiet digest stream, whose heartbeats then need no further message. */
  private static final Duration MESSAGE_INTERVAL =
      HeartbeatPace.QUIET_INTERVAL.plus(INTERVAL.multipliedBy(2));

  /** The time that is allowed beyond an interval. */
  private static final Duration DELAY_MAX = Duration.ofSeconds(20);

  /** Until it has this, release 0.5.0 expects a message at every tick. */
  private static final LinkMessage ACCEPTS_QUIET =
      LinkMessage.newBuilder().setAcceptsQuiet(true).build();

  private final Consumer<LinkMessage> send;
  private boolean announced;

  // Counted in ticks, so that a pause of this process is not taken for the other end's silence.
  private int ticksSinceSent;
  private int ticksSinceReceived;

  public LinkKeepalive(Consumer<LinkMessage> send) {
    this.send = send;
  }

  public void onSent() {
    ticksSinceSent = 0;
  }

  public void onReceived() {
    ticksSinceReceived = 0;
  }

  /** Call it every {@link #INTERVAL}. */
  public void tick() {
    ticksSinceReceived++;
    ticksSinceSent++;
    if (!announced) {
      announced = true;
      send.accept(ACCEPTS_QUIET);
      onSent();
    } else if (INTERVAL.multipliedBy(ticksSinceSent).compareTo(MESSAGE_INTERVAL) >= 0) {
      send.accept(LinkMessage.getDefaultInstance());
      onSent();
    }
  }

  /** Whether the other end has been silent for too long. */
  public boolean isDead() {
    return INTERVAL.multipliedBy(ticksSinceReceived).compareTo(MESSAGE_INTERVAL.plus(DELAY_MAX))
        >= 0;
  }
}
