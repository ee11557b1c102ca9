package org.mesohub.http.erddap;

import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Refusal;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.Web;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.mesonet.MesonetRoutes;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Selection;
import org.mesohub.routing.Scope;
import org.mesohub.web.FormulaGuardParam;
import org.mesohub.web.Params;
import org.mesohub.web.erddap.AllDatasets;
import org.mesohub.web.erddap.Categories;
import org.mesohub.web.erddap.DapText;
import org.mesohub.web.erddap.Dataset;
import org.mesohub.web.erddap.DatasetList;
import org.mesohub.web.erddap.ErrorText;
import org.mesohub.web.erddap.FileType;
import org.mesohub.web.erddap.HeaderText;
import org.mesohub.web.erddap.TableRequest;
import org.mesohub.web.table.Rows;
import org.mesohub.web.table.TableWriter;

/** {@code /erddap/...}: what clients of ERDDAP's tabledap, and other ERDDAPs, ask for. */
public final class ErddapRoutes {
  private static final String TEXT = "text/plain;charset=UTF-8";

  /** The release whose answers these are like. */
  private static final String VERSION = "2.25";

  private final Web web;
  private final MetadataCaches caches;

  public ErddapRoutes(Web web, MetadataCaches caches) {
    this.web = web;
    this.caches = caches;
  }

  public void mount(Router router) {
    router
        .route("/erddap/*")
        .method(HttpMethod.GET)
        .method(HttpMethod.HEAD)
        .handler(
            rc -> {
              var exchange = new Exchange(web, rc, ErddapRoutes::refusal);
              exchange.guarded(
                  () ->
                      exchange.serve(
                          DapText.token(rc.request().query()), () -> serve(exchange, rc)));
            });
  }

  private static Map.Entry<String, String> refusal(int status, Refusal refusal) {
    return Map.entry(TEXT, ErrorText.of(status, refusal.text()));
  }

  private static ApiException notFound(String text) {
    return new ApiException(ApiException.Reason.NOT_FOUND, text);
  }

  private void serve(Exchange exchange, RoutingContext rc) {
    String[] path = rc.normalizedPath().replaceFirst("^/erddap/?", "").split("/", -1);
    String file = path[path.length - 1];
    int dot = file.lastIndexOf('.');
    String name = dot < 0 ? file : file.substring(0, dot);
    String type = dot < 0 ? "" : file.substring(dot + 1);
    String query = rc.request().query();
    switch (path.length + ":" + path[0]) {
      case "1:", "1:index.html" -> redirect(exchange, "/info/index.html");
      case "1:version" -> exchange.reply(TEXT, "ERDDAP_version=" + VERSION + "\n");
      case "1:version_string" -> exchange.reply(TEXT, "ERDDAP_version_string=" + VERSION + "\n");
      case "2:tabledap" -> {
        if (name.equals("index")) {
          exchange.then(confirmed(exchange), known -> index(exchange, known, type));
        } else {
          table(exchange, name, type, query);
        }
      }
      case "2:info" -> list(exchange, type, query, Map.of());
      case "2:search" -> list(exchange, type, query, DatasetList.categories(Params.parse(query)));
      case "3:info" -> info(exchange, path[1], type);
      case "2:categorize" -> categories(exchange, "Categorize", Categories.ALL, "", type);
      case "3:categorize" ->
          exchange.then(
              confirmed(exchange)
                  .compose(
                      known ->
                          categoryBook(exchange, known)
                              .values(known.datasets(), category(path[1]))),
              values -> categories(exchange, "Category", values, "/" + path[1], type));
      case "4:categorize" -> list(exchange, type, query, Map.of(category(path[1]), path[2]));
      default ->
          exchange.refuse(
              notFound(
                  rc.request().path()
                      + " is not served; use /erddap/tabledap/DATASET.csv?VARIABLES&CONSTRAINTS,"
                      + " /erddap/info/index.csv or"
                      + " /erddap/search/index.csv?searchFor=WORDS"));
    }
  }

  private static String category(String name) {
    if (!Categories.ALL.contains(name)) {
      throw notFound(
          "categoryAttribute=\"%s\" is not an option; the options are %s"
              .formatted(name, String.join(", ", Categories.ALL)));
    }
    return name;
  }

  private static void categories(
      Exchange exchange, String heading, Collection<String> names, String path, String type) {
    reply(
        exchange,
        Categories.list(heading, names, base(exchange) + "/categorize" + path, type),
        type);
  }

  /**
   * @param wanted what datasets must have: attribute → value
   */
  private void list(
      Exchange exchange, String type, @Nullable String query, Map<String, String> wanted) {
    Params params = Params.parse(query);
    exchange.then(
        confirmed(exchange)
            .compose(
                known ->
                    categoryBook(exchange, known)
                        .having(
                            DatasetList.advanced(known.datasets(), params, exchange.nowMicros()),
                            wanted)
                        .map(
                            found -> {
                              if (found.isEmpty()) {
                                // A match may be in a lost chunk.
                                known.readable().requireComplete(TimeRange.ALL);
                              }
                              return found;
                            })),
        found -> {
          if (found.isEmpty()) {
            throw notFound(ErrorText.nothingFound());
          }
          reply(exchange, DatasetList.of(found, base(exchange), type, params), type);
        });
  }

  /**
   * @param path below {@code /erddap}
   */
  private static void redirect(Exchange exchange, String path) {
    exchange
        .request()
        .response()
        .setStatusCode(302)
        .putHeader("location", base(exchange) + path)
        .end();
  }

  private static String base(Exchange exchange) {
    return exchange.baseUrl() + "/erddap";
  }

  private static void reply(Exchange exchange, DatasetList list, String type) {
    String guard = listOption(exchange, "formulaguard");
    exchange.reply(list.mediaType(type), list.write(type, FormulaGuardParam.parse(guard)));
  }

  /** Lists take options with or without the point that tables need. */
  private static String listOption(Exchange exchange, String name) {
    Params params = Params.parse(exchange.request().query());
    return params.get(params.has(name) ? name : "." + name);
  }

  private static Scope listScope(Exchange exchange) {
    return MesonetRoutes.scope(listOption(exchange, "scope"));
  }

  private Future<StationCache.Known> confirmed(Exchange exchange) {
    return caches.stations(exchange).confirmed(exchange, listScope(exchange), Selection.ALL);
  }

  private CategoryLookup categoryBook(Exchange exchange, StationCache.Known known) {
    Scope scope = listScope(exchange);
    return new CategoryLookup(
        dataset -> caches.columns(exchange).confirmed(exchange, scope, known, dataset));
  }

  /** rerddap takes every dataset that this list lacks for a grid. */
  private static void index(Exchange exchange, StationCache.Known known, String type) {
    Params params = Params.parse(exchange.request().query());
    List<Dataset> found =
        DatasetList.advanced(AllDatasets.before(known.datasets()), params, exchange.nowMicros());
    reply(exchange, DatasetList.of(found, base(exchange), type, params), type);
  }

  private void info(Exchange exchange, String id, String type) {
    if (id.equals(AllDatasets.DATASET.id())) {
      reply(exchange, DatasetList.info(AllDatasets.DATASET, AllDatasets.COLUMNS), type);
      return;
    }
    exchange.then(
        table(exchange, id, listScope(exchange)).confirmed(),
        schema -> reply(exchange, DatasetList.info(schema.dataset(), schema.columns()), type));
  }

  private void table(Exchange exchange, String id, String type, @Nullable String query) {
    boolean ofDatasets = id.equals(AllDatasets.DATASET.id());
    if (List.of("", "html", "subset").contains(type)) {
      String page =
          type.equals("subset")
              ? "/tabledap/"
                  + id
                  + ".htmlTable"
                  + (ofDatasets ? "" : "?" + TableRequest.stations(query))
              : "/info/" + id + "/index.html";
      Future<?> exists =
          ofDatasets ? Future.succeededFuture() : table(exchange, id, Scope.AUTO).cached();
      exchange.then(exists, found -> redirect(exchange, page));
      return;
    }
    FileType format = FileType.parse(type);
    List<String> parts = DapText.parts(query);
    Scope scope = MesonetRoutes.scope(DapText.option(parts, ".scope"));
    FormulaGuard guard = FormulaGuardParam.parse(DapText.option(parts, ".formulaGuard"));
    if (ofDatasets) {
      allDatasets(exchange, format, scope, guard);
    } else {
      table(exchange, id, scope).serve(format, guard);
    }
  }

  private void allDatasets(Exchange exchange, FileType format, Scope scope, FormulaGuard guard) {
    TableRequest request =
        TableRequest.parse(
            AllDatasets.DATASET,
            AllDatasets.COLUMNS,
            exchange.request().query(),
            exchange.nowMicros());
    if (format.isHeader()) {
      exchange.reply(
          HeaderText.mediaType(format), HeaderText.of(format, request, AllDatasets.COLUMNS));
      return;
    }
    TableWriter writer = format.writer(AllDatasets.DATASET, request.written(), guard);
    String base = base(exchange);
    exchange.then(
        caches
            .stations(exchange)
            .confirmed(exchange, scope, Selection.ALL)
            .compose(
                known -> {
                  known.readable().requireComplete(TimeRange.ALL);
                  return exchange
                      .vertx()
                      .executeBlocking(
                          () -> file(writer, AllDatasets.select(request, known.datasets(), base)),
                          false);
                }),
        body -> exchange.reply(writer.mediaType(), body));
  }

  private static ByteBuilder file(TableWriter writer, Rows rows) {
    if (rows.count() == 0) {
      throw notFound(ErrorText.nothingFound());
    }
    var out = new ByteBuilder(16_384);
    writer.head(out);
    writer.rows(rows, out);
    writer.tail(out, Map.of());
    return out;
  }

  private TableCall table(Exchange exchange, String id, Scope scope) {
    return new TableCall(exchange, caches.stations(exchange), caches.columns(exchange), id, scope);
  }
}
