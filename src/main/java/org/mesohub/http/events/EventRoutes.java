package org.mesohub.http.events;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.admission.Shares;
import org.mesohub.http.HttpInterface;
import org.mesohub.http.HttpInterface.Audience;
import org.mesohub.http.HttpInterface.Endpoint;
import org.mesohub.http.WebGuard;
import org.mesohub.http.body.BodySource;
import org.mesohub.http.body.ErrorFormat;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.OptionSyntax;
import org.mesohub.http.metadata.MetadataCaches;
import org.mesohub.http.wire.erddap.DapText;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.erddap.NewRows;
import org.mesohub.http.wire.erddap.OptionNames;
import org.mesohub.http.wire.erddap.Places;
import org.mesohub.http.wire.erddap.TableRequest;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;

/** {@code /events?VARIABLES&CONSTRAINTS}: new observations as server-sent events. */
public record EventRoutes(MetadataCaches caches) {
  public static final HttpInterface<EventRoutes> INTERFACE =
      new HttpInterface<>(
          "events",
          "/events?...      new observations as they arrive, as server-sent events",
          new OptionSyntax.Dap(),
          new ErrorFormat(
              "application/json",
              (rc, refusal) -> JsonObject.of("error", refusal.text()).encode() + "\n"),
          Audience.CLIENTS,
          (vertx, web, caches) -> new EventRoutes(caches),
          List.of(Endpoint.get("/events", EventRoutes::serve)));

  private void serve(Exchange exchange) {
    String query = exchange.request().query();
    long since = since(exchange.request().getHeader("last-event-id"), query);
    exchange.then(
        caches.columns(exchange).columns(Set.of()),
        stored -> {
          List<TableColumn> columns = Dataset.ANY.columns(stored);
          TableRequest request =
              TableRequest.parse(Dataset.ANY, columns, query, exchange.nowMicros());
          if (!request.functions().isEmpty()) {
            throw new InvalidQueryException(
                "events: functions need a complete result and cannot be applied to a stream;"
                    + " remove them");
          }
          Selection named = request.query().selection().withGroups(OptionNames.groups(query));
          Supplier<Future<Places>> places = () -> caches.places(exchange, named);
          exchange.then(
              request.needsPlaces() ? places.get() : Future.succeededFuture(Places.NONE),
              current -> {
                var rows = new NewRows(request.at(current));
                exchange.then(
                    exchange.local().select(named, 0),
                    selected ->
                        exchange
                            .respond()
                            .subscribe(() ->
                                open(
                                    exchange,
                                    rows,
                                    rows.query().selecting(selected.selection()),
                                    since,
                                    places)));
              });
        });
  }

  private static BodySource open(
      Exchange exchange, NewRows rows, Query query, long since, Supplier<Future<Places>> places) {
    Shares listeners = exchange.guard().listeners();
    String caller = exchange.caller().name();
    if (!listeners.tryTake(caller, 1)) {
      throw ApiException.overloaded(
          "%d event streams are open; the limit is %d, lower for a single client; try again later"
              .formatted(listeners.taken(), WebGuard.LISTENERS_MAX));
    }
    return new EventStreamBody(
        exchange, rows, query, since, places, () -> listeners.give(caller, 1));
  }

  /** The commit after which rows are new, by the header or else {@code .since}; -1 for neither. */
  private static long since(@Nullable String header, @Nullable String query) {
    String id = header == null ? "" : header.strip();
    String text = id.isEmpty() ? DapText.option(DapText.parts(query), ".since") : id;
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
