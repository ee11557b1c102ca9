package org.mesohub.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.mesohub.api.admission.SendBudget;

class OutflowTest {
  private static final Buffer BLOCK = Buffer.buffer(new byte[1 << 20]);

  private final Client client = new Client();
  private final Outflow outflow = new Outflow(client);
  private final AtomicInteger drains = new AtomicInteger();

  @Test
  void two_blocks_that_wait_fill_it_and_one_that_leaves_makes_room_once() {
    outflow.write(BLOCK);
    assertThat(outflow.isFull()).isFalse();
    outflow.write(BLOCK);
    assertThat(outflow.isFull()).isTrue();
    outflow.onDrain(drains::incrementAndGet);

    client.drained.handle(null);
    assertThat(drains).hasValue(0);
    client.writes.remove().complete();
    assertThat(drains).hasValue(1);
    client.writes.remove().complete();
    assertThat(drains).hasValue(1);
  }

  @Test
  void a_stream_that_is_full_of_small_writes_is_waited_for() {
    outflow.write(Buffer.buffer("a"));
    client.full = true;
    assertThat(outflow.isFull()).isTrue();
    outflow.onDrain(drains::incrementAndGet);

    client.writes.remove().complete();
    assertThat(drains).hasValue(0);
    client.full = false;
    client.drained.handle(null);
    assertThat(drains).hasValue(1);
  }

  @Test
  void nothing_more_is_asked_for_when_writes_fail() {
    outflow.write(BLOCK);
    outflow.write(BLOCK);
    outflow.onDrain(drains::incrementAndGet);

    client.writes.forEach(write -> write.fail("reset"));

    assertThat(drains).hasValue(0);
  }

  @Test
  void responses_that_share_a_page_hold_it_once_and_little_else() {
    var budget = new SendBudget(8 << 20);
    var outflows = new ArrayList<Outflow>();
    for (int i = 0; i < 100; i++) {
      outflows.add(new Outflow(new Client(), budget.open("a", "/rows", 1)));
      assertThat(outflows.get(i).offer(List.of(BLOCK), false, () -> {}))
          .as("response %d", i)
          .isTrue();
    }
    assertThat(budget.usedBytes()).isBetween(1L << 20, 4L << 20);
    outflows.forEach(Outflow::close);
    assertThat(budget.usedBytes()).isZero();
  }

  @Test
  void a_page_that_does_not_fit_is_rejected_before_any_header_but_a_few_bytes_never() {
    var budget = new SendBudget(4 << 20);
    for (int i = 0; i < 4; i++) {
      budget.open("a", "/rows", 1).add(SendBudget.Charge.of(1 << 20));
    }
    var rejected = new Outflow(client, budget.open("a", "/rows", 1));
    var heads = new AtomicInteger();

    assertThat(rejected.offer(List.of(Buffer.buffer("a"), BLOCK), false, heads::incrementAndGet))
        .isFalse();
    assertThat(heads).hasValue(0);
    assertThat(client.writes).isEmpty();
    assertThat(rejected.offer(List.of(Buffer.buffer("a")), false, heads::incrementAndGet)).isTrue();
  }

  @Test
  void the_end_follows_the_last_slice_and_never_a_failed_one() {
    Vertx vertx = Vertx.vertx();
    try {
      for (int failAt : new int[] {0, 2, Integer.MAX_VALUE}) {
        var budget = new SendBudget(64 << 20);
        var reader = new Client();
        var sliced = new Outflow(reader, budget.open("a", "/rows", 1));
        var page = new byte[3_000_001];
        new Random(failAt).nextBytes(page);
        var atEnd = new ArrayList<Buffer>();
        sliced.write(Buffer.buffer(page));
        sliced.end(
            () -> atEnd.add(reader.got.copy()),
            false,
            new StallWatch(vertx, () -> 60_000, () -> 0, cut -> {}));
        for (int i = 0; !reader.writes.isEmpty(); i++) {
          if (i == failAt) {
            reader.writes.remove().fail("reset");
          } else {
            reader.writes.remove().complete();
          }
        }
        assertThat(
                atEnd.equals(
                    failAt == Integer.MAX_VALUE ? List.of(Buffer.buffer(page)) : List.of()))
            .as("failing at %d", failAt)
            .isTrue();
        assertThat(budget.usedBytes()).isZero();
      }
    } finally {
      vertx.close();
    }
  }

  /** Takes what it is told to. */
  private static final class Client implements WriteStream<Buffer> {
    final Deque<Promise<Void>> writes = new ArrayDeque<>();
    Handler<Void> drained = nobody -> {};
    boolean full;
    final Buffer got = Buffer.buffer();

    @Override
    public Future<Void> write(Buffer bytes) {
      got.appendBuffer(bytes);
      writes.add(Promise.promise());
      return writes.getLast().future();
    }

    @Override
    public boolean writeQueueFull() {
      return full;
    }

    @Override
    public Client drainHandler(Handler<Void> handler) {
      drained = handler;
      return this;
    }

    @Override
    public Client exceptionHandler(Handler<Throwable> handler) {
      return this;
    }

    @Override
    public Client setWriteQueueMaxSize(int size) {
      return this;
    }

    @Override
    public Future<Void> end() {
      return Future.succeededFuture();
    }
  }
}
