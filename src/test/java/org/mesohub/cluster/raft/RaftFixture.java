package org.mesohub.cluster.raft;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.mesohub.RatisPolling;
import org.mesohub.VertxTimers;

/** A log with its state machine in this JVM, on real files. */
public final class RaftFixture implements AutoCloseable {
  /** Far beyond what a busy machine needs; only a lost answer gets here. */
  private static final long PATIENCE_SECONDS = 60;

  static {
    RatisPolling.shorten();
  }

  final LedgerMachine machine = new LedgerMachine();
  final AtomicLong clockMicros = new AtomicLong(1_700_000_000_000_000L);
  final RaftVerticle verticle;
  private final Vertx vertx = Vertx.vertx();
  final VertxTimers timers = new VertxTimers(vertx);

  private RaftFixture(RaftConfig config) {
    verticle = new RaftVerticle(config, machine, LogWitness.NONE, clockMicros::incrementAndGet);
  }

  public static RaftFixture start(RaftConfig config) throws Exception {
    RaftFixture fixture = new RaftFixture(config);
    try {
      await(fixture.vertx.deployVerticle(fixture.timers.hosting(fixture.verticle)));
      return fixture;
    } catch (Exception e) {
      fixture.close();
      throw e;
    }
  }

  public RatisLog log() {
    return verticle.log();
  }

  /** Submits and gives the index. */
  public long submit(String entry) throws Exception {
    return index(await(send(entry)));
  }

  Future<byte[]> send(String entry) {
    return log().submit(entry.getBytes(StandardCharsets.UTF_8));
  }

  static long index(byte[] answer) {
    return ByteBuffer.wrap(answer).getLong();
  }

  static <T> T await(Future<T> future) throws Exception {
    return future.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() throws Exception {
    machine.release.countDown();
    await(vertx.close());
  }
}
