package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import org.mesohub.api.StationEdits;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.v1.AsideResponse;

/** Lists the edits of the networks that a caller sees, and changes those of its token. */
record ScopedEdits(StationEdits edits, NetworkView view) implements StationEdits {
  @Override
  public Future<Outcome> edit(Request request) {
    return view.scope().publicOnly()
        ? forbidden()
        : edits.edit(request.withNetworks(view.scope()::permits));
  }

  @Override
  public Future<AsideResponse> aside(Aside request) {
    return view.scope().publicOnly()
        ? forbidden()
        : edits.aside(request.within(view.scope()::permits));
  }

  @Override
  public Future<List<Entry>> list(Filter filter) {
    return edits.list(filter.withNetworks(filter.networks().and(view::shows)));
  }

  @Override
  public Future<SortedMap<StationKey, RecordHistory>> histories(Filter filter) {
    return edits.histories(filter.withNetworks(view::shows));
  }

  @Override
  public Future<String> digest(
      TimeRange range, long asOfCommit, boolean withRecords, Predicate<String> networks) {
    return edits.digest(range, asOfCommit, withRecords, networks.and(view::shows));
  }

  @Override
  public Future<List<Column>> columnsOf(StationKey station, String heading, long micros) {
    return view.shows(station.network())
        ? edits.columnsOf(station, heading, micros)
        : Future.succeededFuture(List.of());
  }

  @Override
  public Future<List<String>> variablesOf(String heading, Predicate<String> networks) {
    return edits.variablesOf(heading, networks.and(view::shows));
  }

  @Override
  public Future<Map<StationKey, Set<Column>>> held(Predicate<String> networks) {
    return edits.held(networks.and(view::shows));
  }

  private <T> Future<T> forbidden() {
    return Future.failedFuture(view.scope().forbidden("the edits of stations"));
  }
}
