package org.mesohub.node.oom;

import java.nio.ByteBuffer;
import java.util.LinkedList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.mesohub.Mesohub;
import org.slf4j.LoggerFactory;

/** A process that runs out of memory in some way, and swallows the error. */
public final class ExhaustingNode {
  static final String SURVIVED = "the process has survived";

  private static final List<long[]> KEPT = new LinkedList<>();

  private ExhaustingNode() {}

  /**
   * @param args the way, then the configuration of a node to serve, if any
   */
  public static void main(String[] args) throws InterruptedException {
    if (args.length > 1) {
      Mesohub.main(new String[] {"serve", "--config", args[1]});
    } else {
      OutOfMemoryExit.install().join();
    }
    var error = new OutOfMemoryError("unable to create native thread");
    switch (args[0]) {
      case "heap" -> swallowed(() -> new long[1 << 30]);
      case "direct" -> swallowed(() -> ByteBuffer.allocateDirect(1 << 30));
      case "full" -> fill();
      case "aged" -> {
        // Without a grace for their age, collections clear every soft reference.
        for (int i = 0; i < 20; i++) {
          System.gc();
          System.gc();
          Thread.sleep(50);
        }
      }
      case "logged" ->
          LoggerFactory.getLogger("io.netty")
              .trace("{} failed", "a task", new CompletionException(error));
      case "uncaught" ->
          new Thread(
                  () -> {
                    throw new IllegalStateException(error);
                  })
              .start();
      case "none" -> {
        // Far more than fits at once: each allocation succeeds after an explicit collection.
        for (int i = 0; i < 8; i++) {
          ByteBuffer.allocateDirect(40 << 20).put((byte) i);
        }
        LoggerFactory.getLogger("org.mesohub").error("a task failed", new IllegalStateException());
      }
      default -> throw new IllegalArgumentException(args[0]);
    }
    Thread.sleep(List.of("none", "aged").contains(args[0]) ? 3_000 : 20_000);
    System.out.println(SURVIVED);
    System.exit(0);
  }

  /** Leaves no heap for anybody, and never ends by itself. */
  private static void fill() {
    while (true) {
      try {
        KEPT.add(new long[128]);
      } catch (OutOfMemoryError ignored) {
        LockSupport.parkNanos(10_000_000);
      }
    }
  }

  private static void swallowed(Supplier<Object> allocation) {
    CompletableFuture.supplyAsync(allocation).exceptionally(failure -> "nobody hears of it").join();
  }
}
