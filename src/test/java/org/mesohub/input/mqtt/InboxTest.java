package org.mesohub.input.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mesohub.api.ApiException.Reason;
import org.mesohub.node.CapturedLog;
import org.mesohub.support.hash.Sha256;
import org.slf4j.event.Level;

/** The order of commits and acknowledgements, with puts that the test completes. */
@Tag("long")
class InboxTest extends WithFakeNode {
  /** The inbox of a node that has just become the leader. */
  private Inbox inbox() {
    return inbox(!stored.isEmpty());
  }

  private Inbox inbox(boolean hasSubscribed) {
    return inbox(hasSubscribed, "station: S");
  }

  private Inbox inbox(boolean hasSubscribed, String keys) {
    var inbox =
        new Inbox(
            services(),
            Brokers.with(keys),
            "a",
            new BrokerMeters(registry, "b"),
            new BrokerLog("b", clock::get));
    onContext(() -> inbox.open(hasSubscribed));
    return inbox;
  }

  /** Delivers messages at once, with packet ids from 1; returns how many were taken. */
  private int deliver(Inbox inbox, boolean again, String... payloads) {
    return onContext(() -> {
      int taken = 0;
      for (String payload : payloads) {
        int id = taken + 1;
        byte[] bytes = payload.replace('\'', '"').getBytes(UTF_8);
        taken += inbox.offer("wx/a", bytes, id, false, again, () -> acknowledged.add(id)) ? 1 : 0;
      }
      return taken;
    });
  }

  private void expectAcknowledged(int count) throws InterruptedException {
    for (int id = 1; id <= count; id++) {
      assertThat(next(acknowledged)).isEqualTo(id);
    }
  }

  private double count(String outcome) {
    return registry.get("mesohub.mqtt.messages").tag("outcome", outcome).counter().count();
  }

  @Test
  void messages_share_a_put_and_are_acknowledged_in_order_after_its_commit() throws Exception {
    deliver(inbox(), false, "{'temp_c': 1}", "broken", "{'temp_c': 1}");

    List<Long> refused = complete(Reason.OVERLOADED);
    assertThat(complete(null)).isEqualTo(refused).hasSize(2).doesNotHaveDuplicates();
    expectAcknowledged(3);
    assertThat(List.of(count("stored"), count("unreadable"))).containsExactly(2.0, 1.0);
  }

  @Test
  void a_message_that_the_put_refuses_does_not_fail_the_others() throws Exception {
    try (var log = new CapturedLog()) {
      deliver(inbox(), false, "{'temp_c': 1}", "{'temp_c': 2}");

      assertThat(complete(Reason.INVALID)).hasSize(2);
      assertThat(complete(Reason.INVALID)).hasSize(1);
      assertThat(complete(null)).hasSize(1);
      expectAcknowledged(2);
      assertThat(List.of(count("stored"), count("unreadable"))).containsExactly(1.0, 1.0);
      assertThat(log.text()).contains("a message on wx/a was discarded: it is INVALID");
    }
  }

  @Test
  void the_next_leader_gives_a_redelivered_message_its_first_time() throws Exception {
    deliver(inbox(), false, "{'rain_mm': 1}", "{'rain_mm': 1}");
    List<Long> first = next(puts).times();
    long later = clock.addAndGet(TimeUnit.HOURS.toMicros(5));
    Inbox successor = inbox();

    deliver(successor, true, "{'rain_mm': 1}", "{'rain_mm': 1}");
    assertThat(complete(null)).isEqualTo(first);
    expectAcknowledged(2);

    deliver(successor, false, "{'rain_mm': 1}");
    assertThat(complete(null)).singleElement().matches(micros -> micros >= later);
  }

  @Test
  void a_closed_session_begins_no_put_because_its_successor_lacks_the_times() throws Exception {
    BlockingQueue<Promise<Void>> storing = new LinkedBlockingQueue<>();
    Inbox inbox = inbox();
    beforeStoring = () -> Future.future(storing::add);
    deliver(inbox, false, "{'rain_mm': 1}");
    Promise<Void> slow = next(storing);

    onContext(() -> {
      inbox.abandon();
      return slow.tryComplete();
    });

    assertThat(onContext(inbox::isEmpty)).isTrue();
    assertThat(puts).isEmpty();
    assertThat(acknowledged).isEmpty();
  }

  @Test
  void it_refuses_messages_beyond_its_memory() {
    String[] payloads = new String[20];
    Arrays.fill(payloads, "x".repeat(1 << 20));

    assertThat(deliver(inbox(), false, payloads)).isEqualTo(Inbox.BYTES_MAX >> 20);
  }

  @Test
  void the_log_has_a_bounded_rate() {
    var broker = new BrokerLog("bounded", clock::get);
    try (var log = new CapturedLog()) {
      for (int i = 0; i < 3 * BrokerLog.LINES_MAX; i++) {
        broker.distinct(Level.WARN, "line\n" + i);
      }
      clock.addAndGet(TimeUnit.HOURS.toMicros(1));
      broker.distinct(Level.WARN, "line 0");

      assertThat(log.lines())
          .filteredOn(line -> line.contains("bounded: line "))
          .hasSize(BrokerLog.LINES_MAX + 1);
    }
  }

  private static boolean offer(
      Inbox inbox, String topic, long seconds, boolean isRetained, Runnable acknowledge) {
    byte[] payload = "{\"ts\": %d, \"temp_c\": 5}".formatted(seconds).getBytes(UTF_8);
    return inbox.offer(topic, payload, 1, isRetained, false, acknowledge);
  }

  @Test
  void the_next_leader_stores_only_the_retained_messages_that_are_new() throws Exception {
    Inbox first = inbox();
    try (var log = new CapturedLog()) {
      onContext(() ->
          IntStream.range(0, 200).allMatch(i -> offer(first, "wx/" + i, 1_700_000_000, false, null))
              && offer(first, "wx/0", 1_700_000_000, true, () -> acknowledged.add(1)));
      assertThat(complete(null)).hasSize(200);
      expectAcknowledged(1);
      assertThat(log.text()).containsOnlyOnce("has QoS 0");
    }
    onContext(() -> offer(first, "wx/0", 1_700_000_060, false, () -> acknowledged.add(1)));
    complete(null);
    expectAcknowledged(1);

    Inbox successor = inbox(true, "station: RENAMED");
    onContext(() ->
        offer(successor, "wx/0", 1_700_000_060, true, null)
            && offer(successor, "wx/1", 1_700_000_000, true, null)
            && offer(successor, "wx/2", 1_700_000_030, true, null)
            && offer(successor, "wx/new", 1_700_000_000, true, null));

    assertThat(complete(Reason.OVERLOADED))
        .isEqualTo(complete(null))
        .containsExactly(1_700_000_030_000_000L, 1_700_000_000_000_000L);
  }

  @Test
  void a_session_without_spans_takes_earlier_retained_messages_for_replays() throws Exception {
    Inbox upgraded = inbox(true);
    long now = clock.get() / 1_000_000;
    onContext(() ->
        offer(upgraded, "wx/a", now - 1, true, null) && offer(upgraded, "wx/b", now, true, null));

    assertThat(complete(null)).containsExactly(clock.get());
  }

  @Test
  void full_registers_do_not_stop_timed_messages() throws Exception {
    beforeStoring = () -> Future.failedFuture("the registers are full");
    Inbox inbox = inbox();
    assertThat(onContext(() -> inbox.open(false)).succeeded()).isTrue();
    onContext(() -> offer(inbox, "wx/a", 1_700_000_000, true, () -> acknowledged.add(1)));
    complete(null);
    expectAcknowledged(1);
  }

  @Test
  void spans_are_bounded_and_keep_their_stored_form() throws Exception {
    ByteBuffer spans = ByteBuffer.allocate(2_560 * 24);
    spans
        .put(Sha256.of("wx/old\n"), 0, 8)
        .putLong(1_600_000_000_000_000L)
        .putLong(1_600_000_000_000_001L);
    while (spans.hasRemaining()) {
      spans
          .putLong(spans.position())
          .putLong(1_650_000_000_000_000L)
          .putLong(1_650_000_000_000_001L);
    }
    stored.put("a/spans", spans.array());
    for (long seconds : List.of(1_700_000_000L, 1_700_000_060L)) {
      Inbox inbox = inbox(false);
      onContext(() ->
          offer(inbox, "wx/old", 1_600_000_000, true, () -> acknowledged.add(1))
              && IntStream.range(0, 130)
                  .allMatch(i -> offer(inbox, "wx/" + i, seconds, true, null)));
      assertThat(complete(null)).hasSize(130);
      expectAcknowledged(1);
      assertThat(stored.get("a/spans")).hasSize(spans.capacity()).isNotEqualTo(spans.array());
    }
  }

  @Test
  void future_times_hide_only_their_own_replays() throws Exception {
    long now = clock.get() / 1_000_000;
    Inbox first = inbox();
    onContext(() ->
        offer(first, "wx/a", now, false, null)
            && offer(first, "wx/a", now + 600, false, null)
            && offer(first, "wx/a", now + 9_000, false, () -> acknowledged.add(1)));
    complete(null);
    expectAcknowledged(1);
    clock.addAndGet(900_000_000);

    Inbox successor = inbox(true);
    onContext(() ->
        offer(successor, "wx/a", now + 9_000, true, null)
            && offer(successor, "wx/a", now + 900, true, null));

    assertThat(complete(null)).containsExactly(clock.get());
  }
}
