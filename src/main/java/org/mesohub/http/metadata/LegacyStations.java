package org.mesohub.http.metadata;

import io.vertx.core.Future;
import java.util.List;
import org.mesohub.api.FederationApi;
import org.mesohub.api.ResultDrain;
import org.mesohub.http.Web;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.body.RowMemory;
import org.mesohub.http.wire.Site;
import org.mesohub.http.wire.mesonet.ObservedSites;
import org.mesohub.storage.scan.Query;

/** The stations of peers of the 2018 contract, which have rows but no station list. */
public final class LegacyStations {
  /** Heap per station that is derived from rows. */
  private static final long SITE_BYTES = 512;

  private LegacyStations() {}

  /** Whether a request may reach such a peer. */
  public static boolean mayExist(Web web, Exchange exchange) {
    FederationApi federation = web.federation();
    return exchange.isFederated()
        && federation != null
        && federation.peers().stream().anyMatch(peer -> peer.dial().equals("contract"));
  }

  /** Extends a station list by the stations in the rows of a query. */
  public static Future<List<Site>> mergedWith(
      List<Site> listed, Exchange exchange, Query query, boolean latest) {
    return (latest ? exchange.context().latest(query) : exchange.context().query(query))
        .compose(answer -> {
          var seen = new ObservedSites(answer.header().columns());
          RowMemory.Share memory = exchange.memory();
          return ResultDrain.into(
                  answer,
                  batch -> {
                    seen.add(batch.rows());
                    memory.holdBytes(SITE_BYTES * seen.size());
                  })
              .andThen(done -> memory.close())
              .map(seen);
        })
        .compose(seen -> exchange.onWorker(() -> seen.mergedWith(listed)));
  }
}
