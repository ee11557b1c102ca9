package org.mesohub.http.pages;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Resources;
import org.mesohub.http.MapTiles;
import org.mesohub.http.Web;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.Exchange;
import org.mesohub.proto.v1.SiteSetting;

/**
 * Serves the static assets of the web UI and the manual from the jar: read and compressed once,
 * then cached. Nothing else in the jar can be requested. The index page refers to the others by
 * URLs that change with their content, so browsers need not revalidate them. Thread-safe.
 */
public final class StaticAssets {
  /**
   * The Content-Security-Policy: only this node and the tile server, and no inline code or styles.
   */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:%s;"
          + " connect-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'";

  /** Keeps other sites from framing any page but {@link #EMBEDDED}. */
  private static final String NOT_FRAMED = "; frame-ancestors 'self'";

  /** The read-only page of a station, which uses no token. */
  private static final String EMBEDDED = "embed.html";

  /** The Cache-Control of a file whose URL names the current version. */
  private static final String IMMUTABLE = "public, max-age=31536000, immutable";

  private static final String INDEX = "index.html";

  /** Stands for the attribute in which a page gets the site's settings. */
  private static final String SITE = "$SITE";

  private static final Map<String, String> TYPES =
      Map.of(
          "html",
          "text/html; charset=utf-8",
          "css",
          "text/css; charset=utf-8",
          "js",
          "text/javascript; charset=utf-8",
          "json",
          "application/json; charset=utf-8",
          "png",
          "image/png",
          "svg",
          "image/svg+xml");

  private final Vertx vertx;
  private final Web web;
  private final String policy;
  private final Map<String, Asset> manual = new ConcurrentHashMap<>();

  /** By the tag of a page, its latest form {@link #withSite}. */
  private final Map<String, Map.Entry<SiteSetting, Asset>> pages = new ConcurrentHashMap<>();

  private @Nullable Future<Release> loaded;

  private record Asset(String type, String tag, Buffer plain, Buffer gzipped) {}

  /** All assets, with a version that changes when any of them does. */
  private record Release(String version, Map<String, Asset> assets) {}

  public StaticAssets(Vertx vertx, Web web) {
    this.web = web;
    this.vertx = vertx;
    this.policy = POLICY.formatted((" " + web.mapTiles().origin()).stripTrailing());
  }

  private synchronized Future<Release> release() {
    if (loaded == null || loaded.failed()) {
      loaded = vertx.executeBlocking(() -> readAll(web.mapTiles()), false);
    }
    return loaded;
  }

  private static Release readAll(MapTiles tiles) throws IOException {
    Map<String, Asset> assets = new HashMap<>();
    var all = new CRC32();
    var unread = new ArrayDeque<>(List.of(INDEX, "help/help.css", "help/help.js"));
    while (!unread.isEmpty()) {
      String name = unread.remove();
      if (!assets.containsKey(name)) {
        String text = AssetSources.text(name);
        byte[] bytes = text.getBytes(UTF_8);
        all.update(bytes);
        assets.put(name, asset(name, bytes));
        unread.addAll(AssetSources.references(name, text));
      }
    }
    String version = Long.toHexString(all.getValue());
    String index = AssetSources.text(INDEX);
    Set<String> first = AssetSources.imports("app.js");
    var modules = new JsonObject();
    assets.keySet().stream()
        .filter(name -> name.matches(".*/(page|preview)\\.js"))
        .sorted()
        .forEach(name ->
            modules.put(
                name,
                AssetSources.imports(name).stream().filter(one -> !first.contains(one)).toList()));
    String preloads =
        first.stream()
            .map(name -> "<link rel=\"modulepreload\" href=\"pages/" + name + "\">")
            .collect(Collectors.joining("\n"));
    String linked =
        index
            .replace("$PRELOADS", preloads)
            .replace("$MODULES", attribute(modules.encode()))
            .replace("\"pages/", "\"pages/" + version + "/")
            .replace("$TILES", attribute(tiles.url()))
            .replace("$ATTRIBUTION", attribute(tiles.attribution()));
    assets.put(INDEX, asset(INDEX, linked.getBytes(UTF_8)));
    return new Release(version, assets);
  }

  private static String attribute(String text) {
    return text.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;");
  }

  private static Asset asset(String name, byte[] bytes) throws IOException {
    var crc = new CRC32();
    crc.update(bytes);
    var gzipped = new ByteArrayOutputStream(bytes.length / 2 + 64);
    try (var gzip = new GZIPOutputStream(gzipped)) {
      gzip.write(bytes);
    }
    return new Asset(
        TYPES.getOrDefault(name.substring(name.lastIndexOf('.') + 1), "text/plain"),
        "W/\"%x-%x\"".formatted(crc.getValue(), bytes.length),
        Buffer.buffer(bytes),
        Buffer.buffer(gzipped.toByteArray()));
  }

  /** Serves the index page to browsers; other clients go on to the next route. */
  public void index(RoutingContext rc) {
    String accepted = String.valueOf(rc.request().getHeader("accept")).toLowerCase(Locale.ROOT);
    serve(rc, accepted.contains("text/html") ? INDEX : "");
  }

  /**
   * Serves the path parameters {@code folder} and {@code file}; an unknown name goes on to the next
   * route.
   */
  public void file(RoutingContext rc) {
    String folder = rc.pathParam("folder");
    serve(rc, (folder == null ? "" : folder + "/") + rc.pathParam("file"));
  }

  /** Serves the manual's page or picture that the path parameters name. */
  public void help(RoutingContext rc) {
    String section = rc.pathParam("section");
    String page = rc.pathParam("page");
    if (page == null) {
      rc.redirect((rc.normalizedPath().endsWith("/") ? "" : "help/") + Manual.FIRST);
      return;
    }
    String name = section == null ? page : section + "/" + page;
    vertx
        .executeBlocking(() -> manual.computeIfAbsent(name, StaticAssets::ofManual), false)
        .onFailure(rc::fail)
        .onSuccess(asset -> {
          if (asset == null) {
            rc.next();
          } else {
            send(rc, name.endsWith(".png") ? asset : withSite(asset), false, false);
          }
        });
  }

  private static @Nullable Asset ofManual(String name) {
    String resource = Manual.resource(name);
    if (resource == null) {
      return null;
    }
    try {
      return name.endsWith(".png")
          ? asset(name, Resources.bytes(Manual.class, resource))
          : asset(name + ".html", Manual.html(name).getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void serve(RoutingContext rc, String name) {
    if (name.isEmpty()) {
      rc.next();
      return;
    }
    // Nodes of several releases may share an address, so the URL may name another version.
    String version = rc.pathParam("version");
    release()
        .onFailure(rc::fail)
        .onSuccess(all -> {
          Asset asset = all.assets().get(name);
          if (asset == null) {
            rc.next();
          } else {
            boolean isPage = name.endsWith(".html");
            send(
                rc,
                isPage ? withSite(asset) : asset,
                !isPage && all.version().equals(version),
                name.equals(EMBEDDED));
          }
        });
  }

  /** A page with the site's settings, so that its scripts need no request for them. */
  private Asset withSite(Asset page) {
    SiteSetting site = web.site().get();
    Map.Entry<SiteSetting, Asset> last = pages.get(page.tag());
    if (last == null || !last.getKey().equals(site)) {
      String json =
          JsonObject.of("name", site.getName(), "units", site.getUnits(), "zone", site.getZone())
              .encode();
      String text =
          page.plain().toString(UTF_8).replace('"' + SITE + '"', '"' + attribute(json) + '"');
      try {
        last = Map.entry(site, asset(INDEX, text.getBytes(UTF_8)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      pages.put(page.tag(), last);
    }
    return last.getValue();
  }

  private void send(RoutingContext rc, Asset asset, boolean immutable, boolean mayBeFramed) {
    HttpServerResponse response =
        rc.response()
            .putHeader("etag", asset.tag())
            .putHeader("cache-control", immutable ? IMMUTABLE : "no-cache")
            .putHeader("vary", "accept, accept-encoding")
            .putHeader("content-security-policy", mayBeFramed ? policy : policy + NOT_FRAMED)
            .putHeader("x-content-type-options", "nosniff")
            .putHeader("referrer-policy", "no-referrer");
    if (asset.tag().equals(rc.request().getHeader("if-none-match"))) {
      response.setStatusCode(304).end();
      return;
    }
    boolean gzip = BodyEncoder.isAccepted(rc.request());
    Buffer body = gzip ? asset.gzipped() : asset.plain();

    if (gzip) {
      response.putHeader("content-encoding", "gzip");
    }
    Exchange.sendAsset(web, rc, asset.type(), body);
  }
}
