package org.mesohub.node.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Instant;
import java.util.function.LongSupplier;
import org.mesohub.RatisPolling;
import org.mesohub.node.Node;

/**
 * Starts and stops nodes of the released jar on its class path, so that hundreds of new stores need
 * only one JVM. It reads "TIME CONFIGURATION" and prints the node's port; at the next line it stops
 * the node and prints "stopped".
 */
final class NodeHost {
  private NodeHost() {}

  public static void main(String[] args) throws Exception {
    PrintStream replies = System.out;
    System.setOut(System.err);
    RatisPolling.shorten();
    var orders = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    try {
      for (String line = orders.readLine(); line != null; line = orders.readLine()) {
        String[] order = line.split(" ", 2);
        Node node = start(Path.of(order[1]), Instant.parse(order[0]));
        replies.println(node.port());
        orders.readLine();
        node.close().await();
        replies.println("stopped");
      }
    } catch (Exception e) {
      e.printStackTrace();
    } finally {
      // A node that is still open would keep the process alive.
      Runtime.getRuntime().halt(1);
    }
  }

  /** By reflection, because the releases have other packages, and their clock is not public. */
  private static Node start(Path file, Instant now) throws ReflectiveOperationException {
    Object config =
        Class.forName("org.mesohub.config.ConfigFile")
            .getMethod("read", Path.class)
            .invoke(null, file);
    Class<?> environment = Class.forName("org.mesohub.node.NodeEnvironment");
    Method ofClock = environment.getDeclaredMethod("of", LongSupplier.class);
    Method start = Node.class.getDeclaredMethod("start", config.getClass(), environment);
    ofClock.setAccessible(true);
    start.setAccessible(true);
    LongSupplier micros = () -> now.toEpochMilli() * 1_000;
    return (Node) ((Future<?>) start.invoke(null, config, ofClock.invoke(null, micros))).await();
  }
}
