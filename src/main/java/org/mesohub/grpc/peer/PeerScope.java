package org.mesohub.grpc.peer;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.mesohub.access.NetworkView;
import org.mesohub.api.Listed;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.RelayedQuery;
import org.mesohub.catalog.DayEntry;
import org.mesohub.grpc.call.Call;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationSelector;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.routing.Digest;
import org.mesohub.segment.Tombstone;
import org.mesohub.segment.VersionBatch;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;

/**
 * Applies the network list of a peer's token to its calls. Like a sharing policy, it leaves other
 * networks out of reads without an error, because peers query whatever their clients want.
 */
final class PeerScope {
  private final NetworkScope scope;
  private final NetworkView view;

  PeerScope(Call call) {
    this.scope = call.principal().scope();
    this.view = NetworkView.of(scope, null);
  }

  /**
   * @param canonical resolves the aliases of networks
   */
  RelayedQuery query(RelayedQuery requested, UnaryOperator<Selection> canonical) {
    if (scope.isAll()) {
      return requested;
    }
    Query query = requested.query();
    Selection selection = canonical.apply(query.selection());
    Set<String> networks = selection.networks().isEmpty() ? scope.networks() : selection.networks();
    return new RelayedQuery(
        requested.ticket(),
        query.of(view.select(selection, networks), query.limit()),
        requested.latest(),
        requested.parts(),
        requested.patienceMillis(),
        requested.alone(),
        requested.sums(),
        requested.knowsEdits(),
        requested.knowsMoves());
  }

  Listed<StationInfo> stations(Listed<StationInfo> all) {
    return new Listed<>(view.stations(all.items()), all.peers());
  }

  Listed<Map.Entry<Day, DayEntry>> days(Listed<Map.Entry<Day, DayEntry>> all) {
    return scope.isAll()
        ? all
        : new Listed<>(
            all.items().stream()
                .map(this::day)
                .filter(day -> !day.getValue().networks().isEmpty())
                .toList(),
            all.peers());
  }

  /** The version of a day with hidden networks would reveal their changes, and is given as 0. */
  private Map.Entry<Day, DayEntry> day(Map.Entry<Day, DayEntry> unfiltered) {
    DayEntry visible = view.day(unfiltered).getValue();
    return visible.rows() > 0
        ? unfiltered
        : Map.entry(unfiltered.getKey(), new DayEntry(0, visible.runs(), 0, visible.networks()));
  }

  Digest digest(Digest unfiltered) {
    if (scope.isAll()) {
      return unfiltered;
    }
    var hidden = new TreeSet<>(unfiltered.networks());
    hidden.removeAll(scope.networks());
    hidden.add(Digest.OBJECTS);
    return unfiltered.without(hidden);
  }

  /** Fails as FORBIDDEN unless all networks are permitted; an empty list stands for all. */
  void requireNamed(Collection<String> networks) {
    if (networks.isEmpty()) {
      requireAll("all networks");
    }
    networks.forEach(scope::require);
  }

  void requireAll(String object) {
    if (!scope.isAll()) {
      throw scope.forbidden(object);
    }
  }

  VersionBatch require(VersionBatch batch) {
    for (int row = 0; !scope.isAll() && row < batch.rows().rows(); row++) {
      scope.require(batch.rows().stationAt(row).network());
    }
    return batch;
  }

  /**
   * Leaves out the records of other networks. Their rules and renames are refused like their rows,
   * which would otherwise arrive without them once the token permits it.
   */
  List<Edit> edits(List<Edit> all) {
    all.stream()
        .filter(
            edit ->
                edit.change() instanceof Change.Rule || edit.change() instanceof Change.Identity)
        .forEach(edit -> scope.require(edit.station().network()));
    return all.stream().filter(edit -> scope.permits(edit.station().network())).toList();
  }

  void require(Tombstone deletion) {
    requireNamed(
        deletion.networks().isEmpty()
            ? deletion.stations().stream().map(StationSelector::network).toList()
            : deletion.networks());
  }
}
