package org.mesohub.http.statistics;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.CommonZone;
import org.mesohub.api.PeerOutcome;
import org.mesohub.format.FormulaGuard;
import org.mesohub.format.RowStyle;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.BufferedBody;
import org.mesohub.http.body.Content;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.ForwardingBody;
import org.mesohub.http.body.PreparedReads;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.wire.Params;
import org.mesohub.http.wire.overview.OverviewWriter;
import org.mesohub.http.wire.statistics.CheckTable;
import org.mesohub.http.wire.statistics.StatisticsParams;
import org.mesohub.http.wire.table.JsonTableWriter;
import org.mesohub.http.wire.table.OutputFormat;
import org.mesohub.http.wire.table.TypedTable;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;
import org.mesohub.query.question.CheckQuery;
import org.mesohub.query.question.Question;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.weather.statistics.RequestZone;

/** Serves {@code /check.FORMAT}, whose parameters are named as the options of the command. */
public final class CheckRoutes {
  public static final HttpInterface<CheckRoutes> INTERFACE =
      new HttpInterface<>(
          "stats",
          "/check.csv?from=now-7d   faults of sensors; also .json",
          CheckRoutes::parse,
          ErrorFormat.TEXT,
          Audience.CLIENTS,
          (vertx, web, caches) -> new CheckRoutes(),
          List.of(Endpoint.get("/check.:format", CheckRoutes::serve)));

  private static final String NAMES =
      "station network group bbox from to zone var units qc raw as-of by unchecked scope partial token formulaguard";

  private static Params parse(@Nullable String query) {
    Params params = Params.parse(query, Set.of("station", "network", "var"));
    params.allow(Set.of(NAMES.split(" ", -1)));
    return params;
  }

  private void serve(Exchange exchange) {
    Params params = exchange.params();
    String zone = params.get("zone");
    if (!RequestZone.needsStations(zone)) {
      check(exchange, RequestZone.parse(zone));
      return;
    }
    TimeRange range =
        RequestZone.widest(params.get("from"), params.get("to"), exchange.nowMicros());
    exchange.then(
        exchange
            .context()
            .meaning(StatisticsParams.selection(params))
            .compose(exchange.context()::listStations),
        stations -> check(exchange, CommonZone.of(zone, stations, range, params.commit("as-of"))));
  }

  private static void check(Exchange exchange, ZoneId zone) {
    var query =
        new CheckQuery(
            rows(exchange.params(), zone, exchange.nowMicros()), zone, false, exchange.nowMicros());
    OutputFormat format = OutputFormat.parse(exchange.pathParam("format"));
    // A read without a name is not cached: the result depends on the history of all neighbours.
    var content =
        new Content(
            new PreparedReads(List.of()),
            (reads, encoder) -> body(exchange, query, format, encoder));
    exchange
        .respond()
        .serve(
            OverviewWriter.mediaType(exchange.pathParam("format")),
            "",
            null,
            () -> Future.succeededFuture(content));
  }

  private static Query rows(Params params, ZoneId zone, long nowMicros) {
    long from =
        params.has("from") ? time(params, "from", zone, nowMicros) : TimeRange.TIME_MIN_MICROS;
    long to = params.has("to") ? time(params, "to", zone, nowMicros) : TimeRange.TIME_END_MICROS;
    if (to <= from) {
      throw new InvalidQueryException("to: must be later than from");
    }
    return Query.builder(StatisticsParams.selection(params).withRange(new TimeRange(from, to)))
        .variables(params.list("var"))
        .units(params.has("units") ? params.get("units") : "dictionary")
        .quality(
            params.choice("qc", "keep", "remove").equals("remove") ? Quality.REMOVE : Quality.KEEP)
        .rules(params.isSet("raw") ? RuleMode.RAW : RuleMode.APPLY)
        .asOfCommit(params.commit("as-of"))
        .build();
  }

  private static long time(Params params, String name, ZoneId zone, long nowMicros) {
    return RequestZone.bound(name, params.get(name), zone, nowMicros);
  }

  private static Function<CheckQuery.Result, CheckTable> layout(Params params, RowStyle style) {
    boolean bySpan = params.choice("by", "event", "span").equals("span");
    if (params.isSet("unchecked")) {
      return result -> CheckTable.ofUnchecked(result.unchecked(), style);
    }
    return result ->
        bySpan
            ? CheckTable.ofSpans(result.events(), style)
            : CheckTable.ofEvents(result.events(), style);
  }

  private static BodySource body(
      Exchange exchange, CheckQuery query, OutputFormat format, BodyEncoder encoder) {
    var style = new RowStyle(RowStyle.DEFAULT.headings(), query.zone());
    var layout = layout(exchange.params(), style);
    FormulaGuard guard = exchange.formulaGuard();
    var trailers = new HashMap<String, String>();
    Function<CheckQuery.Result, Buffer> encode =
        result -> {
          trailers.putAll(ResponseMetadata.trailers(result.sources(), result.peers()));
          var attributes = ResponseMetadata.attributes(result.sources(), result.peers());
          Stream<Notice> failures =
              result.failures().stream().map(text -> Notice.plain(Severity.WARNING, text));
          ResponseMetadata.addNotices(
              Stream.concat(failures, exchange.notices().all().stream()).toList(),
              trailers,
              attributes);
          if (format == OutputFormat.json) {
            attributes.put(JsonTableWriter.SUMMARY, summary(result).encode());
          }
          CheckTable table = layout.apply(result);
          // As text, an unknown number is empty and not NaN.
          String number = format.has(OutputFormat.Trait.UNTYPED) ? "" : ":number";
          return encoder.finish(
              new TypedTable(format, style)
                  .write(
                      table.heading().replace(":number", number), table.rows(), guard, attributes));
        };
    var done = new CompletableFuture<Void>();
    var body =
        new BufferedBody(
            exchange.memory(),
            unused ->
                run(exchange, query, done)
                    .compose(result -> exchange.onWorker(() -> encode.apply(result))));
    return new ForwardingBody(BodySource.closing(body, () -> done.complete(null))) {
      @Override
      public Map<String, String> trailers() {
        return trailers;
      }
    };
  }

  /** A station that cannot be read makes the response partial, as a failed peer does. */
  private static Future<CheckQuery.Result> run(
      Exchange exchange, CheckQuery query, CompletableFuture<?> done) {
    return exchange
        .answerer()
        .check(new Question.Check(query), done)
        .map(result -> {
          for (String failure : result.failures()) {
            exchange
                .notices()
                .record(List.of(new PeerOutcome("local", PeerOutcome.State.PARTIAL, 0, failure)));
          }
          return result;
        });
  }

  /** Few clients read trailers, and without them an empty table looks like a pass. */
  private static JsonObject summary(CheckQuery.Result result) {
    return JsonObject.of("unchecked", result.unchecked().size())
        .put("notices", ResponseMetadata.texts(result.notices()))
        .put("warnings", ResponseMetadata.texts(result.warnings()))
        .put("failures", result.failures())
        .put("peers", ResponseMetadata.peers(result.peers()));
  }
}
