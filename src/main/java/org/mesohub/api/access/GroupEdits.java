package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.api.ObjectApi.Filter;
import org.mesohub.api.StationEdits;
import org.mesohub.api.StationEdits.Outcome;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.RecordHistory;
import org.mesohub.proto.contract.Request;
import org.mesohub.proto.internal.v1.Entry;
import org.mesohub.proto.v1.AsideResponse;
import org.mesohub.support.hash.Sha256;

/**
 * Lists the edits of the stations of a token's groups, and changes none.
 *
 * @param members at a commit, or at the latest for 0
 */
record GroupEdits(
    NodeApi node,
    StationEdits edits,
    NetworkScope scope,
    LongFunction<Future<GroupMembers>> members)
    implements StationEdits {
  @Override
  public Future<Outcome> edit(Request request) {
    return Future.failedFuture(scope.forbidden("the edits of stations"));
  }

  @Override
  public Future<AsideResponse> aside(Aside request) {
    return Future.failedFuture(scope.forbidden("rows that are set aside"));
  }

  private Future<Filter> narrow(Filter filter) {
    return members
        .apply(filter.asOfCommit())
        .map(group -> filter.selecting(group.narrow(node.canonical(filter.selection()))));
  }

  @Override
  public Future<List<Entry>> list(Filter filter) {
    return narrow(filter).compose(edits::list);
  }

  @Override
  public Future<SortedMap<StationKey, RecordHistory>> histories(Filter filter) {
    return narrow(filter).compose(edits::histories);
  }

  /** Also changes with the members, and so do the entity tags and fingerprints that include it. */
  @Override
  public Future<String> digest(
      TimeRange range, long asOfCommit, boolean withRecords, Predicate<String> networks) {
    return StationEdits.super
        .digest(range, asOfCommit, withRecords, networks)
        .compose(rules ->
            members
                .apply(asOfCommit)
                .map(group ->
                    HexFormat.of().formatHex(Sha256.of(rules + group.histories().keySet()))));
  }

  /** Headings are known by network, so they may be those of other stations. */
  @Override
  public Future<List<String>> variablesOf(String heading, Predicate<String> networks) {
    return Future.succeededFuture(List.of());
  }

  @Override
  public Future<List<Column>> columnsOf(StationKey station, String heading, long micros) {
    return members
        .apply(0)
        .compose(group ->
            group.has(station)
                ? edits.columnsOf(station, heading, micros)
                : Future.succeededFuture(List.of()));
  }

  @Override
  public Future<Map<StationKey, Set<Column>>> held(Predicate<String> networks) {
    return members
        .apply(0)
        .compose(group ->
            edits
                .held(networks)
                .map(all -> {
                  var own = new HashMap<>(all);
                  own.keySet().retainAll(group.histories().keySet());
                  return own;
                }));
  }
}
