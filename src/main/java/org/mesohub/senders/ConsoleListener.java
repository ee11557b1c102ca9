package org.mesohub.senders;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.access.AddressLimiter;
import org.mesohub.admission.Shares;
import org.mesohub.api.ApiException;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.config.HostPort;
import org.mesohub.config.SenderSettings;
import org.mesohub.format.ConsoleReport;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.LeaderPuts;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.Principals;
import org.mesohub.observation.StationKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The port for weather consoles. A request stores one row of the station that its key selects, and
 * can do nothing else. No part of a request is logged or quoted, as any may hold a key.
 */
@Internal(shared = true)
public final class ConsoleListener extends VerticleBase {
  private static final Logger LOG = LoggerFactory.getLogger(ConsoleListener.class);

  /** The source of the rows, and the action in the audit log. */
  private static final String SOURCE = "console";

  private static final int CONNECTIONS_MAX = 1_024;
  private static final int CONNECTIONS_PER_ADDRESS_MAX = 256;
  private static final long DRAIN_MS = 3_000;
  private static final long WARNING_NANOS = TimeUnit.HOURS.toNanos(1);

  private static final String WRONG_KEY =
      "ERROR: unknown key: send a key of senders.stations as PASSWORD, or in the path /data/report/KEY";

  private final HostPort configured;
  private final Supplier<LeaderPuts> newPuts;
  private final GrpcMetrics metrics;
  private final Principals principals;
  private final LongSupplier clockMicros;
  private final Shares connections = new Shares(CONNECTIONS_MAX);
  private final FailedKeys failedKeys = new FailedKeys();
  private final Map<StationKey, Long> warnedNanos = new HashMap<>();
  private volatile ConsoleKeys keys = new ConsoleKeys(List.of(), Map.of());
  private volatile @Nullable NetServer server;
  private @Nullable LeaderPuts puts;

  /**
   * @param newPuts called once, on the listener's event loop
   */
  public ConsoleListener(
      HostPort address,
      Supplier<LeaderPuts> newPuts,
      GrpcMetrics metrics,
      Principals principals,
      LongSupplier clockMicros) {
    this.configured = address;
    this.newPuts = newPuts;
    this.metrics = metrics;
    this.principals = principals;
    this.clockMicros = clockMicros;
  }

  /**
   * Replaces the keys, for requests that arrive from now on. Thread-safe.
   *
   * @param aliases by other name, a network's id
   */
  public void configure(SenderSettings settings, Map<String, String> aliases) {
    keys = new ConsoleKeys(settings.consoles(), aliases);
  }

  /** With the port that is open. */
  public HostPort address() {
    NetServer open = server;
    return open == null ? configured : new HostPort(configured.host(), open.actualPort());
  }

  @Override
  public Future<?> start() {
    puts = newPuts.get();
    return vertx
        .createNetServer()
        .connectHandler(this::accept)
        .listen(configured.port(), configured.host())
        .map(open -> server = open);
  }

  @Override
  public Future<?> stop() {
    return Objects.requireNonNull(server)
        .shutdown(DRAIN_MS, TimeUnit.MILLISECONDS)
        .eventually(Objects.requireNonNull(puts)::close);
  }

  private void accept(NetSocket socket) {
    String address = String.valueOf(socket.remoteAddress().hostAddress());
    String client = AddressLimiter.key(address);
    if (connections.heldBy(client) >= CONNECTIONS_PER_ADDRESS_MAX
        || !connections.tryTake(client, 1)) {
      metrics.sender(Reply.UNKNOWN, GrpcMetrics.senderOutcome(429));
      socket.close();
      return;
    }
    // With a handler, a shutdown lets the connection finish.
    socket.shutdownHandler(stopping -> {});
    new ConsoleConnection(
            vertx,
            socket,
            request -> respond(request, principals.address(address, request.forwardedFor())),
            reply -> {
              connections.give(client, 1);
              metrics.sender(reply.protocol(), reply.outcome());
            })
        .start();
  }

  private Future<Reply> respond(ConsoleRequest request, String address) {
    return Future.succeededFuture()
        .compose(start -> authenticate(request, address))
        .otherwise(
            failure -> {
              Refusal refusal = Refusal.of(failure);
              return Reply.of(request.protocol().label(), refusal.httpStatus(), refusal.text());
            });
  }

  private Future<Reply> authenticate(ConsoleRequest request, String address) {
    ConsoleKeys known = keys;
    String key = "";
    StationKey station = null;
    for (int i = 0; station == null && i < request.keys().size(); i++) {
      key = request.keys().get(i);
      station = known.station(key);
    }
    if (!failedKeys.admits(address, station, System.nanoTime())) {
      return Future.succeededFuture(
          new Reply(
              request.protocol().label(),
              "blocked",
              429,
              "too many wrong keys from this address: try again in a minute"));
    }
    if (station == null) {
      var wrong = new ApiException(ApiException.Reason.UNAUTHENTICATED, WRONG_KEY);
      principals.refusals().record(SOURCE, "(unknown)", address, Refusal.of(wrong));
      throw wrong;
    }
    var report = ConsoleReport.read(request.fieldsWithout(key), station, clockMicros.getAsLong());
    return store(request.protocol(), report, station, address);
  }

  private Future<Reply> store(
      ConsoleRequest.Protocol protocol, ConsoleReport report, StationKey station, String address) {
    if (report.row().columns().isEmpty()) {
      throw ApiException.invalid("invalid report: it names no value, such as tempf=54.3");
    }
    if (report.hasWrongClock()) {
      warnOfClock(station);
    }
    var principal =
        new Principal(
            SOURCE + ":" + station,
            Set.of(Right.PUT),
            NetworkScope.of(Set.of(station.network())),
            "");
    String outcome = report.hasWrongClock() ? "wrong_clock" : GrpcMetrics.senderOutcome(200);
    return Objects.requireNonNull(puts)
        .put(principal, address, SOURCE, report.row())
        .map(new Reply(protocol.label(), outcome, 200, protocol.success));
  }

  private void warnOfClock(StationKey station) {
    long now = System.nanoTime();
    Long last = warnedNanos.get(station);
    if (last == null || now - last >= WARNING_NANOS) {
      warnedNanos.put(station, now);
      LOG.warn(
          "the console of {} states an impossible time, so its reports get the time of their arrival: set its clock",
          station);
    }
  }
}
