import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** A TCP relay on loopback with the delay and the rate of a rural line, which all connections share. */
final class SlowLink {
  /** What the line buffers before a sender has to wait. */
  private static final long BUFFER_NANOS = 50_000_000;

  private record Packet(long dueNanos, byte[] bytes) {}

  final double roundTripMillis;
  private final double bytesPerSecond;
  private final AtomicLong relayed = new AtomicLong();

  SlowLink(int port, int targetPort, double roundTripMillis, double megabitsPerSecond)
      throws IOException {
    this.roundTripMillis = roundTripMillis;
    this.bytesPerSecond = megabitsPerSecond * 125_000;
    var server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
    var upFree = new AtomicLong(System.nanoTime());
    var downFree = new AtomicLong(System.nanoTime());
    start(
        server,
        () -> {
          while (true) {
            Socket client = server.accept();
            var target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
            carry(client, target, upFree);
            carry(target, client, downFree);
          }
        });
  }

  /** Of both directions. */
  long bytes() {
    return relayed.get();
  }

  double transferMillis(long bytes) {
    return 1e3 * bytes / bytesPerSecond;
  }

  /**
   * @param freeNanos when this direction has sent all that it was given
   */
  private void carry(Socket source, Socket sink, AtomicLong freeNanos) throws IOException {
    sink.setTcpNoDelay(true);
    BlockingQueue<Packet> line = new LinkedBlockingQueue<>();
    start(
        () -> line.add(new Packet(0, new byte[0])),
        () -> {
          InputStream in = source.getInputStream();
          var buffer = new byte[32_768];
          for (int length; (length = in.read(buffer)) > 0; ) {
            relayed.addAndGet(length);
            long takes = (long) (1e6 * transferMillis(length));
            long sent = freeNanos.updateAndGet(free -> Math.max(free, System.nanoTime()) + takes);
            line.add(new Packet(sent + (long) (5e5 * roundTripMillis), Arrays.copyOf(buffer, length)));
            sleepUntil(sent - BUFFER_NANOS);
          }
        });
    start(
        sink,
        () -> {
          for (Packet next = line.take(); next.bytes.length > 0; next = line.take()) {
            sleepUntil(next.dueNanos);
            sink.getOutputStream().write(next.bytes);
          }
        });
  }

  private static void sleepUntil(long nanos) {
    while (nanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(nanos - System.nanoTime());
    }
  }

  private interface Work {
    void run() throws IOException, InterruptedException;
  }

  private static void start(AutoCloseable closedAfterwards, Work work) {
    var thread =
        new Thread(
            () -> {
              try (closedAfterwards) {
                work.run();
              } catch (Exception e) {
                // One end has closed the connection, and the other notices it in turn.
              }
            });
    thread.setDaemon(true);
    thread.start();
  }
}
