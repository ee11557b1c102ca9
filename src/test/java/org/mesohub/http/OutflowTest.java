package org.mesohub.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.streams.WriteStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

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

  /** Takes what it is told to. */
  private static final class Client implements WriteStream<Buffer> {
    final Deque<Promise<Void>> writes = new ArrayDeque<>();
    Handler<Void> drained = nobody -> {};
    boolean full;

    @Override
    public Future<Void> write(Buffer bytes) {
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
