package org.mesohub.http.body;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.Reach;
import org.mesohub.api.access.NetworkView;
import org.mesohub.api.admission.WorkingMemory.Reservation;
import org.mesohub.api.routing.Scope;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.Completeness;
import org.mesohub.http.Credentials;
import org.mesohub.http.PartialPolicy;
import org.mesohub.http.Web;
import org.mesohub.http.WebGuard;
import org.mesohub.http.wire.FormulaGuardParam;
import org.mesohub.http.wire.Params;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.LatestRange;
import org.mesohub.query.question.PastState;
import org.mesohub.storage.scan.AsOf;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.ReadProfile;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.statistics.Workspace;

/**
 * One HTTP data request: its caller, its options and the {@link ReadContext} of its reads. The only
 * ways to end it are {@link #respond} and {@link #refuse}. Confined to the request's event loop.
 */
public final class Exchange {
  private static final long SECOND_MICROS = 1_000_000;

  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  /** Headers and trailers that cross-origin scripts may read. */
  private static final String EXPOSED =
      "etag, %s, %s, %s, %s, accept-ranges, content-range, server-timing"
          .formatted(
              ResponseMetadata.COMMIT,
              ResponseMetadata.TRAILERS,
              Completeness.WARNING,
              Completeness.NOTICES);

  private final Web web;
  private final RoutingContext rc;
  private final OptionSyntax syntax;

  private final Context eventLoop;
  private final ReadProfile profile = new ReadProfile();
  private final long startedNanos = System.nanoTime();
  private final Completeness completeness;
  private final Refusals refusals;
  private @Nullable ReadContext reads;
  private Runnable releaseSnapshot = () -> {};

  /** What the client has chosen; a catalogue may be partial nevertheless. */
  private boolean acceptsPartial;

  private boolean isCatalogue;

  /**
   * The warnings of cached lists of all stations, which apply only if the response is that list.
   */
  private final List<PeerOutcome> listWarnings = new CopyOnWriteArrayList<>();

  private Caller caller = Caller.ANYBODY;
  private NetworkView view = NetworkView.ALL;
  private @Nullable String token;
  private @Nullable Params params;
  private AsOf.@Nullable Found past;
  private @Nullable Scope scope;
  private @Nullable Duration maxCopyAge;
  private @Nullable Reservation reservation;

  /** Until {@link #admit} succeeds the exchange has no caller, and cannot read. */
  public Exchange(Web web, RoutingContext rc, OptionSyntax syntax, ErrorFormat errors) {
    this.web = web;
    this.rc = rc;
    this.syntax = syntax;

    this.eventLoop = rc.vertx().getOrCreateContext();
    this.completeness = completeness(false);
    this.refusals = new Refusals(this, web, rc, errors);
  }

  /** Sends a file that is the same for everyone and needs no token. */
  public static void sendAsset(Web web, RoutingContext rc, String mediaType, Buffer body) {
    new Exchange(web, rc, Params::parse, ErrorFormat.TEXT)
        .respond()
        .sendWithLength(mediaType, body);
  }

  /** Refuses a request that is not for data, and audits a denial. */
  public static void sendRefusal(Web web, RoutingContext rc, ApiException failure) {
    var exchange = new Exchange(web, rc, Params::parse, ErrorFormat.TEXT);
    exchange.token = Credentials.token(rc.request().getHeader("authorization"));
    exchange.refuse(failure);
  }

  /**
   * Authenticates the caller, opens its context and runs the route.
   *
   * @param staleness zero for linearizable reads
   */
  public void admit(Duration staleness, Runnable route) {
    guarded(() -> {
      String inUrl = syntax.token(this);
      rc.response()
          .putHeader("access-control-allow-origin", "*")
          .putHeader("cache-control", "private, no-cache")
          .putHeader("access-control-expose-headers", EXPOSED);
      // The header takes precedence, since URLs end up in logs and histories.
      String inHeader = Credentials.token(rc.request().getHeader("authorization"));
      token = inHeader != null || inUrl.isEmpty() ? inHeader : inUrl;
      caller = web.access().reader(token, host(), rc.request());
      view = NetworkView.of(caller.scope(), web.federation());
      reads =
          ReadContext.of(
              web.node(), web.federation(), caller.profiled(profile), staleness, notices());
      holdSnapshot();
      params = params == null ? null : params.resolving(this::network);
      acceptsPartial = PartialPolicy.allows(rc.request(), web.partialAllowed());
      completeness.allowPartial(acceptsPartial);
      maxCopyAge = PartialPolicy.maxCopyAge(rc.request());
      resolveAsOf(route);
    });
  }

  /** Routes find the number of a commit in {@code as-of}, whatever the URL has. */
  private void resolveAsOf(Runnable route) {
    Params given = params;
    if (given == null || !given.has("as-of")) {
      route.run();
      return;
    }
    then(
        PastState.find(local(), given.get("as-of"), given.get("zone"), nowMicros()),
        found -> {
          past = found;
          params = given.with("as-of", Long.toString(found.commit()));
          route.run();
        });
  }

  /** The state that the option {@code as-of} names, or else the latest. */
  public AsOf.Found asOf() {
    return past == null ? new AsOf.Found(0, nowMicros(), 0) : past;
  }

  private Completeness completeness(boolean partialAllowed) {
    return new Completeness(
        partialAllowed, syntax.prefix() + "partial=allow", syntax.prefix() + "scope=local");
  }

  String host() {
    String proxied = rc.request().getHeader(Web.CALLER_HOST);
    SocketAddress from = rc.request().remoteAddress();
    return proxied != null ? proxied : from == null ? "" : String.valueOf(from.hostAddress());
  }

  public Vertx vertx() {
    return rc.vertx();
  }

  public <T> Future<T> onWorker(Callable<T> task) {
    return vertx().executeBlocking(task, false);
  }

  public HttpServerRequest request() {
    return rc.request();
  }

  /** The normalized path. */
  public String path() {
    return rc.normalizedPath();
  }

  public String pathParam(String name) {
    return rc.pathParam(name);
  }

  public Params params() {
    if (params == null) {
      params = syntax.parse(rc.request().query());
    }
    return params;
  }

  /** The network that the caller means by a name; the name itself if that network is hidden. */
  public String network(String name) {
    var named = new Selection(TimeRange.ALL, List.of(), Set.of(name), null, List.of());
    return local().canonical(named).networks().stream().filter(view::shows).findAny().orElse(name);
  }

  public FormulaGuard formulaGuard() {
    return FormulaGuardParam.parse(syntax.option(this, "formulaGuard"));
  }

  /** The clusters that reads may query: the option {@code scope}, unless it was overridden. */
  public Scope scope() {
    if (scope == null) {
      String word = syntax.option(this, "scope");
      scope =
          switch (word.toLowerCase(Locale.ROOT)) {
            case "local" -> Scope.LOCAL;
            case "all" -> Scope.ALL;
            case "", "auto" -> Scope.AUTO;
            default ->
                throw new InvalidQueryException(
                    "scope: '" + word + "' is not one of auto, local and all");
          };
    }
    return scope;
  }

  public void overrideScope(Scope fixed) {
    scope = fixed;
  }

  /** Whether the response may include rows of other clusters. */
  public boolean isFederated() {
    return scope() != Scope.LOCAL && !web.alone().getAsBoolean();
  }

  @Internal
  public @Nullable String token() {
    return token;
  }

  /** The unit of fair queueing and quotas: a principal, or a host if no token is required. */
  public Caller caller() {
    return caller;
  }

  /** The networks that the caller may see; part of the key of whatever is cached for it. */
  public NetworkView view() {
    return view;
  }

  /** The time, rounded up to a second so that concurrent requests "until now" are identical. */
  public long nowMicros() {
    long now = web.clockMicros().getAsLong();
    return Math.floorDiv(now + SECOND_MICROS - 1, SECOND_MICROS) * SECOND_MICROS;
  }

  /** Sends the node's time in the header {@code date}, so that the body can still be cached. */
  @Internal
  public void putDate() {
    request()
        .response()
        .putHeader("date", HTTP_DATE.format(Instant.ofEpochMilli(nowMicros() / 1_000)));
  }

  /** The part of a range in which latest rows are searched; see {@link LatestRange}. */
  public Future<TimeRange> latestRange(TimeRange asked) {
    return LatestRange.of(local(), isFederated(), asked, nowMicros());
  }

  public WebGuard guard() {
    return web.guard();
  }

  /** Returns a new allowance for buffered rows, out of the caller's share. */
  public RowMemory.Share memory() {
    return web.guard().memory().share(caller.name());
  }

  /**
   * Reserves working memory until the response ends; once per request. Unless it is granted at
   * once, the request must drop whatever is large while it waits.
   */
  public Future<Void> reserve(long bytes) {
    Reservation own = web.guard().memory().working().reserve(caller, bytes);
    reservation = own;
    rc.addBodyEndHandler(ended -> own.release());
    return own.granted()
        .map(granted -> {
          if (rc.response().closed()) {
            throw ApiException.unavailable("the client has disconnected");
          }
          return granted;
        });
  }

  /** Runs a task when there is working memory for it. Not after {@link #reserve}. */
  public <T> Future<T> withMemory(long bytes, Supplier<Future<T>> task) {
    Reservation own = web.guard().memory().working().reserve(caller, bytes);
    return own.during(vertx().getOrCreateContext(), task);
  }

  /** Returns the reservation and the snapshot. A shared body holds the snapshot by itself. */
  void release() {
    releaseSnapshot();
    if (reservation != null) {
      reservation.release();
    }
  }

  void holdSnapshot() {
    releaseSnapshot = local().hold();
  }

  void releaseSnapshot() {
    releaseSnapshot.run();
  }

  /** The reads of this request, in its {@link #scope}. */
  public ReadContext context() {
    return context(scope());
  }

  /** The reads of this request in another scope. */
  public ReadContext context(Scope reach) {
    return local().reaching(new Reach(reach, Reach.NO_DEADLINE, action -> {}, false, maxCopyAge));
  }

  /** The reads of this cluster alone. */
  public ReadContext local() {
    return Objects.requireNonNull(reads, "the request was not admitted");
  }

  public Answerer answerer() {
    return new Answerer(context(), this::workspace, web.networks(), web.owners());
  }

  /** Returns new memory and disk space for statistics, out of the caller's share. */
  public Workspace workspace() {
    return guard().workspace(caller.name());
  }

  public Notices notices() {
    return completeness.notices();
  }

  Completeness completeness() {
    return completeness;
  }

  /** The failures that the response has accepted. */
  public List<PeerOutcome> missing() {
    return notices().failures();
  }

  /**
   * Records the outcomes of a cached list of all stations. Throws UNAVAILABLE for a failure that
   * the client does not accept.
   */
  public void recordListed(List<PeerOutcome> peers) {
    if (peers.stream().anyMatch(PeerOutcome::lacksMemory)) {
      // Not recorded, since the request may go on with the list of fewer networks.
      completeness(acceptsPartial).check(peers);
    }
    // Cached lists are shared by readers who accept different ages.
    Map<Boolean, List<PeerOutcome>> applies =
        peers.stream()
            .map(peer -> peer.acceptingCopy(maxCopyAge, Instant.now()))
            .collect(Collectors.partitioningBy(peer -> peer.isIncomplete() || isCatalogue));
    listWarnings.addAll(applies.getOrDefault(false, List.of()));
    notices().record(applies.getOrDefault(true, List.of()));
  }

  /** Call it when the response is made of the cached lists, and not of rows. */
  void showLists() {
    notices().record(listWarnings);
  }

  /**
   * Makes the response a catalogue: failed peers mark it as partial, unless the URL has {@code
   * partial=deny} or nothing is found. The body should name them too.
   */
  public void asCatalogue() {
    isCatalogue = true;
    completeness.allowPartial(PartialPolicy.allows(rc.request(), true));
  }

  /** Throws UNAVAILABLE if a catalogue lacks a cluster that the client would not do without. */
  void requireChosenCompleteness() {
    if (isCatalogue) {
      completeness(acceptsPartial).check(missing());
    }
  }

  /** What decides which clusters a response may lack. */
  String partialKey() {
    return completeness.isPartialAllowed() + " " + maxCopyAge;
  }

  ReadProfile profile() {
    return profile;
  }

  String serverTiming() {
    return profile.serverTiming(System.nanoTime() - startedNanos, caller.scope().isAll());
  }

  public Responder respond() {
    return new Responder(this, web, rc, eventLoop);
  }

  /**
   * Continues with a result or refuses with the failure, on this request's context: a shared future
   * completes on that of the first request.
   */
  public <T> void then(Future<T> future, Consumer<T> next) {
    future.onComplete(
        value -> eventLoop.runOnContext(turn -> guarded(() -> next.accept(value))),
        failure -> eventLoop.runOnContext(turn -> refuse(failure)));
  }

  void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | StackOverflowError e) {
      refuse(e);
    }
  }

  /** Hands the next NOT_FOUND before the first byte to a handler, which responds or refuses. */
  public void onNotFound(Consumer<Throwable> handler) {
    refusals.onNotFound(handler);
  }

  /** Sends an error response, unless a response has begun, and audits a denial. */
  public void refuse(Throwable failure) {
    refusals.refuse(failure);
  }
}
