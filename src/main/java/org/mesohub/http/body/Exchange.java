package org.mesohub.http.body;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.access.NetworkView;
import org.mesohub.admission.SendBudget;
import org.mesohub.admission.WorkingMemory.Reservation;
import org.mesohub.analysis.LatestRange;
import org.mesohub.analysis.MissingData;
import org.mesohub.analysis.ResultSummary;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.FederationApi;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.Reach;
import org.mesohub.api.Refusal;
import org.mesohub.cache.Pages;
import org.mesohub.cache.ResultCache;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.heap.HeapPlan;
import org.mesohub.http.Completeness;
import org.mesohub.http.Credentials;
import org.mesohub.http.PartialPolicy;
import org.mesohub.http.Responses;
import org.mesohub.http.StallWatch;
import org.mesohub.http.Web;
import org.mesohub.http.WebGuard;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.Query;
import org.mesohub.query.ReadProfile;
import org.mesohub.query.Selection;
import org.mesohub.routing.Scope;
import org.mesohub.web.FormulaGuardParam;
import org.mesohub.web.Params;

/**
 * One HTTP data request and the only means to respond to it. Each way to respond applies the
 * caller's network scope, the federation scope and the completeness check:
 *
 * <ul>
 *   <li>{@link #serve} for a body made from rows, with an ETag and the result cache;
 *   <li>{@link #serveList} for one made from a station list, with an ETag and the result cache;
 *   <li>{@link #reply} for a small one that is already in memory, with an ETag of its bytes;
 *   <li>{@link #subscribe} for an endless stream of this cluster's rows.
 * </ul>
 *
 * <p>Confined to the request's event loop.
 */
public final class Exchange {
  private static final long SECOND_MICROS = 1_000_000;

  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM uuuu HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  /** Headers and trailers that cross-origin scripts may read. */
  private static final String EXPOSED =
      "etag, %s, %s, %s, accept-ranges, content-range, server-timing"
          .formatted(ResponseMetadata.COMMIT, ResponseMetadata.TRAILERS, Completeness.WARNING);

  private static final Pattern TOKEN = Pattern.compile("(?i)([?&])(token|apikey)=[^&]*");

  /**
   * Part of every derived ETag, so that none outlives the process: releases may render differently.
   */
  static volatile UUID tagSeed = UUID.randomUUID();

  private final Web web;
  private final RoutingContext rc;
  private final OptionSyntax syntax;
  private final ErrorFormat errors;
  private final Context context;
  private final ReadProfile profile = new ReadProfile();
  private final long startedNanos = System.nanoTime();
  private NodeApi node;
  private Completeness completeness;

  /** For a catalogue, the check that the client has chosen; otherwise null. */
  private @Nullable Completeness strict;

  private Caller caller = Caller.ANYBODY;
  private NetworkView view = NetworkView.ALL;
  private @Nullable String token;
  private @Nullable Params params;
  private @Nullable Scope scope;
  private @Nullable Duration maxCopyAge;
  private @Nullable Reservation reservation;
  private @Nullable Consumer<Throwable> onNotFound;

  /**
   * Prepared reads and the body that is made from them.
   *
   * @param body receives the reads, checked for completeness; may be called several times
   */
  public record Content(
      PreparedReads reads, BiFunction<List<PreparedRead>, BodyEncoder, BodySource> body) {
    public static Future<Content> of(
        Future<PreparedReads> reads, BiFunction<List<PreparedRead>, BodyEncoder, BodySource> body) {
      return reads.map(prepared -> new Content(prepared, body));
    }
  }

  /** Until {@link #admit} succeeds the exchange has no caller, and the node refuses its reads. */
  public Exchange(Web web, RoutingContext rc, OptionSyntax syntax, ErrorFormat errors) {
    this.web = web;
    this.rc = rc;
    this.syntax = syntax;
    this.errors = errors;
    this.context = rc.vertx().getOrCreateContext();
    this.node = web.node();
    this.completeness = completeness(false);
  }

  /** Sends a file that is the same for everyone and needs no token. */
  public static void sendAsset(Web web, RoutingContext rc, String mediaType, Buffer body) {
    new Exchange(web, rc, Params::parse, ErrorFormat.TEXT).sendWithLength(mediaType, body);
  }

  /** Refuses a request that is not for data, and audits a denial. */
  public static void sendRefusal(Web web, RoutingContext rc, ApiException failure) {
    var exchange = new Exchange(web, rc, Params::parse, ErrorFormat.TEXT);
    exchange.token = Credentials.token(rc.request().getHeader("authorization"));
    exchange.refuse(failure);
  }

  /** Authenticates the caller, limits {@code source} to its scope and runs the route. */
  public void admit(NodeApi source, Runnable route) {
    guarded(
        () -> {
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
          node = source.calledBy(caller.profiled(profile));
          params = params == null ? null : params.resolving(this::network);
          completeness = completeness(PartialPolicy.allows(rc.request(), web.partialAllowed()));
          maxCopyAge = PartialPolicy.maxCopyAge(rc.request());
          route.run();
        });
  }

  private Completeness completeness(boolean partialAllowed) {
    return new Completeness(
        partialAllowed, syntax.prefix() + "partial=allow", syntax.prefix() + "scope=local");
  }

  private String host() {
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
    return node.canonical(named).networks().stream().filter(view::shows).findAny().orElse(name);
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
    return LatestRange.of(node, isFederated(), asked, nowMicros());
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
        .map(
            granted -> {
              if (rc.response().closed()) {
                throw ApiException.unavailable("the client has disconnected");
              }
              return granted;
            });
  }

  private void release() {
    if (reservation != null) {
      reservation.release();
    }
  }

  /** Runs a task when there is working memory for it. Not after {@link #reserve}. */
  public <T> Future<T> withMemory(long bytes, Supplier<Future<T>> task) {
    Reservation own = web.guard().memory().working().reserve(caller, bytes);
    return own.during(vertx().getOrCreateContext(), task);
  }

  /** This cluster, limited to the caller's networks. It queries no peer. */
  public NodeApi local() {
    return node;
  }

  /** Unchecked, so not for routes: the caller must pass the peers' outcomes to {@link #require}. */
  public NodeApi node(Scope reach) {
    return node.reaching(new Reach(reach, Reach.NO_DEADLINE, action -> {}, false, maxCopyAge));
  }

  /**
   * Declares that the response depends on what peers returned outside of its reads. If one failed,
   * this throws UNAVAILABLE, or marks the response as partial when the client accepts that.
   */
  public void require(List<PeerOutcome> peers) {
    if (strict != null && peers.stream().anyMatch(peer -> HeapPlan.refusesList(peer.text()))) {
      strict.check(peers); // the request may go on with the list of fewer networks
    }
    // Cached lists are shared by readers who accept different ages.
    completeness.check(
        peers.stream().map(peer -> peer.acceptingCopy(maxCopyAge, Instant.now())).toList());
  }

  /**
   * Makes the response a catalogue: failed peers mark it as partial, unless the URL has {@code
   * partial=deny} or nothing is found. The body should name them too.
   */
  @Internal(shared = true)
  public void asCatalogue() {
    if (strict == null) {
      strict = completeness;
      completeness = completeness(PartialPolicy.allows(rc.request(), true));
    }
  }

  /** As {@link #missing}, with the outcomes that have a warning. */
  public List<PeerOutcome> reported() {
    return completeness.reported();
  }

  /** The failures that {@link #require} has accepted. */
  public List<PeerOutcome> missing() {
    return completeness.missing();
  }

  /** Starts a checked read that the response is planned with. The caller closes the stream. */
  public Future<AnswerStream> query(Query query, boolean latest) {
    return query(scope(), query, latest);
  }

  /** As {@link #query(Query, boolean)}, in another scope than the request's. */
  public Future<AnswerStream> query(Scope reach, Query query, boolean latest) {
    return new CheckedRead(PreparedReads.deferred(node(reach), query, latest), completeness)
        .begin();
  }

  /** Lists all stations, checked and uncached. */
  public Future<List<NodeApi.StationInfo>> listStations() {
    return listStations(Selection.ALL).map(Listed::items);
  }

  /** Lists the selected stations in scope, and applies the completeness check. */
  public Future<Listed<NodeApi.StationInfo>> listStations(Selection selection) {
    return node(scope())
        .listStations(selection)
        .map(
            listed -> {
              require(listed.peers());
              return listed;
            });
  }

  /**
   * Continues with a result or refuses with the failure, on this request's context: a shared future
   * completes on that of the first request.
   */
  public <T> void then(Future<T> future, Consumer<T> next) {
    future.onComplete(
        value -> context.runOnContext(turn -> guarded(() -> next.accept(value))),
        failure -> context.runOnContext(turn -> refuse(failure)));
  }

  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | StackOverflowError e) {
      refuse(e);
    }
  }

  /**
   * Responds with a body made from rows, or with 304. A federated response has no ETag, because the
   * versions of other clusters are unknown.
   *
   * @param key all that the body depends on beside its reads, the URL and the caller's view, such
   *     as times resolved by the clock and station metadata; part of the cache key and of the ETag
   * @param days null to derive the ETag from the names of the prepared reads. Otherwise it derives
   *     from the versions and rules of these days, without preparing anything; the reads must then
   *     depend on nothing but those days and the key
   * @param prepare receives the node to prepare the reads on, and must not begin them
   */
  public void serve(
      String mediaType,
      String key,
      @Nullable TimeRange days,
      Function<NodeApi, Future<Content>> prepare) {
    boolean tagged = !isFederated();
    Consumer<Boolean> read =
        byName ->
            then(prepare.apply(node(scope())), content -> serve(mediaType, key, byName, content));
    if (tagged && days != null) {
      then(
          web.guard().dayVersions().of(node, view, days),
          versions -> {
            if (!sentNotModified(tag(versions + " " + days, key))) {
              read.accept(false);
            }
          });
    } else {
      read.accept(tagged);
    }
  }

  private void serve(String mediaType, String key, boolean tagByName, Content content) {
    completeness = completeness.copy(); // drops the warnings about other stations of a list
    PreparedReads reads = content.reads;
    AnswerName name = reads.name();
    if (tagByName && name != null && name.lasting() && sentNotModified(tag(name.text(), key))) {
      reads.close();
      return;
    }
    Function<BodyEncoder, BodySource> body =
        encoder -> {
          Completeness own = completeness.copy();
          List<PreparedRead> checked =
              reads.list().stream().<PreparedRead>map(read -> new CheckedRead(read, own)).toList();
          return own.reporting(content.body.apply(checked, encoder));
        };
    sendCached(mediaType, name, key, body, reads::close);
  }

  /**
   * Responds with a body made from a station list, or with 304.
   *
   * @param list the name of the list, which changes with it
   * @param key as in {@link #serve}
   */
  public void serveList(
      String mediaType, String key, AnswerName list, Function<BodyEncoder, BodySource> body) {
    if (!sentNotModified(tag(list.text(), key))) {
      sendCached(mediaType, list, key, body, () -> {});
    }
  }

  /** Responds with a finished body, or with 304 if the client has these bytes. */
  public void reply(String mediaType, ByteBuilder body) {
    if (SpooledBody.applies(rc.request(), mediaType)) {
      download(mediaType, "", BodySource.of(new BodyEncoder(false).finish(body)));
      return;
    }
    var crc = new CRC32();
    crc.update(body.array(), 0, body.size());
    if (!sentNotModified("W/\"%x-%x\"".formatted(body.size(), crc.getValue()))) {
      var encoder = new BodyEncoder(BodyEncoder.isAccepted(rc.request()));
      stream(mediaType, encoder.isGzip(), BodySource.of(encoder.finish(body)));
    }
  }

  /** Responds with a constant text: uncompressed, with a length and without an ETag. */
  public void replyConstant(String mediaType, String text) {
    sendWithLength(mediaType, Buffer.buffer(text));
  }

  /** Streams server-sent events. Throws FORBIDDEN if the selection names a hidden network. */
  public void subscribe(Selection selection, Supplier<BodySource> open) {
    node.checkAccess(selection);
    BodySource events = open.get();
    rc.response().putHeader("cache-control", "no-cache").putHeader("x-accel-buffering", "no");
    stream("text/event-stream", false, events);
  }

  public void redirect(String url) {
    rc.response().setStatusCode(302).putHeader("location", url).end();
  }

  private String tag(String version, String key) {
    // A copy that is no longer updated gets a notice and a warning, but no new version.
    FederationApi federation = web.federation();
    String notices = federation == null ? "" : federation.notices().toString();
    String hash = TextHash.of(Stream.of(tagSeed.toString(), requestKey(), version, key, notices));
    return "W/\"" + hash.substring(0, 32) + "\"";
  }

  /** Sets the ETag, and ends the response with 304 if the request names it. */
  private boolean sentNotModified(String tag) {
    rc.response().putHeader("etag", tag);
    String held = rc.request().getHeader("if-none-match");
    boolean matches =
        held != null
            && held.contains(tag)
            && missing().isEmpty()
            && completeness.warning().isEmpty();
    if (matches) {
      rc.response().setStatusCode(304).end();
    }
    return matches;
  }

  /** Invalidates all derived ETags: a truncated response has been sent under one of them. */
  static void invalidateTags() {
    tagSeed = UUID.randomUUID();
  }

  /**
   * The URL, which has no spaces, with the caller's view in place of its token, and the version of
   * the networks' descriptions.
   */
  private String requestKey() {
    return web.networks().key() + view.key() + TOKEN.matcher(rc.request().uri()).replaceAll("$1");
  }

  /**
   * Coalesces the body with identical concurrent requests and, if its name is lasting, caches it.
   * {@code Cache-Control: no-cache} bypasses both. Binary files are not compressed, so that their
   * length and ranges are those of the file.
   *
   * @param name of the body's input; null if the body cannot be shared
   * @param close called once, when no client needs the input any more
   */
  private void sendCached(
      String mediaType,
      @Nullable AnswerName name,
      String key,
      Function<BodyEncoder, BodySource> create,
      Runnable close) {
    boolean isFile = SpooledBody.applies(rc.request(), mediaType);
    boolean gzip =
        !isFile && !mediaType.startsWith("image/") && BodyEncoder.isAccepted(rc.request());
    String control = String.valueOf(rc.request().getHeader("cache-control"));
    boolean bypass = control.toLowerCase(Locale.ROOT).contains("no-cache") || !missing().isEmpty();
    ResultCache results = web.results();
    BodySource body;
    String contentKey = "";
    if (name == null || results == null || bypass) {
      try {
        body = BodySource.closing(create.apply(new BodyEncoder(gzip)), close);
      } catch (Throwable e) {
        close.run();
        throw e;
      }
    } else {
      // A body that may differ when it is recomputed is compressed for each client.
      boolean sharedGzip = gzip && name.lasting();
      boolean partial = !name.lasting() && completeness.isPartialAllowed();
      String form =
          (partial ? "partial http " : "http ") + sharedGzip + " " + requestKey() + " " + key;
      Supplier<Pages> pages = () -> new BodyPages(create.apply(new BodyEncoder(sharedGzip)));
      var shared = new SharedBody(results.open(name, form, profile.onMiss(pages), close));
      body = gzip && !sharedGzip ? new CompressedBody(vertx(), shared) : shared;
      if (isFile && name.lasting()) {
        contentKey = TextHash.of(Stream.of(name.text(), requestKey(), key));
      }
    }
    if (isFile) {
      download(mediaType, contentKey, body);
    } else {
      stream(mediaType, gzip, body);
    }
  }

  private void sendWithLength(String mediaType, Buffer body) {
    HttpServerResponse response = rc.response().putHeader("content-type", mediaType);
    markIncomplete("");
    if (Responses.isHead(rc.request()) || body.length() <= SendBudget.EXEMPT_BYTES) {
      Responses.end(rc.request(), body);
    } else {
      pump(
          BodySource.of(body),
          () -> response.putHeader("content-length", Integer.toString(body.length())));
    }
  }

  private void stream(String mediaType, boolean gzip, BodySource body) {
    HttpServerResponse response = rc.response();
    pump(
        body,
        () -> {
          response.putHeader("content-type", mediaType).putHeader("vary", "accept-encoding");
          response.putHeader("trailer", ResponseMetadata.TRAILERS);
          markIncomplete(body.incomplete());
          markWarning(body.warning());
          if (gzip) {
            response.putHeader("content-encoding", "gzip");
          }
        });
  }

  private void download(String mediaType, String contentKey, BodySource body) {
    String agent = String.valueOf(rc.request().getHeader("user-agent"));
    String partial = completeness.isPartialAllowed() + " " + maxCopyAge;
    String reader = TextHash.of(Stream.of(caller.name(), host(), agent, partial, requestKey()));
    var keys = new SpooledBody.Keys(caller.name(), reader, contentKey);
    var download = new SpooledBody(context, rc.request(), web.guard().spool(), keys, body);
    pump(
        download,
        () -> {
          rc.response().putHeader("content-type", mediaType);
          download.head();
          markIncomplete(download.incomplete());
          markWarning(download.warning());
        });
  }

  private void pump(BodySource body, Runnable head) {
    HttpServerRequest request = rc.request();
    String name = caller.equals(Caller.ANYBODY) ? host() : caller.name();
    LongSupplier allowedMillis =
        () -> StallWatch.allowedMillis(StallWatch.ALLOWED_MS, web.crowded().getAsBoolean());
    SendBudget.Account account =
        web.guard().sendBudget().open(name, String.valueOf(request.path()), request.connection());
    BodySource releasing = BodySource.closing(body, this::release);
    Runnable timedHead =
        () -> {
          head.run();
          String timing =
              profile.serverTiming(System.nanoTime() - startedNanos, caller.scope().isAll());
          rc.response().putHeader(ReadProfile.HEADER, timing);
        };
    new BodyPump(vertx(), allowedMillis, account, request, releasing, timedHead, this::refuse)
        .start(vertx(), caller);
  }

  private void markWarning(String ofBody) {
    String warning = ofBody.isEmpty() ? completeness.warning() : ofBody;
    if (!warning.isEmpty()) {
      rc.response().putHeader(Completeness.WARNING, warning).putHeader("cache-control", "no-store");
    }
  }

  /** A partial response is neither stored nor validated. */
  private void markIncomplete(String ofBody) {
    String clusters = ofBody.isEmpty() ? completeness.header() : ofBody;
    if (!clusters.isEmpty()) {
      rc.response().headers().remove("etag");
      rc.response().putHeader(Completeness.HEADER, clusters).putHeader("cache-control", "no-store");
    }
  }

  /** Hands the next NOT_FOUND before the first byte to a handler, which responds or refuses. */
  public void onNotFound(Consumer<Throwable> handler) {
    onNotFound = handler;
  }

  /** Responds to a NOT_FOUND with 204, and names the clusters that were missing. */
  @Internal
  public void replyNoContent(Throwable notFound) {
    markIncomplete(Completeness.header(notFound));
    rc.response().setStatusCode(204).end();
  }

  /** Sends an error response, unless a response has begun, and audits a denial. */
  public void refuse(Throwable failure) {
    release();
    Refusal refusal = Refusal.of(completeness.qualified(failure));
    HttpServerResponse response = rc.response();
    if (response.headWritten() || response.closed()) {
      return;
    }
    int status = refusal.httpStatus();
    if (status == 404 && strict != null) {
      try {
        strict.check(missing());
      } catch (ApiException incomplete) {
        refuse(incomplete);
        return;
      }
    }
    if (status == 401 || status == 403 || (status == 429 && caller.equals(Caller.ANYBODY))) {
      web.access().refused(token, host(), rc.request(), refusal);
    }
    response
        .headers()
        .remove("etag")
        .remove("content-encoding")
        .remove("content-length")
        .remove("content-range");
    Consumer<Throwable> handler = onNotFound;
    if (handler != null && status == 404) {
      onNotFound = null;
      guarded(() -> handler.accept(failure));
      return;
    }
    response
        .setStatusCode(status)
        .putHeader("content-type", errors.mediaType())
        .putHeader("cache-control", "no-store");
    markIncomplete(Completeness.header(failure));
    if (status == 401) {
      response.putHeader("www-authenticate", "Bearer, Basic realm=\"mesohub\"");
    }
    if (status == 429 || status == 503) {
      response.putHeader("retry-after", "1");
    }
    Responses.end(rc.request(), errors.body().apply(rc, refusal));
  }

  /** The reasons for an empty result. None rests on a listing in which a peer has failed. */
  public Future<List<String>> explain(Scope scope, Query query, ResultSummary result) {
    return new MissingData(node(scope), query, false, result, ZoneOffset.UTC).explain();
  }
}
