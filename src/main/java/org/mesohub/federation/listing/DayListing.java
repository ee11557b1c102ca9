package org.mesohub.federation.listing;

import io.vertx.core.Future;
import io.vertx.grpc.common.ServiceMethod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.grpc.FederationCodec;
import org.mesohub.grpc.ListCodec;
import org.mesohub.observation.Day;
import org.mesohub.proto.v1.DaysResponse;
import org.mesohub.proto.v1.FederationServiceGrpcClient;
import org.mesohub.proto.v1.RelayedList;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Selection;
import org.pcollections.TreePVector;

/** Lists and merges the days of several clusters. */
public final class DayListing implements FederatedListing<Entry<Day, DayEntry>, DaysResponse> {
  @Override
  public Future<List<Entry<Day, DayEntry>>> listLocal(NodeApi local, Selection selection) {
    return local.days(selection.range());
  }

  @Override
  public boolean includesEmptyNetworks() {
    return false;
  }

  @Override
  public ServiceMethod<DaysResponse, RelayedList> method() {
    return FederationServiceGrpcClient.Days;
  }

  @Override
  public List<Entry<Day, DayEntry>> items(DaysResponse message) {
    return message.getDaysList().stream().map(ListCodec::day).toList();
  }

  @Override
  public List<PeerOutcome> downstreamOutcomes(DaysResponse message) {
    return FederationCodec.outcomes(message.getPeersList());
  }

  /** Takes the versions from the first list, because they are meaningful only within a cluster. */
  @Override
  public List<Entry<Day, DayEntry>> merge(List<? extends Collection<Entry<Day, DayEntry>>> lists) {
    var byDay = new TreeMap<Day, DayEntry>();
    for (int i = 0; i < lists.size(); i++) {
      boolean local = i == 0;
      for (Entry<Day, DayEntry> day : lists.get(i)) {
        DayEntry entry = day.getValue();
        byDay.merge(
            day.getKey(),
            local ? entry : of(0, entry.rows(), entry.present()),
            DayListing::combine);
      }
    }
    return new ArrayList<>(byDay.entrySet());
  }

  private static DayEntry combine(DayEntry one, DayEntry other) {
    var networks = new TreeSet<>(one.present());
    networks.addAll(other.present());
    // 0 stands for an unknown number; see visible().
    long rows = one.rows() == 0 || other.rows() == 0 ? 0 : one.rows() + other.rows();
    return of(one.version(), rows, networks);
  }

  static DayEntry of(long version, long rows, SortedSet<String> networks) {
    return new DayEntry(
        version, TreePVector.empty(), rows, Collections.unmodifiableSortedSet(networks));
  }

  /** Rows and version cover all networks of a day, so both are 0 if some are left out. */
  @Override
  public List<Entry<Day, DayEntry>> visible(
      List<Entry<Day, DayEntry>> items, NetworkAccess access) {
    var filtered = new ArrayList<Entry<Day, DayEntry>>();
    for (Entry<Day, DayEntry> day : items) {
      DayEntry entry = day.getValue();
      var visible = new TreeSet<>(entry.present());
      if (!visible.removeIf(network -> !access.allows(network))) {
        filtered.add(day);
      } else if (!visible.isEmpty()) {
        filtered.add(Map.entry(day.getKey(), of(0, 0, visible)));
      }
    }
    return filtered;
  }
}
