package org.mesohub.http.pages;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.mesohub.api.FederationApi;
import org.mesohub.api.Right;
import org.mesohub.http.Web;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.ResponseMetadata;
import org.mesohub.http.wire.Site;

/** Tells the pages what their user may do, and with which networks. */
record AccessPageData(Web web) {
  /** The principal is empty without a token; no networks stand for all. */
  JsonObject session(Exchange exchange) {
    FederationApi federation = web.federation();
    Set<String> partners = federation == null ? Set.of() : federation.shares().owners();
    return JsonObject.of("principal", web.access().demand(exchange.token(), Right.READ))
        .put("rights", web.access().rights(exchange.token()).stream().map(Right::toString).toList())
        .put("networks", List.copyOf(exchange.caller().scope().networks()))
        .put("ofGroup", exchange.caller().scope().isOfGroup())
        .put(
            "partners", exchange.caller().scope().publicOnly() ? List.of() : List.copyOf(partners));
  }

  /** Includes networks without stations, and those of peers that are down. */
  JsonObject networks(Exchange exchange, List<Site> sites) {
    var ids = new TreeSet<>(web.networks().shownTo(exchange.view()).keySet());
    ids.addAll(exchange.caller().scope().networks());
    sites.forEach(site -> ids.add(site.key().network()));
    Stream.ofNullable(web.federation())
        .flatMap(federation -> federation.announced().stream())
        .forEach(announced -> ids.add(announced.network()));
    return JsonObject.of("networks", ids.stream().filter(exchange.view()::shows).toList())
        .put("peers", ResponseMetadata.peers(exchange.missing()));
  }
}
