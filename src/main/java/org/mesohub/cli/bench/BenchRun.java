package org.mesohub.cli.bench;

import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.Random;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;

/** One load test on one event loop: ticks the schedule, starts what is due, records what ends. */
final class BenchRun {
  /**
   * The finest a timer gets; requests due within one tick start together, and their latency
   * includes the wait.
   */
  private static final int TICK_MILLIS = 1;

  private final NodeClient client;
  private final Vertx vertx;
  private final BenchCalls operations;
  private final Duration patience;
  private final BenchMix mix;
  private final Random random;
  private final OpenLoop schedule;
  private final long countFromNanos;
  private final BenchStats stats = new BenchStats();
  private final Promise<BenchStats> done = Promise.promise();
  private long endNanos;

  /**
   * @param patience how long after it was due an answer counts
   * @param countFromNanos requests due before are warm-up and not counted
   */
  BenchRun(
      NodeClient client,
      BenchCalls operations,
      Duration patience,
      BenchMix mix,
      Random random,
      OpenLoop schedule,
      long countFromNanos) {
    this.client = client;
    this.vertx = client.vertx();
    this.operations = operations;
    this.patience = patience;
    this.mix = mix;
    this.random = random;
    this.schedule = schedule;
    this.countFromNanos = countFromNanos;
  }

  /** Runs to the end. */
  io.vertx.core.Future<BenchStats> start() {
    vertx.runOnContext(v -> vertx.setPeriodic(TICK_MILLIS, this::tick));
    return done.future();
  }

  private void tick(long timer) {
    schedule.tick(System.nanoTime(), this::begin);
    if (schedule.isDone()) {
      vertx.cancelTimer(timer);
      done.tryComplete(stats);
    }
  }

  private void begin(long dueNanos) {
    client.rotate();
    BenchMix.Op op = mix.pick(random);
    new BenchCall(client, dueNanos, patience)
        .run(operations, op)
        .onComplete(result -> {
          endNanos = System.nanoTime();
          if (dueNanos - countFromNanos >= 0) {
            if (result.succeeded()) {
              stats.success(op, endNanos - dueNanos, result.result());
            } else {
              stats.failure(op, status(result.cause()));
            }
          }
          // Not from within: a start that fails at once would recurse.
          vertx.runOnContext(v -> schedule.finished(this::begin));
        });
  }

  private static String status(Throwable e) {
    return e instanceof CallException call ? call.status() : e.getClass().getSimpleName();
  }

  String report() {
    return stats.report((endNanos - countFromNanos) / 1e9, schedule.late());
  }

  long inFlight() {
    return schedule.inFlight();
  }

  BenchStats stats() {
    return stats;
  }
}
