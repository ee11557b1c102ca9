package org.mesohub.node.model;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.List;
import org.mesohub.node.HttpProbe;
import org.mesohub.node.model.oracle.Span;

/**
 * Reads a cluster while it changes, so that its caches hold states between two steps, such as half
 * a round of replication. The answers are not checked; those of the next question are.
 */
final class BackgroundReader implements AutoCloseable {
  private static final String RANGE = "&from=" + Span.time(0) + "&to=" + Span.time(Span.NOW);

  private static final List<String> URLS =
      List.of(
          "/stats.csv?var=air_temperature&stat=max" + RANGE,
          "/erddap/tabledap/network_11.csv?station,time,longitude,air_temperature",
          "/v2/stations/metadata?token=none",
          "/overview.csv");

  private final Thread thread;
  private volatile boolean closed;

  BackgroundReader(int port) {
    var probe = new HttpProbe(port);
    thread = new Thread(() -> read(probe), "model-reader");
    thread.start();
  }

  private void read(HttpProbe probe) {
    for (int i = 0; !closed; i++) {
      probe.get(URLS.get(i % URLS.size()));
    }
  }

  @Override
  public void close() {
    closed = true;
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
