package org.mesohub.http.erddap;

import io.vertx.core.Future;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.api.routing.Scope;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.FormulaGuard;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.PublicUrl;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.OptionSyntax;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.erddap.AllDatasets;
import org.mesohub.http.wire.erddap.Categories;
import org.mesohub.http.wire.erddap.DapText;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.DatasetList;
import org.mesohub.http.wire.erddap.ErrorText;
import org.mesohub.http.wire.erddap.HeaderText;
import org.mesohub.http.wire.erddap.OptionNames;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.http.wire.erddap.TableType;
import org.mesohub.http.wire.table.Rows;
import org.mesohub.http.wire.table.TableWriter;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Selection;

/** {@code /erddap/...}: the part of ERDDAP that tabledap clients and other ERDDAP servers use. */
public record ErddapRoutes(MetadataCaches caches, NetworkDescriptions networks) {
  private static final String TEXT = "text/plain;charset=UTF-8";

  /** The ERDDAP release whose responses are emulated. */
  private static final String VERSION = "2.25";

  public static final HttpInterface<ErddapRoutes> INTERFACE =
      new HttpInterface<>(
          "erddap",
          "/erddap/info/index.csv and /erddap/tabledap/observations.csv?...   ERDDAP tables",
          new Syntax(),
          new ErrorFormat(
              TEXT, (rc, refusal) -> ErrorText.of(refusal.httpStatus(), refusal.text())),
          Audience.CLIENTS,
          (vertx, web, caches) -> new ErddapRoutes(caches, web.networks()),
          List.of(Endpoint.get("/erddap/*", ErddapRoutes::serve)));

  /** Lists take plain parameters, and options with or without the dot that tables need. */
  private static final class Syntax extends OptionSyntax.Dap {
    private static final Pattern TABLE =
        Pattern.compile("/erddap/tabledap/(?!index(\\.[^.]*)?$).*");

    @Override
    public Params parse(@Nullable String query) {
      OptionNames.checkList(query);
      return super.parse(query);
    }

    @Override
    public String option(Exchange exchange, String name) {
      if (TABLE.matcher(exchange.path()).matches()) {
        return super.option(exchange, name);
      }
      String plain = name.toLowerCase(Locale.ROOT);
      return exchange.params().get(exchange.params().has(plain) ? plain : "." + plain);
    }
  }

  private static ApiException notFound(String text) {
    return new ApiException(ApiException.Reason.NOT_FOUND, text);
  }

  private void serve(Exchange exchange) {
    String[] path = exchange.path().replaceFirst("^/erddap/?", "").split("/", -1);
    String file = path[path.length - 1];
    int dot = file.lastIndexOf('.');
    String name = dot < 0 ? file : file.substring(0, dot);
    String type = dot < 0 ? "" : file.substring(dot + 1);

    switch (path.length + ":" + path[0]) {
      case "1:", "1:index.html" -> exchange.respond().redirect(base(exchange) + "/info/index.html");
      case "1:version" ->
          exchange.respond().replyConstant(TEXT, "ERDDAP_version=" + VERSION + "\n");
      case "1:version_string" ->
          exchange.respond().replyConstant(TEXT, "ERDDAP_version_string=" + VERSION + "\n");
      case "2:tabledap" -> {
        if (name.equals("index")) {
          exchange.then(confirmed(exchange), known -> index(exchange, known, type));
        } else {
          table(exchange, name, type);
        }
      }
      case "2:info" -> list(exchange, type, Map.of());
      case "2:search" -> list(exchange, type, DatasetList.categories(exchange.params()));
      case "3:info" -> info(exchange, path[1], type);
      case "2:categorize" -> categories(exchange, "Categorize", Categories.ALL, "", type);
      case "3:categorize" ->
          exchange.then(
              confirmed(exchange)
                  .compose(known ->
                      lookup(exchange, known).values(datasets(exchange, known), category(path[1]))),
              values -> categories(exchange, "Category", values, "/" + path[1], type));
      case "4:categorize" -> list(exchange, type, Map.of(category(path[1]), path[2]));
      default ->
          exchange.refuse(
              notFound(
                  exchange.request().path()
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
   * @param wanted the categories that datasets must have: attribute → value
   */
  private void list(Exchange exchange, String type, Map<String, String> wanted) {
    Params params = exchange.params();
    exchange.then(
        confirmed(exchange),
        known -> {
          List<Dataset> matches =
              DatasetList.advanced(datasets(exchange, known), params, exchange.nowMicros());
          exchange.then(
              lookup(exchange, known).having(matches, wanted),
              found -> {
                if (found.isEmpty()) {
                  known.readable().requireComplete(TimeRange.ALL); // a match may be in a lost chunk
                  throw notFound(ErrorText.nothingFound());
                }
                reply(exchange, DatasetList.of(found, base(exchange), type, params), type);
              });
        });
  }

  private static String base(Exchange exchange) {
    return PublicUrl.base(exchange.request()) + "/erddap";
  }

  private static void reply(Exchange exchange, DatasetList list, String type) {
    exchange.respond().reply(list.mediaType(type), list.write(type, exchange.formulaGuard()));
  }

  private Future<StationCache.Known> confirmed(Exchange exchange) {
    exchange.asCatalogue();
    return caches.stations(exchange).confirmed(exchange, exchange.scope(), Selection.ALL);
  }

  private List<Dataset> datasets(Exchange exchange, StationCache.Known known) {
    var shown = networks.shownTo(exchange.view());
    return caches.datasets(exchange, known).stream()
        .map(one -> one.described(shown, one.networks()))
        .toList();
  }

  private CategoryLookup lookup(Exchange exchange, StationCache.Known known) {
    return new CategoryLookup(
        dataset -> caches.columns(exchange).confirmed(exchange, known, dataset));
  }

  /** Includes {@code allDatasets}: rerddap treats any dataset that is not listed here as a grid. */
  private void index(Exchange exchange, StationCache.Known known, String type) {
    Params params = exchange.params();
    List<Dataset> found =
        DatasetList.advanced(
            AllDatasets.before(datasets(exchange, known)), params, exchange.nowMicros());
    reply(exchange, DatasetList.of(found, base(exchange), type, params), type);
  }

  private void info(Exchange exchange, String id, String type) {
    if (id.equals(AllDatasets.DATASET.id())) {
      reply(exchange, DatasetList.info(AllDatasets.DATASET, AllDatasets.COLUMNS), type);
      return;
    }
    exchange.asCatalogue();
    exchange.then(
        call(exchange, id).confirmed(),
        schema -> reply(exchange, DatasetList.info(schema.dataset(), schema.columns()), type));
  }

  private void table(Exchange exchange, String id, String type) {
    boolean ofDatasets = id.equals(AllDatasets.DATASET.id());
    if (List.of("", "html", "subset").contains(type)) {
      String stations =
          ofDatasets || !type.equals("subset")
              ? ""
              : "?" + TableRequest.stations(exchange.request().query());
      String page =
          type.equals("subset")
              ? "/tabledap/" + id + ".htmlTable" + stations
              : "/info/" + id + "/index.html";
      exchange.overrideScope(Scope.AUTO);
      Future<?> exists = ofDatasets ? Future.succeededFuture() : call(exchange, id).cached();
      exchange.then(exists, found -> exchange.respond().redirect(base(exchange) + page));
      return;
    }
    TableType format = TableType.parse(type);
    if (!DapText.option(DapText.parts(exchange.request().query()), ".since").isEmpty()) {
      throw new InvalidQueryException(
          ".since: applies only to /events; select rows with a constraint such as time>=now-1hour");
    }
    exchange.scope(); // rejects an invalid scope even where no cluster is queried
    FormulaGuard guard = exchange.formulaGuard();
    if (ofDatasets) {
      allDatasets(exchange, format, guard);
    } else {
      call(exchange, id).serve(format, guard);
    }
  }

  private void allDatasets(Exchange exchange, TableType format, FormulaGuard guard) {
    TableRequest request =
        TableRequest.parse(
            AllDatasets.DATASET,
            AllDatasets.COLUMNS,
            exchange.request().query(),
            exchange.nowMicros());
    if (format.header() != null) {
      exchange
          .respond()
          .reply(
              HeaderText.mediaType(format.header()),
              HeaderText.of(format.header(), request, AllDatasets.COLUMNS));
      return;
    }
    TableWriter writer = format.writers().create(AllDatasets.DATASET, request.written(), guard);
    String base = base(exchange);
    Function<StationCache.Known, Future<ByteBuilder>> render =
        known ->
            exchange.onWorker(
                () -> file(writer, AllDatasets.select(request, datasets(exchange, known), base)));
    exchange.then(
        caches.completeStations(exchange).compose(render),
        body -> exchange.respond().reply(writer.mediaType(), body));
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

  private TableCall call(Exchange exchange, String id) {
    return new TableCall(exchange, caches, networks.shownTo(exchange.view()), id);
  }
}
