package org.mesohub.node;

import io.vertx.core.Future;
import org.mesohub.cluster.CatalogueLog;
import org.mesohub.ingest.NetworkRules;
import org.mesohub.monitor.Snapshot;
import org.mesohub.monitor.StationMonitor;
import org.mesohub.query.QueryEngine;
import org.mesohub.query.Selection;
import org.mesohub.retrieval.ApiErrors;
import org.mesohub.retrieval.Pins;
import org.mesohub.retrieval.StationDirectory;

/** The read path as the station monitor uses it. */
record MonitoredStore(
    CatalogueLog catalogue,
    Pins pins,
    QueryEngine queries,
    StationDirectory directory,
    NetworkRules networks)
    implements StationMonitor.Store {
  @Override
  public Future<?> confirm() {
    return catalogue.linearizable();
  }

  @Override
  public Snapshot pin() {
    Pins.Pinned pinned = pins.pin(catalogue::rows);
    return new Snapshot(pinned.state(), queries, directory::list, pinned::close);
  }

  @Override
  public Selection canonical(Selection selection) {
    return networks.canonical(selection);
  }

  @Override
  public Throwable translate(Throwable failure) {
    return ApiErrors.toApi(failure);
  }
}
