package org.mesohub.federation.tunnel;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.mesohub.api.LinkEnd;
import org.mesohub.federation.FederationSettings.Dial;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.FederationSettings.Peer;

class TunnelServerTest {
  private static final int PATIENCE_S = 60;

  private final Vertx vertx = Vertx.vertx();
  private final Context context = vertx.getOrCreateContext();

  /** Its connections end when nothing refers to it. */
  private final NetClient client = vertx.createNetClient();

  private final TunnelServer in =
      new TunnelServer(
          vertx,
          context,
          new Peer(
              "private", List.of(), Dial.IN, null, null, false, null, null, false, null, null));

  /** What went through each line. */
  private final BlockingQueue<String> came = new LinkedBlockingQueue<>();

  @AfterEach
  void close() throws Exception {
    vertx.close().await(PATIENCE_S, TimeUnit.SECONDS);
  }

  /**
   * The other end of a line.
   *
   * @param gone whether it has ended, which nobody has told yet
   */
  private record Far(String name, boolean gone, BlockingQueue<String> came) implements LinkEnd {
    @Override
    public Future<Void> write(Buffer bytes) {
      if (gone) {
        return Future.failedFuture("the tunnel is closed");
      }
      if (bytes.length() > 0) {
        came.add(name + ": " + bytes);
      }
      return Future.succeededFuture();
    }

    @Override
    public void end() {}
  }

  private Endpoint start() throws Exception {
    return Future.<Endpoint>future(
            started -> context.runOnContext(turn -> in.start().onComplete(started)))
        .await(PATIENCE_S, TimeUnit.SECONDS);
  }

  private void call(Endpoint at, String text) throws Exception {
    NetSocket socket = client.connect(at.port(), at.host()).await(PATIENCE_S, TimeUnit.SECONDS);
    socket.write(text).await(PATIENCE_S, TimeUnit.SECONDS);
  }

  @Test
  void a_call_that_begins_while_its_line_ends_takes_another() throws Exception {
    Endpoint at = start();
    in.attach("one", 1, new Far("one", false, came));
    in.attach("other", 1, new Far("other", true, came)); // the last to come is taken first
    call(at, "hello");
    assertThat(came.poll(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo("one: hello");
  }

  @Test
  void a_call_whose_only_line_ends_waits_for_the_next() throws Exception {
    Endpoint at = start();
    in.attach("one", 1, new Far("one", true, came));
    call(at, "hello");
    in.attach("one", 2, new Far("next", false, came));
    assertThat(came.poll(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo("next: hello");
  }

  @Test
  void a_restart_is_no_conflict_even_if_the_clock_went_back() throws Exception {
    Endpoint at = start();
    in.onClones(running -> came.add("clones " + running));
    in.attach("one", 5, new Far("first", false, came));
    in.attach("one", 9, new Far("second", false, came));
    in.attach("one", 2, new Far("third", false, came));

    call(at, "hello");

    assertThat(came.poll(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo("third: hello");
  }

  @Test
  void a_superseded_connection_that_returns_is_a_clone() throws Exception {
    Endpoint at = start();
    in.onClones(running -> came.add("clones " + running));
    in.attach("one", 1, new Far("original", false, came));
    LinkEnd clone = in.attach("one", 2, new Far("clone", false, came));
    in.attach("one", 1, new Far("original", false, came));
    assertThat(came.poll(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo("clones true");

    clone.end();
    call(at, "hello");

    assertThat(came.poll(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo("clones false");
    assertThat(came.poll(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo("original: hello");
  }
}
