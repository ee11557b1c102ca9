package org.mesohub.node;

import io.vertx.core.Future;
import java.util.Collections;
import java.util.Set;
import java.util.function.Supplier;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.settings.ArchivedCopy;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.query.local.ApiErrors;
import org.mesohub.query.local.Pins;
import org.mesohub.query.local.StationDirectory;
import org.mesohub.query.monitor.PinnedReads;
import org.mesohub.query.monitor.StationMonitor;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.QueryEngine;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.store.StoreException;

/** The read path as the station monitor uses it. */
record MonitoredStore(
    CatalogueLog catalogue,
    Pins pins,
    QueryEngine queries,
    StationDirectory directory,
    Supplier<FederationModule> peers)
    implements StationMonitor.Store {
  @Override
  public Future<?> confirm() {
    return catalogue.linearizable();
  }

  @Override
  public PinnedReads pin() {
    Pins.Pinned pinned = pins.pin(catalogue::rows);
    return new PinnedReads(
        pinned.state(),
        queries::open,
        queries::latest,
        this::list,
        ApiErrors::toApi,
        pinned::close);
  }

  /** Tries the complete list first, because only that one is cached. */
  private NodeApi.ReadableStations list(CatalogueState state, Selection selection) {
    try {
      return new NodeApi.ReadableStations(
          directory.list(state, selection), Collections.emptySortedMap());
    } catch (RuntimeException e) {
      if (!StoreException.isDamage(e)) {
        throw e;
      }
      return directory.readable(state, selection);
    }
  }

  @Override
  public long settingsVersion() {
    return directory.settingsVersion();
  }

  @Override
  public NodeApi node() {
    return peers.get().clientApi();
  }

  @Override
  public FederationApi federation() {
    return peers.get().api();
  }

  @Override
  public Throwable translate(Throwable failure) {
    return ApiErrors.toApi(failure);
  }

  @Override
  public Set<String> hiddenCopies(Set<String> named) {
    return ArchivedCopy.hidden(catalogue.state().registers(), named);
  }
}
