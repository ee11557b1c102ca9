package org.mesohub.http.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.MapTiles;
import org.mesohub.http.Web;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.Exchange;

/**
 * Serves the static assets of the web UI from the jar: read and compressed once, then cached.
 * Nothing else in the jar can be requested. The index page refers to the others by URLs that change
 * with their content, so browsers need not revalidate them. Thread-safe.
 */
final class StaticAssets {
  /**
   * Whom pages may load from and talk to: this node alone, and the server of map tiles if there is
   * one. Styles and scripts are files.
   */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:%s;"
          + " connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none';"
          + " frame-ancestors 'self'";

  /** For a file under the version that it is of. */
  private static final String LASTING = "public, max-age=31536000, immutable";

  private static final String OWN = "/org/mesohub/http/pages/";
  private static final String FIRST = "index.html";
  private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/dist/";

  private static final String OWN_FILES =
      """
      index.html icon.svg page.css outlines.json places.json
      app.js ask.js begin.js words.js widgets.js time.js search.js snippets.js statistics.js
      stations.js map.js dots.js scale.js mercator.js scale-bar.js tiles.js towns.js
      station.js station-controls.js station-summary.js station-export.js range.js series.js
      chart.js chart-marks.js meteogram.js table.js climate.js precipitation.js rose.js availability.js
      cluster.js day-link.js data.js download.js download-url.js
      """;

  /** Name in the URL → resource. */
  private static final Map<String, String> FILES = files();

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "json", "application/json; charset=utf-8",
          "svg", "image/svg+xml");

  private final Vertx vertx;
  private final Web web;
  private final String policy;
  private @Nullable Future<Release> read;

  /** A file. */
  private record Page(String type, String tag, Buffer plain, Buffer packed) {}

  /**
   * All of them.
   *
   * @param version changes when any of them does
   */
  private record Release(String version, Map<String, Page> pages) {}

  StaticAssets(Vertx vertx, Web web) {
    this.web = web;
    this.vertx = vertx;
    this.policy = POLICY.formatted((" " + web.mapTiles().origin()).stripTrailing());
  }

  private static Map<String, String> files() {
    Map<String, String> files = new HashMap<>();
    for (String name : OWN_FILES.strip().split("\\s+", -1)) {
      files.put(name, OWN + name);
    }
    files.put("uplot.js", UPLOT + "uPlot.esm.js");
    files.put("uplot.css", UPLOT + "uPlot.min.css");
    return Map.copyOf(files);
  }

  private synchronized Future<Release> release() {
    Future<Release> release = read;
    if (release == null || release.failed()) {
      release = vertx.executeBlocking(() -> readAll(web.mapTiles()), false);
      read = release;
    }
    return release;
  }

  private static Release readAll(MapTiles tiles) throws IOException {
    Map<String, Page> pages = new HashMap<>();
    var all = new CRC32();
    for (Map.Entry<String, String> file : new TreeMap<>(FILES).entrySet()) {
      byte[] bytes = bytes(file.getValue());
      all.update(bytes);
      pages.put(file.getKey(), page(file.getKey(), bytes));
    }
    String version = Long.toHexString(all.getValue());
    String first = new String(bytes(OWN + FIRST), UTF_8);
    String linked =
        first
            .replace("\"pages/", "\"pages/" + version + "/")
            .replace("$TILES", attribute(tiles.url()))
            .replace("$ATTRIBUTION", attribute(tiles.attribution()));
    pages.put(FIRST, page(FIRST, linked.getBytes(UTF_8)));
    return new Release(version, pages);
  }

  private static String attribute(String text) {
    return text.replace("&", "&amp;").replace("\"", "&quot;");
  }

  private static Page page(String name, byte[] bytes) throws IOException {
    var crc = new CRC32();
    crc.update(bytes);
    var packed = new ByteArrayOutputStream(bytes.length / 2 + 64);
    try (var gzip = new GZIPOutputStream(packed)) {
      gzip.write(bytes);
    }
    return new Page(
        TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain"),
        "W/\"%x-%x\"".formatted(crc.getValue(), bytes.length),
        Buffer.buffer(bytes),
        Buffer.buffer(packed.toByteArray()));
  }

  private static byte[] bytes(String resource) throws IOException {
    try (InputStream in = StaticAssets.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new FileNotFoundException(resource + " is not in the jar");
      }
      return in.readAllBytes();
    }
  }

  /** Answers with the page that leads to the others. */
  void serveFirst(RoutingContext rc) {
    serve(rc, "", FIRST);
  }

  /**
   * Answers with a file; what is none of them goes on to the next route.
   *
   * @param version that the URL names: nodes of several releases may share an address
   */
  void serve(RoutingContext rc, String version, String name) {
    if (!FILES.containsKey(name)) {
      rc.next();
      return;
    }
    release()
        .onFailure(rc::fail)
        .onSuccess(
            release -> {
              Page page = release.pages().get(name);
              if (page == null) {
                rc.next();
              } else {
                send(rc, page, version.equals(release.version()));
              }
            });
  }

  private void send(RoutingContext rc, Page page, boolean lasting) {
    HttpServerResponse response =
        rc.response()
            .putHeader("etag", page.tag())
            .putHeader("cache-control", lasting ? LASTING : "no-cache")
            .putHeader("vary", "accept, accept-encoding")
            .putHeader("content-security-policy", policy)
            .putHeader("x-content-type-options", "nosniff")
            .putHeader("referrer-policy", "no-referrer");
    if (page.tag().equals(rc.request().getHeader("if-none-match"))) {
      response.setStatusCode(304).end();
      return;
    }
    boolean gzip = BodyEncoder.isAccepted(rc.request());
    Buffer body = gzip ? page.packed() : page.plain();

    if (gzip) {
      response.putHeader("content-encoding", "gzip");
    }
    new Exchange(web, rc).reply(page.type(), body);
  }
}
