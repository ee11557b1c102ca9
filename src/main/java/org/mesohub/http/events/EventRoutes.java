package org.mesohub.http.events;

import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.admission.Shares;
import org.mesohub.api.ApiException;
import org.mesohub.api.Refusal;
import org.mesohub.http.Web;
import org.mesohub.http.WebGuard;
import org.mesohub.http.body.BodyEncoder;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.metadata.StationCache;
import org.mesohub.observation.Column;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.web.erddap.DapText;
import org.mesohub.web.erddap.Dataset;
import org.mesohub.web.erddap.NewRows;
import org.mesohub.web.erddap.TableRequest;

/** {@code /events?VARIABLES&CONSTRAINTS}: new observations as server-sent events. */
public final class EventRoutes {
  /** Part of a query that names the commit after which rows are new. */
  private static final String SINCE = ".since";

  private final Web web;
  private final MetadataCaches caches;

  public EventRoutes(Web web, MetadataCaches caches) {
    this.web = web;
    this.caches = caches;
  }

  public void mount(Router router) {
    router
        .route("/events")
        .method(HttpMethod.GET)
        .method(HttpMethod.HEAD)
        .handler(
            rc -> {
              var exchange = new Exchange(web, rc, EventRoutes::refusal);
              exchange.guarded(
                  () ->
                      exchange.serve(
                          DapText.token(rc.request().query()), () -> serve(exchange, rc)));
            });
  }

  private static Map.Entry<String, String> refusal(int status, Refusal refusal) {
    return Map.entry(
        "application/json", new JsonObject().put("error", refusal.text()).encode() + "\n");
  }

  private void serve(Exchange exchange, RoutingContext rc) {
    long since = since(rc.request().getHeader("last-event-id"), rc.request().query());
    exchange.then(
        Future.all(caches.stations(exchange).local(), caches.columns(exchange).columns(Set.of())),
        both -> {
          StationCache.Known known = both.resultAt(0);
          List<Column> answer = both.resultAt(1);
          TableRequest request =
              TableRequest.parse(
                      Dataset.ANY,
                      Dataset.ANY.columns(answer),
                      rc.request().query(),
                      exchange.nowMicros())
                  .at(known.places());
          if (!request.functions().isEmpty()) {
            throw new InvalidQueryException(
                "events: functions need a complete result and cannot be applied to a stream;"
                    + " remove them");
          }
          var rows = new NewRows(request);
          exchange.local().checkAccess(rows.query().selection());
          Shares listeners = web.guard().listeners();
          String caller = exchange.caller().name();
          if (!listeners.tryTake(caller, 1)) {
            throw new ApiException(
                ApiException.Reason.OVERLOADED,
                "%d event streams are open; the limit is %d, lower for a single client; try again later"
                    .formatted(listeners.taken(), WebGuard.LISTENERS_MAX));
          }
          rc.response().putHeader("cache-control", "no-cache").putHeader("x-accel-buffering", "no");
          exchange.stream(
              "text/event-stream",
              new BodyEncoder(false),
              new EventStreamBody(exchange, rows, since, () -> listeners.give(caller, 1)));
        });
  }

  /** Below 0 when nothing is said. */
  private static long since(@Nullable String header, @Nullable String query) {
    String said = header == null ? "" : header.strip();
    String text = said.isEmpty() ? DapText.option(DapText.parts(query), SINCE) : said;
    if (text.isEmpty()) {
      return -1;
    }
    if (!text.matches("[0-9]{1,18}")) {
      throw new InvalidQueryException(
          "last-event-id: '%s' is not a commit; send the id of the last event, or omit the header"
              .formatted(text));
    }
    return Long.parseLong(text);
  }
}
