package org.mesohub.http.body;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Caller;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.admission.SendBudget;
import org.mesohub.format.ByteBuilder;
import org.mesohub.http.Responses;
import org.mesohub.http.StallWatch;
import org.mesohub.http.Web;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.cache.Pages;
import org.mesohub.query.cache.ResultCache;
import org.mesohub.storage.scan.ReadProfile;

/**
 * The ways to send the successful response of an {@link Exchange}. Each sets the headers with its
 * notices:
 *
 * <ul>
 *   <li>{@link #serve} for a body made from rows, with an ETag and the result cache;
 *   <li>{@link #serveList} for one made from a station list, with an ETag and the result cache;
 *   <li>{@link #reply} for a small one that is already in memory, with an ETag of its bytes;
 *   <li>{@link #subscribe} for an endless stream of this cluster's rows.
 * </ul>
 */
public final class Responder {
  private final Exchange exchange;
  private final Web web;
  private final RoutingContext rc;
  private final Context eventLoop;
  private final EntityTags tags;

  Responder(Exchange exchange, Web web, RoutingContext rc, Context eventLoop) {
    this.exchange = exchange;
    this.web = web;
    this.rc = rc;
    this.eventLoop = eventLoop;
    this.tags = new EntityTags(exchange, web, rc);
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
   * @param prepare prepares the reads, and must not begin them
   */
  public void serve(
      String mediaType, String key, @Nullable TimeRange days, Supplier<Future<Content>> prepare) {
    boolean tagged = !exchange.isFederated();
    Consumer<Boolean> read =
        byName -> exchange.then(prepare.get(), content -> serve(mediaType, key, byName, content));
    if (tagged && days != null) {
      exchange.then(
          exchange.local().held(),
          held -> {
            if (held.isEmpty()) {
              unlessCurrent(days, key, () -> read.accept(false));
            } else {
              read.accept(true); // a held value may come from any earlier day
            }
          });
    } else {
      read.accept(tagged);
    }
  }

  /** Responds with 304 if the client has the body of these versions of the days. */
  private void unlessCurrent(TimeRange days, String key, Runnable send) {
    exchange.then(
        web.guard().dayVersions().of(exchange.local(), days),
        versions -> {
          if (!tags.sentNotModified(tags.tag(versions + " " + days, key))) {
            send.run();
          }
        });
  }

  private void serve(String mediaType, String key, boolean tagByName, Content content) {
    PreparedReads reads = content.reads();
    AnswerName name = exchange.notices().name(reads.name());
    if (tagByName
        && name != null
        && name.lasting()
        && tags.sentNotModified(tags.tag(name.text(), key))) {
      reads.close();
      return;
    }
    // Other clients may go on with the body after this one has left.
    Runnable release = exchange.local().hold();
    sendCached(
        mediaType,
        name,
        key,
        encoder ->
            new ReportingBody(content.body().apply(reads.list(), encoder), exchange.completeness()),
        () -> {
          reads.close();
          release.run();
        });
  }

  /**
   * Responds with a body made from a station list, or with 304.
   *
   * @param list the name of the list, which changes with it
   * @param key as in {@link #serve}
   */
  public void serveList(
      String mediaType, String key, AnswerName list, Function<BodyEncoder, BodySource> body) {
    exchange.showLists();
    AnswerName name = exchange.notices().name(list);
    if (!tags.sentNotModified(tags.tag(Objects.requireNonNullElse(name, list).text(), key))) {
      sendCached(mediaType, name, key, body, () -> {});
    }
  }

  /** Responds with a finished body, or with 304 if the client has these bytes. */
  public void reply(String mediaType, ByteBuilder body) {
    exchange.showLists();
    if (SpooledBody.applies(rc.request(), mediaType)) {
      download(mediaType, "", BodySource.of(new BodyEncoder(false).finish(body)));
      return;
    }
    var crc = new CRC32();
    crc.update(body.array(), 0, body.size());
    if (!tags.sentNotModified("W/\"%x-%x\"".formatted(body.size(), crc.getValue()))) {
      var encoder = new BodyEncoder(BodyEncoder.isAccepted(rc.request()));
      stream(mediaType, encoder.isGzip(), BodySource.of(encoder.finish(body)));
    }
  }

  /** Responds with a constant text: uncompressed, with a length and without an ETag. */
  public void replyConstant(String mediaType, String text) {
    sendWithLength(mediaType, Buffer.buffer(text));
  }

  /** Streams server-sent events. */
  public void subscribe(Supplier<BodySource> open) {
    BodySource events = open.get();
    rc.response().putHeader("cache-control", "no-cache").putHeader("x-accel-buffering", "no");
    stream("text/event-stream", false, events);
  }

  public void redirect(String url) {
    exchange.release();
    rc.response().setStatusCode(302).putHeader("location", url).end();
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
    boolean bypass = control.toLowerCase(Locale.ROOT).contains("no-cache");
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
      // A body that may differ when it is recomputed is compressed for each client: the batch
      // boundaries of peers vary, and gzip's output with them.
      boolean sharedGzip = gzip && name.lasting();
      boolean partial = !name.lasting() && exchange.completeness().isPartialAllowed();
      String form =
          (partial ? "partial http " : "http ") + sharedGzip + " " + tags.requestKey() + " " + key;
      Supplier<Pages> pages = () -> new BodyPages(create.apply(new BodyEncoder(sharedGzip)));
      var shared =
          new SharedBody(results.open(name, form, exchange.profile().onMiss(pages), close));
      body = gzip && !sharedGzip ? new CompressedBody(exchange.vertx(), shared) : shared;
      if (isFile && name.lasting()) {
        contentKey = TextHash.of(Stream.of(name.text(), tags.requestKey(), key));
      }
    }
    if (isFile) {
      download(mediaType, contentKey, body);
    } else {
      stream(mediaType, gzip, body);
    }
  }

  void sendWithLength(String mediaType, Buffer body) {
    HttpServerResponse response = rc.response().putHeader("content-type", mediaType);
    exchange.release();
    ResponseMarks.ofRequest(response, exchange.completeness());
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
          ResponseMarks.ofBody(response, exchange.completeness(), body);
          if (gzip) {
            response.putHeader("content-encoding", "gzip");
          }
        });
  }

  private void download(String mediaType, String contentKey, BodySource body) {
    String agent = String.valueOf(rc.request().getHeader("user-agent"));
    String partial = exchange.partialKey();
    String reader =
        TextHash.of(
            Stream.of(
                exchange.caller().name(), exchange.host(), agent, partial, tags.requestKey()));
    var keys = new SpooledBody.Keys(exchange.caller().name(), reader, contentKey);
    var download = new SpooledBody(eventLoop, rc.request(), web.guard().spool(), keys, body);
    pump(
        download,
        () -> {
          rc.response().putHeader("content-type", mediaType);
          download.head();
          ResponseMarks.ofBody(rc.response(), exchange.completeness(), download);
        });
  }

  private void pump(BodySource body, Runnable head) {
    exchange.releaseSnapshot();
    HttpServerRequest request = rc.request();
    String name =
        exchange.caller().equals(Caller.ANYBODY) ? exchange.host() : exchange.caller().name();
    LongSupplier allowedMillis =
        () -> StallWatch.allowedMillis(StallWatch.ALLOWED_MS, web.crowded().getAsBoolean());
    SendBudget.Account account =
        web.guard().sendBudget().open(name, String.valueOf(request.path()), request.connection());
    BodySource releasing = BodySource.closing(body, exchange::release);
    Runnable timedHead =
        () -> {
          head.run();
          rc.response().putHeader(ReadProfile.HEADER, exchange.serverTiming());
        };
    new BodyPump(
            exchange.vertx(),
            allowedMillis,
            account,
            request,
            releasing,
            timedHead,
            exchange::refuse)
        .start(exchange.vertx(), exchange.caller());
  }

  /** Responds to a NOT_FOUND with 204, and names the clusters that were missing. */
  public void replyNoContent(Throwable notFound) {
    exchange.release();
    ResponseMarks.ofFailure(rc.response(), exchange.completeness(), notFound);
    rc.response().setStatusCode(204).end();
  }
}
