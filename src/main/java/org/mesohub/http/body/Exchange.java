package org.mesohub.http.body;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.SocketAddress;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.mesohub.access.NetworkView;
import org.mesohub.admission.SendBudget;
import org.mesohub.admission.WorkingMemory.Reservation;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.Reach;
import org.mesohub.api.Refusal;
import org.mesohub.cache.Pages;
import org.mesohub.cache.ResultCache;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.Completeness;
import org.mesohub.http.Credentials;
import org.mesohub.http.PartialPolicy;
import org.mesohub.http.PublicUrl;
import org.mesohub.http.Responses;
import org.mesohub.http.StallWatch;
import org.mesohub.http.Web;
import org.mesohub.http.spool.Spool;
import org.mesohub.observation.TimeRange;
import org.mesohub.routing.Scope;

/** One HTTP data request with the means to respond to it. Confined to the request's event loop. */
public final class Exchange {
  private static final long SECOND_MICROS = 1_000_000;

  /** In every tag, so that none outlives the process: another release may write other bodies. */
  private static volatile UUID tagSeed = UUID.randomUUID();

  /** Trailers that browsers may read, and headers. */
  private static final String EXPOSED =
      "etag, "
          + ResponseMetadata.COMMIT
          + ", "
          + ResponseMetadata.TRAILERS
          + ", accept-ranges, content-range";

  private static final Pattern TOKEN = Pattern.compile("(?i)([?&])(token|apikey)=[^&]*");

  private final Web web;
  private final RoutingContext rc;
  private final Refuser refuser;
  private final Context context;
  private NodeApi node;
  private @Nullable Consumer<Throwable> onNotFound;
  private Completeness completeness;
  private Caller caller = Caller.ANYBODY;
  private @Nullable String token;
  private NetworkView view = NetworkView.ALL;
  private @Nullable Reservation reservation;

  /** How an interface words its refusals. */
  public interface Refuser {
    /** Media type and body for a status code. */
    Map.Entry<String, String> body(int status, Refusal refusal);
  }

  /** One that words its refusals as plain text. */
  public Exchange(Web web, RoutingContext rc) {
    this(
        web,
        rc,
        (status, refusal) -> Map.entry("text/plain; charset=utf-8", refusal.text() + "\n"));
  }

  public Exchange(Web web, RoutingContext rc, Refuser refuser) {
    this.web = web;
    this.rc = rc;
    this.refuser = refuser;
    this.context = rc.vertx().getOrCreateContext();
    this.node = web.node();
    this.completeness = completeness(false);
  }

  /** Does something for who may read; whatever fails is told. */
  public void serve(@Nullable String tokenOfUrl, Runnable action) {
    rc.response().putHeader("access-control-allow-origin", "*");
    rc.response().putHeader("cache-control", "private, no-cache");
    rc.response().putHeader("access-control-expose-headers", EXPOSED);
    guarded(
        () -> {
          token = token(tokenOfUrl);
          caller = web.access().reader(token, host(), rc.request());
          view = NetworkView.of(caller.scope(), web.federation());
          node = web.node().calledBy(caller);
          completeness = completeness(PartialPolicy.allows(rc.request(), web.partialAllowed()));
          action.run();
        });
  }

  private Completeness completeness(boolean partialAllowed) {
    String option = String.valueOf(rc.request().path()).startsWith("/erddap/") ? "&." : "&";
    return new Completeness(partialAllowed, option + "partial=allow", option + "scope=local");
  }

  /** Whether the client accepts a response that may lack rows of other clusters. */
  boolean allowsPartial() {
    return completeness.isPartialAllowed();
  }

  /**
   * Declares that the response depends on what peers returned outside of its reads. If one failed,
   * this throws UNAVAILABLE, or marks the response as partial when the client accepts that.
   */
  public void require(List<PeerOutcome> peers) {
    completeness.check(peers);
  }

  /** The failures that {@link #require} has accepted. */
  public List<PeerOutcome> missing() {
    return completeness.missing();
  }

  /** A partial response is neither stored nor validated. */
  private void markIncomplete(String ofBody) {
    String clusters = ofBody.isEmpty() ? completeness.header() : ofBody;
    if (!clusters.isEmpty()) {
      rc.response()
          .putHeader(ResponseMetadata.INCOMPLETE, clusters)
          .putHeader("cache-control", "no-store");
      rc.response().headers().remove("etag");
    }
  }

  /** The URL at which the client reaches this node's root, without a slash at the end. */
  public String baseUrl() {
    return PublicUrl.base(rc.request());
  }

  /** Runs a step whose failure is told to the client. */
  public void guarded(Runnable step) {
    try {
      step.run();
    } catch (RuntimeException | StackOverflowError e) {
      refuse(e);
    }
  }

  /**
   * Goes on with a result, or tells the failure, on the context of this request: what several wait
   * for completes on that of whoever asked first.
   */
  public <T> void then(Future<T> future, Consumer<T> next) {
    future.onComplete(
        value -> context.runOnContext(turn -> guarded(() -> next.accept(value))),
        failure -> context.runOnContext(turn -> refuse(failure)));
  }

  private String host() {
    String relayed = rc.request().getHeader(Web.CALLER_HOST);
    SocketAddress from = rc.request().remoteAddress();
    return relayed != null ? relayed : from == null ? "" : String.valueOf(from.hostAddress());
  }

  /** That of the header goes first: URLs are kept in logs and histories. */
  private @Nullable String token(@Nullable String ofUrl) {
    String ofHeader = Credentials.token(rc.request().getHeader("authorization"));
    return ofHeader != null || ofUrl == null || ofUrl.isEmpty() ? ofHeader : ofUrl;
  }

  public Vertx vertx() {
    return rc.vertx();
  }

  public HttpServerRequest request() {
    return rc.request();
  }

  /** Answers of reads that others may share. */
  ResultCache results() {
    ResultCache results = web.results();
    return results == null ? ResultCache.keepingNone(vertx()) : results;
  }

  /** Who takes turns with others: a principal, or, where nobody has to prove who it is, a host. */
  public Caller caller() {
    return caller;
  }

  /** What the caller may see; part of the key of whatever is cached for it. */
  public NetworkView view() {
    return view;
  }

  /** Disk space for temporary files. */
  public Spool spool() {
    return web.guard().spool();
  }

  /** Memory for one answer, out of the caller's share. */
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
                throw new ApiException(
                    ApiException.Reason.UNAVAILABLE, "the client has disconnected");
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
    return web.guard()
        .memory()
        .working()
        .reserve(caller, bytes)
        .during(vertx().getOrCreateContext(), task);
  }

  /** The node itself. */
  public NodeApi local() {
    return node;
  }

  /** Whether rows of other clusters could be among an answer. */
  public boolean asksOthers(Scope scope) {
    return !web.alone().getAsBoolean() && scope != Scope.LOCAL;
  }

  /** The node for reads, which may ask other clusters as the request says. */
  public NodeApi node(Scope scope) {
    return node.reaching(new Reach(scope, Reach.NO_DEADLINE));
  }

  /** The next whole second, so that all who ask for the time up to now within one ask the same. */
  public long nowMicros() {
    long now = web.clockMicros().getAsLong();
    return Math.floorDiv(now + SECOND_MICROS - 1, SECOND_MICROS) * SECOND_MICROS;
  }

  public BodyEncoder packer() {
    return new BodyEncoder(BodyEncoder.isAccepted(rc.request()));
  }

  /** Answers with a whole body. */
  public void reply(String mediaType, Buffer body) {
    markIncomplete("");
    HttpServerResponse response = rc.response().putHeader("content-type", mediaType);
    if (Responses.isHead(rc.request()) || body.length() <= SendBudget.EXEMPT_BYTES) {
      Responses.end(rc.request(), body);
    } else {
      pump(
          BodySource.of(body),
          () -> response.putHeader("content-length", Integer.toString(body.length())));
    }
  }

  public void reply(String mediaType, String body) {
    reply(mediaType, Buffer.buffer(body));
  }

  /** The same, packed where that is wanted, or 304 when the client has these very bytes. */
  public void reply(String mediaType, ByteBuilder body) {
    if (Download.applies(rc.request(), mediaType)) {
      download(mediaType, "", BodySource.of(new BodyEncoder(false).last(body)));
      return;
    }
    BodyEncoder packer = packer();
    unlessKnown(
        tag(body.size(), body.array(), body.size()),
        () -> stream(mediaType, packer, BodySource.of(packer.last(body))));
  }

  /** Answers with a body that is made while it is read. */
  public void stream(String mediaType, BodyEncoder packer, BodySource pieces) {
    HttpServerResponse response = rc.response();
    Runnable head =
        () -> {
          response.putHeader("content-type", mediaType).putHeader("vary", "accept-encoding");
          response.putHeader("trailer", ResponseMetadata.TRAILERS);
          markIncomplete(pieces.incomplete());
          if (packer.isGzip()) {
            response.putHeader("content-encoding", "gzip");
          }
        };
    pump(pieces, head);
  }

  /**
   * @param content stands for the bytes; empty when they may differ each time
   */
  private void download(String mediaType, String content, BodySource pieces) {
    String reader =
        TextHash.of(
            Stream.of(
                caller.name(),
                host(),
                String.valueOf(rc.request().getHeader("user-agent")),
                Boolean.toString(allowsPartial()),
                question()));
    var download =
        new Download(
            context,
            rc.request(),
            web.guard().spool(),
            new Download.Keys(caller.name(), reader, content),
            pieces);
    pump(
        download,
        () -> {
          rc.response().putHeader("content-type", mediaType);
          download.head();
          markIncomplete(download.incomplete());
        });
  }

  private void pump(BodySource pieces, Runnable head) {
    HttpServerRequest request = rc.request();
    String name = caller.equals(Caller.ANYBODY) ? host() : caller.name();
    new BodyPump(
            vertx(),
            () -> StallWatch.allowedMillis(StallWatch.ALLOWED_MS, web.crowded().getAsBoolean()),
            web.guard()
                .sendBudget()
                .open(name, String.valueOf(request.path()), request.connection()),
            request,
            BodySource.closing(pieces, this::release),
            head,
            this::refuse)
        .start();
  }

  /** Answers with a body made of reads, which are checked for {@link Completeness}. */
  public void stream(
      String mediaType,
      Future<PreparedReads> reads,
      String what,
      BiFunction<List<PreparedRead>, BodyEncoder, BodySource> make) {
    then(
        reads,
        read ->
            stream(
                mediaType,
                read.name(),
                what,
                packer -> {
                  Completeness ofBody = completeness.copy();
                  List<PreparedRead> checked =
                      read.list().stream()
                          .<PreparedRead>map(one -> new CheckedRead(one, ofBody))
                          .toList();
                  return ofBody.reporting(make.apply(checked, packer));
                },
                read::close));
  }

  /**
   * Answers with the body of somebody who asks the same now, or, unless rows of other clusters may
   * be in it, with one that was kept. Clients who want their own get that. Binary files are not
   * compressed, so that their length and ranges are those of the file.
   *
   * @param name of what the body is made of; null when nobody else may have it
   * @param what whatever the body depends on beside that and the URL
   * @param make makes the body; may be called several times
   * @param close called once, when nobody needs it any more
   */
  public void stream(
      String mediaType,
      @Nullable AnswerName name,
      String what,
      Function<BodyEncoder, BodySource> make,
      Runnable close) {
    boolean isFile = Download.applies(rc.request(), mediaType);
    var packer = new BodyEncoder(!isFile && !mediaType.startsWith("image/") && packer().isGzip());
    AnswerName common =
        web.results() == null || isOwnWanted() || !missing().isEmpty() ? null : name;
    BodySource body =
        common == null
            ? BodySource.closing(make.apply(packer), close)
            : shared(common, what, packer, make, close);
    if (!isFile) {
      stream(mediaType, packer, body);
    } else if (common != null && common.lasting()) {
      download(mediaType, TextHash.of(Stream.of(common.text(), question(), what)), body);
    } else {
      download(mediaType, "", body);
    }
  }

  private BodySource shared(
      AnswerName name,
      String what,
      BodyEncoder packer,
      Function<BodyEncoder, BodySource> make,
      Runnable close) {
    // What may not be the same when it is made again is packed for each client.
    boolean packed = name.lasting() && packer.isGzip();
    boolean partial = !name.lasting() && allowsPartial();
    String form = (partial ? "partial http " : "http ") + packed + " " + question() + " " + what;
    Supplier<Pages> pages = () -> new BodyPages(make.apply(new BodyEncoder(packed)));
    var shared = new SharedBody(results().open(name, form, pages, close));
    return packer.isGzip() && !packed ? new CompressedBody(vertx(), shared, packer) : shared;
  }

  /** The URL, which has no spaces, with the caller's view in place of its token. */
  private String question() {
    return view.key() + TOKEN.matcher(rc.request().uri()).replaceAll("$1");
  }

  private boolean isOwnWanted() {
    String control = rc.request().getHeader("cache-control");
    return control != null && control.toLowerCase(Locale.ROOT).contains("no-cache");
  }

  /** Hands the next NOT_FOUND before the first byte to a handler, which answers or refuses. */
  public void onNotFound(Consumer<Throwable> handler) {
    onNotFound = handler;
  }

  public void refuse(Throwable failure) {
    release();
    Refusal refusal = Refusal.of(completeness.qualified(failure));
    HttpServerResponse response = rc.response();
    if (response.headWritten() || response.closed()) {
      return;
    }
    int status = refusal.httpStatus();
    if (status == 401 || status == 403 || (status == 429 && caller.equals(Caller.ANYBODY))) {
      web.access().refused(token, host(), rc.request(), refusal);
    }
    Consumer<Throwable> handler = onNotFound;
    if (handler != null && status == 404) {
      onNotFound = null;
      response.headers().remove("etag");
      guarded(() -> handler.accept(failure));
      return;
    }
    Map.Entry<String, String> body = refuser.body(status, refusal);
    response
        .setStatusCode(status)
        .putHeader("content-type", body.getKey())
        .putHeader("cache-control", "no-store");
    response.headers().remove("etag").remove("content-encoding");
    markIncomplete(Completeness.header(failure));
    if (status == 401) {
      response.putHeader("www-authenticate", "Bearer, Basic realm=\"mesohub\"");
    }
    if (status == 429 || status == 503) {
      response.putHeader("retry-after", "1");
    }
    Responses.end(rc.request(), body.getValue());
  }

  /**
   * Answers 304 when the client has what it would get, else goes on. What it would get depends on
   * the days of a range, and on what the parts say; other clusters' days are not known here, so
   * that answers with theirs have no tag.
   */
  public void unlessUnchanged(TimeRange range, Scope scope, List<Object> parts, Runnable next) {
    if (asksOthers(scope)) {
      next.run();
      return;
    }
    then(
        web.guard().dayVersions().of(node, range),
        versions -> unlessKnown(tag(versions, tagSeed + question() + range + parts), next));
  }

  /** The same for an answer that depends on nothing but its URL and what has a name. */
  public void unlessUnchanged(String name, Runnable next) {
    unlessKnown(tag(0, rc.request().uri() + " " + name), next);
  }

  private void unlessKnown(String tag, Runnable next) {
    rc.response().putHeader("etag", tag);
    String known = rc.request().getHeader("if-none-match");
    if (known != null && known.contains(tag) && missing().isEmpty()) {
      rc.response().setStatusCode(304).end();
    } else {
      next.run();
    }
  }

  /** Makes all tags others: an answer ended early, and its tag must not call it unchanged. */
  static void forgetTags() {
    tagSeed = UUID.randomUUID();
  }

  /** Differs when tags given before are no good any more. */
  public static UUID tagSeed() {
    return tagSeed;
  }

  private static String tag(long number, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return tag(number, bytes, bytes.length);
  }

  private static String tag(long number, byte[] bytes, int length) {
    var crc = new CRC32();
    crc.update(bytes, 0, length);
    return "W/\"%x-%x\"".formatted(number, crc.getValue());
  }
}
