package org.mesohub.http.body;

import io.vertx.ext.web.RoutingContext;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.api.FederationApi;
import org.mesohub.http.Web;

/** Derives the ETags and cache keys of an {@link Exchange}, and answers conditional requests. */
record EntityTags(Exchange exchange, Web web, RoutingContext rc) {
  private static final Pattern TOKEN = Pattern.compile("(?i)([?&])(token|apikey)=[^&]*");

  /**
   * Part of every derived ETag, so that none outlives the process: releases may render differently.
   */
  static volatile UUID tagSeed = UUID.randomUUID();

  String tag(String version, String key) {
    // A copy that is no longer updated gets a notice and a warning, but no new version.
    FederationApi federation = web.federation();
    String notices = federation == null ? "" : federation.notices().toString();
    String hash = TextHash.of(Stream.of(tagSeed.toString(), requestKey(), version, key, notices));
    return "W/\"" + hash.substring(0, 32) + "\"";
  }

  /** Sets the ETag, and ends the response with 304 if the request names it. */
  boolean sentNotModified(String tag) {
    rc.response().putHeader("etag", tag);
    String held = rc.request().getHeader("if-none-match");
    boolean matches =
        held != null
            && held.contains(tag)
            && exchange.missing().isEmpty()
            && exchange.notices().warnings().isEmpty();
    if (matches) {
      exchange.release();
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
  String requestKey() {
    return web.networks().key()
        + exchange.view().key()
        + TOKEN.matcher(rc.request().uri()).replaceAll("$1");
  }
}
