package org.mesohub.input.senders;

import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.Refusal;
import org.mesohub.api.Right;
import org.mesohub.api.access.AddressLimiter;
import org.mesohub.api.admission.Shares;
import org.mesohub.api.config.HostPort;
import org.mesohub.api.config.SenderSettings;
import org.mesohub.api.settings.StoredConsoles;
import org.mesohub.api.settings.StoredConsoles.Writer;
import org.mesohub.format.ConsoleReport;
import org.mesohub.format.SensorRecords;
import org.mesohub.grpc.GrpcMetrics;
import org.mesohub.grpc.LeaderPuts;
import org.mesohub.grpc.Principal;
import org.mesohub.grpc.Principals;
import org.mesohub.observation.ClockReading;
import org.mesohub.observation.StationKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the reports of weather consoles, on their own port and from the public one. A request
 * stores one row of the station that its key selects, and can do nothing else. No part of a request
 * is logged or quoted, as any may hold a key.
 */
public final class ConsoleListener extends VerticleBase {
  private static final Logger LOG = LoggerFactory.getLogger(ConsoleListener.class);

  /** The source of the rows, and the action in the audit log. */
  private static final String SOURCE = "console";

  private static final int CONNECTIONS_MAX = 1_024;
  private static final int CONNECTIONS_PER_ADDRESS_MAX = 256;
  private static final long DRAIN_MS = 3_000;
  private static final long WARNING_NANOS = TimeUnit.HOURS.toNanos(1);

  private static final String WRONG_KEY =
      "ERROR: unknown key: send the console's key as PASSWORD, or in the path /data/report/KEY";

  private record Port(HostPort configured, NetServer server) {
    Future<Void> close() {
      return server.shutdown(DRAIN_MS, TimeUnit.MILLISECONDS);
    }
  }

  private final StoredConsoles stored;
  private final SensorRecords records;
  private final Supplier<LeaderPuts> newPuts;
  private final GrpcMetrics metrics;
  private final Principals principals;
  private final Supplier<ClockReading> clock;
  private final Shares connections = new Shares(CONNECTIONS_MAX);
  private final FailedKeys failedKeys = new FailedKeys();
  private final Map<StationKey, Long> warnedNanos = new HashMap<>();
  private volatile ConsoleKeys keys = new ConsoleKeys(List.of(), Map.of());
  private volatile @Nullable Port port;
  private @Nullable LeaderPuts puts;

  /**
   * @param newPuts called once, on the listener's event loop
   */
  public ConsoleListener(
      StoredConsoles stored,
      SensorRecords records,
      Supplier<LeaderPuts> newPuts,
      GrpcMetrics metrics,
      Principals principals,
      Supplier<ClockReading> clock) {
    this.stored = stored;
    this.records = records;
    this.newPuts = newPuts;
    this.metrics = metrics;
    this.principals = principals;
    this.clock = clock;
  }

  /**
   * Replaces the keys, for requests that arrive from now on. Thread-safe.
   *
   * @param aliases by other name, a network's id
   */
  public void configure(SenderSettings settings, Map<String, String> aliases) {
    keys = new ConsoleKeys(settings.consoles(), aliases);
  }

  /** The address of the consoles' own port; null unless it is open. */
  public @Nullable HostPort address() {
    Port open = port;
    return open == null ? null : new HostPort(open.configured.host(), open.server.actualPort());
  }

  @Override
  public Future<?> start() {
    puts = newPuts.get();
    return Future.succeededFuture();
  }

  @Override
  public Future<?> stop() {
    return closePort().eventually(Objects.requireNonNull(puts)::close);
  }

  /**
   * Opens or moves the consoles' own port; null closes it. After a failure, the old address is
   * still served. One call at a time, from any thread.
   */
  public Future<?> listen(@Nullable HostPort address) {
    return address == null ? onContext(this::closePort) : onContext(() -> movePort(address));
  }

  private Future<Port> movePort(HostPort address) {
    Port old = port;
    if (old == null) {
      return openPort(address);
    }
    if (address.equals(old.configured)) {
      return Future.succeededFuture(old);
    }
    if (address.port() != old.server.actualPort()) {
      return openPort(address).compose(open -> old.close().map(open));
    }
    // The hosts may overlap, so the port must be free first.
    var former = new HostPort(old.configured.host(), address.port());
    return closePort()
        .compose(free -> openPort(address))
        .recover(failure -> openPort(former).transform(reopened -> Future.failedFuture(failure)));
  }

  private Future<Port> openPort(HostPort address) {
    return vertx
        .createNetServer()
        .connectHandler(this::accept)
        .listen(address.port(), address.host())
        .map(open -> port = new Port(address, open));
  }

  private Future<Void> closePort() {
    Port open = port;
    port = null;
    return open == null ? Future.succeededFuture() : open.close();
  }

  private <T> Future<T> onContext(Supplier<Future<T>> work) {
    return Future.future(result -> context.runOnContext(now -> work.get().onComplete(result)));
  }

  /** Serves a request of the public port, where only stored keys are valid. Thread-safe. */
  public void handle(HttpServerRequest http) {
    String address = String.valueOf(http.remoteAddress().hostAddress());
    var exchange = new ConsoleExchange(http);
    if (!admits(address)) {
      exchange.send(Reply.of(Reply.UNKNOWN, 429, "too many reports at once: try again"));
      return;
    }
    var caller = vertx.getOrCreateContext();
    exchange
        .read(request -> onContext(() -> respond(request, address, stored::writer)))
        .andThen(reply -> finished(address, reply.result()))
        .onSuccess(reply -> caller.runOnContext(now -> exchange.send(reply)));
  }

  private boolean admits(String address) {
    String client = AddressLimiter.key(address);
    if (connections.heldBy(client) >= CONNECTIONS_PER_ADDRESS_MAX
        || !connections.tryTake(client, 1)) {
      metrics.sender(Reply.UNKNOWN, GrpcMetrics.senderOutcome(429));
      return false;
    }
    return true;
  }

  private void finished(String address, Reply reply) {
    connections.give(AddressLimiter.key(address), 1);
    metrics.sender(reply.protocol(), reply.outcome());
  }

  private void accept(NetSocket socket) {
    String address = String.valueOf(socket.remoteAddress().hostAddress());
    if (!admits(address)) {
      socket.close();
      return;
    }
    // With a handler, a shutdown lets the connection finish.
    socket.shutdownHandler(stopping -> {});
    new ConsoleConnection(
            vertx,
            socket,
            request -> respond(request, address, this::anyWriter),
            reply -> finished(address, reply))
        .start();
  }

  private @Nullable Writer anyWriter(String key) {
    Writer configured = keys.writer(key);
    return configured == null ? stored.writer(key) : configured;
  }

  private Future<Reply> respond(
      ConsoleRequest request, String connection, Function<String, @Nullable Writer> writers) {
    String address = principals.address(connection, request.forwardedFor());
    return Future.succeededFuture()
        .compose(start -> authenticate(request, address, writers))
        .otherwise(failure -> {
          Refusal refusal = Refusal.of(failure);
          return Reply.of(request.protocol().label(), refusal.httpStatus(), refusal.text());
        });
  }

  private Future<Reply> authenticate(
      ConsoleRequest request, String address, Function<String, @Nullable Writer> writers) {
    String key = "";
    Writer writer = null;
    for (int i = 0; writer == null && i < request.keys().size(); i++) {
      key = request.keys().get(i);
      writer = writers.apply(key);
    }
    if (!failedKeys.admits(address, writer == null ? null : writer.station(), System.nanoTime())) {
      return Future.succeededFuture(
          new Reply(
              request.protocol().label(),
              "blocked",
              429,
              "too many wrong keys from this address: try again in a minute"));
    }
    if (writer == null) {
      var wrong = new ApiException(ApiException.Reason.UNAUTHENTICATED, WRONG_KEY);
      principals.refusals().record(SOURCE, "(unknown)", address, Refusal.of(wrong));
      throw wrong;
    }
    ClockReading now = clock.get();
    Map<String, String> fields = request.fieldsWithout(key);
    StationKey station = writer.station();
    Supplier<ConsoleReport> reading = () -> ConsoleReport.read(fields, station, now, records);
    ConsoleReport report = reading.get();
    if (report.usesArrival() && now.isBehind()) {
      throw ApiException.unavailable("the report is not stored: " + ClockReading.NO_TIME);
    }
    return store(request.protocol(), report, reading, writer, address);
  }

  private Future<Reply> store(
      ConsoleRequest.Protocol protocol,
      ConsoleReport report,
      Supplier<ConsoleReport> reading,
      Writer writer,
      String address) {
    StationKey station = writer.station();
    if (report.row().columns().isEmpty()) {
      throw ApiException.invalid("invalid report: it names no value, such as tempf=54.3");
    }
    if (report.hasWrongClock()) {
      warnOfClock(station);
    }
    var principal =
        new Principal(
            writer.principal(), Set.of(Right.PUT), NetworkScope.of(Set.of(station.network())), "");
    String outcome = report.hasWrongClock() ? "wrong_clock" : GrpcMetrics.senderOutcome(200);
    return Objects.requireNonNull(puts)
        .put(principal, address, SOURCE, reading)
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
