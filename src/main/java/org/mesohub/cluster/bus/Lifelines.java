package org.mesohub.cluster.bus;

import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.net.ConnectException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.storage.placement.Member;
import org.mesohub.storage.placement.Members;
import org.mesohub.storage.placement.Membership;
import org.mesohub.support.tls.PeerTls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A crash detector: holds an idle TCP connection to the bus port of every other node, which the
 * kernel closes the moment that node's process exits, for whatever reason. If the port then refuses
 * a new connection, the process is gone. A hung machine, a partition or a connection broken in
 * transit proves nothing.
 *
 * <p>Thread-safe; listeners are called on an event loop, which they must not block.
 */
public final class Lifelines implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Lifelines.class);

  /** Delay before the first reconnect; later attempts wait {@link #PAUSE_MS}. */
  private static final long PAUSE_FIRST_MS = 20;

  private static final long PAUSE_MS = 500;

  private static final int CONNECT_TIMEOUT_MS = 1_000;

  /** Connection timeout of a probe. A timeout does not count as a refusal. */
  private static final int PROBE_TIMEOUT_MS = 100;

  private final Vertx vertx;
  private final Membership membership;
  private final NetClient client;
  private final NetClient probe;

  // Guarded by this.
  private final Map<String, NetSocket> open = new HashMap<>();
  private final Set<String> monitored = new HashSet<>();

  /** Nodes whose connection has closed, and whose port has not accepted or refused one since. */
  private final Set<String> suspected = new HashSet<>();

  private @Nullable Consumer<String> listener;
  private boolean closed;

  /**
   * @param tls the TLS settings of the bus; null for plaintext
   */
  public Lifelines(Vertx vertx, Membership membership, @Nullable PeerTls tls) {
    this(vertx, membership, tls, PROBE_TIMEOUT_MS);
  }

  Lifelines(Vertx vertx, Membership membership, @Nullable PeerTls tls, int probeMillis) {
    this.vertx = vertx;
    this.membership = membership;
    var options =
        new NetClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MS).setTcpKeepAlive(true);
    if (tls != null) {
      tls.secure(options.setHostnameVerificationAlgorithm("HTTPS"));
    }
    this.client = vertx.createNetClient(options);
    this.probe = vertx.createNetClient(new NetClientOptions().setConnectTimeout(probeMillis));
    membership.onChange(this::onMembershipChange);
  }

  /** Sets the listener that receives the id of a node whose process has exited; null removes it. */
  public synchronized void onGone(@Nullable Consumer<String> next) {
    listener = next;
  }

  /**
   * Reconnects to a node. After a power loss, or when a middlebox drops its state, the old
   * connection is half-open and would detect nothing.
   *
   * @return false if there is no open connection, as while a reconnect is in progress
   */
  public boolean renew(String id) {
    NetSocket old;
    synchronized (this) {
      old = open.remove(id);
      if (old == null) {
        return false;
      }
      suspected.add(id); // if the process exits before the reconnect, the refusal reports it
    }
    old.close();
    connect(id);
    return true;
  }

  /** Whether a node's port refuses connections now. */
  public Future<Boolean> isGone(String id) {
    Member member = membership.now().member(id).orElse(null);
    if (member == null) {
      return Future.succeededFuture(false);
    }
    return probe
        .connect(member.busPort(), member.host())
        .transform(attempt -> {
          if (attempt.succeeded()) {
            attempt.result().close();
          }
          return Future.succeededFuture(isRefusal(attempt.cause()));
        });
  }

  /** Whether a connection was actively refused; a timeout proves nothing. */
  private static boolean isRefusal(@Nullable Throwable failure) {
    return failure instanceof ConnectException && !(failure instanceof ConnectTimeoutException);
  }

  private synchronized void onMembershipChange(Members members) {
    List<String> others = members.others().stream().map(Member::id).toList();
    monitored.retainAll(others);
    open.entrySet()
        .removeIf(connection -> {
          boolean removed = !monitored.contains(connection.getKey());
          if (removed) {
            connection.getValue().closeHandler(null).close();
          }
          return removed;
        });
    others.stream().filter(monitored::add).forEach(this::connect);
  }

  private void connect(String id) {
    Member member = membership.now().member(id).orElse(null);
    synchronized (this) {
      if (closed || member == null || !monitored.contains(id)) {
        return;
      }
    }
    client
        .connect(member.busPort(), member.host())
        .onSuccess(socket -> onConnected(id, socket))
        .onFailure(e -> {
          scheduleConnect(id, PAUSE_MS);
          if (isRefusal(e)) {
            onRefused(id);
          }
        });
  }

  private void onRefused(String id) {
    boolean wasSuspected;
    synchronized (this) {
      wasSuspected = suspected.remove(id);
    }
    if (wasSuspected) {
      reportExit(id);
    }
  }

  private void scheduleConnect(String id, long pauseMs) {
    try {
      vertx.setTimer(pauseMs, timer -> connect(id));
    } catch (IllegalStateException e) {
      LOG.debug("the bus is closing", e);
    }
  }

  private void onConnected(String id, NetSocket socket) {
    synchronized (this) {
      if (closed || !monitored.contains(id)) {
        socket.close();
        return;
      }
      open.put(id, socket);
      suspected.remove(id);
    }
    socket.closeHandler(end -> onClosed(id, socket));
  }

  private void onClosed(String id, NetSocket socket) {
    synchronized (this) {
      if (closed || !open.remove(id, socket)) {
        return;
      }
      suspected.add(id);
    }
    isGone(id)
        .onSuccess(gone -> {
          if (gone) {
            onRefused(id);
          }
        });
    scheduleConnect(id, PAUSE_FIRST_MS);
  }

  private void reportExit(String id) {
    Consumer<String> current;
    synchronized (this) {
      current = closed ? null : listener;
    }
    LOG.info("the process of node {} has exited", id);
    if (current != null) {
      current.accept(id);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    open.clear();
    client.close();
    probe.close();
  }
}
