package org.mesohub.federation.tunnel;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.LinkEnd;
import org.mesohub.federation.FederationSettings.Endpoint;
import org.mesohub.federation.FederationSettings.Peer;
import org.mesohub.grpc.TunnelSocket;

/**
 * The accepting end of a reverse tunnel from a cluster that cannot be dialled. Each connection to a
 * loopback port is joined to one of the connections that the peer holds open, so calls to it are
 * ordinary calls, each with HTTP/2 flow control. Confined to one context, except for {@link
 * #attach}.
 */
public final class TunnelServer {
  /** Maximum number of open tunnels; further ones are rejected. */
  private static final int TUNNELS_MAX = 32;

  /** Maximum local connections waiting for a tunnel; the peer opens another when one is used. */
  private static final int PENDING_MAX = 16;

  private static final long PENDING_TIMEOUT_MS = 2_000;

  private static final String LOOPBACK = "127.0.0.1";

  private final Vertx vertx;
  private final Context context;
  private final Peer peer;
  private final Set<Tunnel> tunnels = new LinkedHashSet<>();
  private final Deque<Tunnel> idle = new ArrayDeque<>();
  private final Deque<NetSocket> pendingSockets = new ArrayDeque<>();
  private Runnable tunnelListener = () -> {};
  private Consumer<Boolean> cloneListener = running -> {};
  private final Deque<Dialler> superseded = new ArrayDeque<>();
  private boolean cloned;
  private volatile int count;
  private @Nullable NetServer server;

  /** A connection of one of the peer's nodes. A node opens tunnels only on its latest one. */
  private record Dialler(String node, long epoch) {
    boolean rivals(Dialler other) {
      return node.equals(other.node) && epoch != other.epoch;
    }
  }

  /** One connection that the peer holds open. */
  private final class Tunnel implements LinkEnd {
    private final Dialler dialler;
    private final LinkEnd remote;

    /** The local connection assigned to this tunnel; null while it is idle. */
    private @Nullable NetSocket localSocket;

    private volatile @Nullable TunnelSocket socket;

    Tunnel(Dialler dialler, LinkEnd remote) {
      this.dialler = dialler;
      this.remote = remote;
    }

    @Override
    public Future<Void> write(Buffer bytes) {
      TunnelSocket to = socket;
      return to == null
          ? Future.failedFuture(
              ApiException.invalid(
                  "unexpected response: no request was sent through this tunnel yet"))
          : to.write(bytes);
    }

    @Override
    public void end() {
      context.runOnContext(v -> drop(this));
    }
  }

  public TunnelServer(Vertx vertx, Context context, Peer peer) {
    this.vertx = vertx;
    this.context = context;
    this.peer = peer;
  }

  public Peer peer() {
    return peer;
  }

  /** Listens on a free loopback port, and returns its address. */
  public Future<Endpoint> start() {
    NetServer open = vertx.createNetServer().connectHandler(this::onLocalConnect);
    server = open;
    return open.listen(0, LOOPBACK).map(bound -> new Endpoint(LOOPBACK, bound.actualPort()));
  }

  public void onTunnel(Runnable listener) {
    tunnelListener = listener;
  }

  /** Reports when clones of the peer begin and cease to run. No call reaches it meanwhile. */
  public void onClones(Consumer<Boolean> listener) {
    cloneListener = listener;
  }

  /** Accepts a tunnel. A new epoch drops its node's other tunnels. Callable from any thread. */
  public LinkEnd attach(String node, long epoch, LinkEnd remote) {
    var tunnel = new Tunnel(new Dialler(node, epoch), remote);
    context.runOnContext(v -> add(tunnel));
    return tunnel;
  }

  private void add(Tunnel tunnel) {
    if (!superseded.contains(tunnel.dialler)
        && tunnels.stream().noneMatch(existing -> existing.dialler.equals(tunnel.dialler))) {
      supersede(tunnel.dialler);
    }
    if (tunnels.size() >= TUNNELS_MAX) {
      tunnel.remote.refuse(
          ApiException.overloaded(
              "%d tunnels from %s are already open, which is the limit"
                  .formatted(TUNNELS_MAX, peer.cluster())));
      return;
    }
    tunnels.add(tunnel);
    count = tunnels.size();
    detectClones();
    NetSocket localSocket = pendingSockets.poll();
    if (localSocket == null) {
      idle.add(tunnel);
    } else {
      join(localSocket, tunnel);
    }
    tunnelListener.run();
  }

  private void supersede(Dialler latest) {
    for (Tunnel existing : new ArrayList<>(tunnels)) {
      if (existing.dialler.rivals(latest)) {
        superseded.add(existing.dialler);
        if (superseded.size() > TUNNELS_MAX) {
          superseded.remove();
        }
        existing.remote.reset();
        drop(existing);
      }
    }
  }

  /**
   * After a restart or a change of address, the superseded connection is dead. If it opens another
   * tunnel instead, two processes run as one node, and each may have rows that the other lacks.
   */
  private void detectClones() {
    boolean found =
        tunnels.stream()
            .anyMatch(one -> tunnels.stream().anyMatch(other -> one.dialler.rivals(other.dialler)));
    if (found == cloned) {
      return;
    }
    cloned = found;
    cloneListener.accept(found);
    if (found) {
      pendingSockets.forEach(NetSocket::close);
      pendingSockets.clear();
      tunnels.stream().filter(one -> one.localSocket != null).toList().forEach(this::drop);
    } else {
      tunnelListener.run();
    }
  }

  private void drop(Tunnel tunnel) {
    if (tunnels.remove(tunnel)) {
      idle.remove(tunnel);
      count = tunnels.size();
      TunnelSocket socket = tunnel.socket;
      NetSocket localSocket = tunnel.localSocket;
      if (socket != null) {
        socket.end();
      } else if (localSocket != null) {
        onLocalConnect(localSocket); // nothing was forwarded yet, so another tunnel can serve it
      }
      tunnel.remote.end();
      detectClones();
    }
  }

  private void onLocalConnect(NetSocket socket) {
    Tunnel tunnel = cloned ? null : idle.pollLast();
    if (tunnel != null) {
      join(socket, tunnel);
    } else if (cloned || pendingSockets.size() >= PENDING_MAX) {
      socket.close();
    } else {
      socket.pause();
      pendingSockets.add(socket);
      vertx.setTimer(
          PENDING_TIMEOUT_MS,
          timeoutId -> {
            if (pendingSockets.remove(socket)) {
              socket.close();
            }
          });
    }
  }

  /** Joins a socket to a tunnel. An empty first message signals at once that it is in use. */
  private void join(NetSocket socket, Tunnel tunnel) {
    socket.pause();
    tunnel.localSocket = socket;
    tunnel
        .remote
        .write(Buffer.buffer())
        .onComplete(sent ->
            context.runOnContext(v -> {
              if (sent.failed()) {
                drop(tunnel);
              } else if (tunnels.contains(tunnel)) {
                tunnel.socket = TunnelSocket.join(context, socket, tunnel.remote);
                socket.endHandler(end -> drop(tunnel));
                socket.resume();
              }
            }));
  }

  public void closeIdle() {
    new ArrayList<>(idle).forEach(this::drop);
  }

  public int tunnelCount() {
    return count;
  }

  public void close() {
    new ArrayList<>(tunnels).forEach(this::drop);
    pendingSockets.forEach(NetSocket::close);
    pendingSockets.clear();
    NetServer open = server;
    if (open != null) {
      open.close();
    }
  }
}
