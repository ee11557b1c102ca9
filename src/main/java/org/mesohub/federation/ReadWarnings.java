package org.mesohub.federation;

import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PeerOutcome.State;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.routing.Scope;
import org.mesohub.api.routing.Wanted;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.query.Forwarder;
import org.mesohub.federation.sync.CopyLedger;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.Selection;

/**
 * What {@link ResultWarnings} adds to the outcomes of one read.
 *
 * @param state no newer than the read's snapshot
 * @param current supplies the present state
 * @param frozen warnings by peer, for any result
 * @param conflicts warnings by peer, for a result to which it contributes
 */
record ReadWarnings(
    CatalogueState state,
    Supplier<CatalogueState> current,
    List<PeerTracker> trackers,
    Selection selection,
    Duration maxCopyAge,
    Map<String, List<Notice>> frozen,
    Map<String, String> conflicts) {
  /** Whether statistics must be computed from rows, because those of peers carry no warnings. */
  boolean needRows() {
    return !frozen.isEmpty() || !conflicts.isEmpty();
  }

  <T> Listed<T> list(Listed<T> list) {
    return new Listed<>(list.items(), outcomes(list.peers(), copies(list.peers())));
  }

  NodeApi.Counted count(NodeApi.Counted count) {
    return new NodeApi.Counted(
        count.rows(), count.commit(), outcomes(count.peers(), copies(count.peers())));
  }

  AnswerStream result(AnswerStream result) {
    if (frozen.isEmpty() && result.peers().isEmpty()) {
      return result;
    }
    // A peer that fails later stays a failure, because the headers could not state the age.
    Map<String, PeerOutcome> copies = copies(result.peers());
    return new ForwardingResult(result) {
      @Override
      public List<PeerOutcome> peers() {
        return outcomes(delegate.peers(), copies);
      }
    };
  }

  PreparedRead read(PreparedRead read) {
    return new PreparedRead() {
      @Override
      public long commit() {
        return read.commit();
      }

      @Override
      public @Nullable AnswerName name() {
        AnswerName name = read.name();
        return name == null || (name.lasting() && frozen.isEmpty())
            ? name
            : new AnswerName(
                name.text() + " " + maxCopyAge + frozen + conflicts,
                false,
                name.deadlineNanos(),
                name.validator());
      }

      @Override
      public Future<AnswerStream> begin() {
        return read.begin().map(ReadWarnings.this::result);
      }

      @Override
      public void close() {
        read.close();
      }
    };
  }

  /** The outcomes of the peers that are down and whose copies cover the read, by name. */
  private Map<String, PeerOutcome> copies(List<PeerOutcome> peers) {
    var copies = new HashMap<String, PeerOutcome>();
    Wanted wanted = Forwarder.wanted(selection, Scope.ALL);
    for (PeerOutcome peer : peers) {
      boolean down = peer.state() == State.UNREACHABLE || peer.state() == State.TIMEOUT;
      long micros =
          down && wanted != null
              ? trackers.stream()
                  .filter(tracker -> tracker.cluster().equals(peer.cluster()))
                  .filter(tracker -> !needsOtherRoute(tracker))
                  .mapToLong(tracker ->
                      CopyLedger.completeMicros(
                          withLatestAges(), tracker, wanted, withoutStations(tracker)))
                  .findFirst()
                  .orElse(0)
              : 0;
      if (micros != 0 && !frozen.containsKey(peer.cluster())) {
        var covered = new PeerOutcome(peer.cluster(), peer.state(), 0, "", List.of(), micros);
        copies.put(peer.cluster(), covered.acceptingCopy(maxCopyAge, Instant.now()));
      }
    }
    return copies;
  }

  /** Whether the read may need a network of a peer that only a hub passes on, and no copy has. */
  private boolean needsOtherRoute(PeerTracker peer) {
    Set<String> named = selection.namedNetworks();
    Set<String> direct = peer.remembered().networks();
    return trackers.stream()
        .filter(hub ->
            hub.names().partners().containsKey(peer.cluster())
                && hub.remembered().clusters().containsKey(peer.cluster()))
        .flatMap(hub ->
            hub.remembered().networks().stream()
                .filter(network -> !QualifiedName.owner(network).equals(hub.cluster())))
        .anyMatch(
            network -> !direct.contains(network) && (named.isEmpty() || named.contains(network)));
  }

  /** The age of a copy is stored when its peer goes down, which may be during the read. */
  private CatalogueState withLatestAges() {
    CatalogueState now = current.get();
    return now.runsEpoch() == state.runsEpoch() ? now : state;
  }

  /** The networks of a peer that are known to have none of the named stations. */
  private SortedSet<String> withoutStations(PeerTracker peer) {
    return peer.remembered().stations().entrySet().stream()
        .filter(ids -> !selection.stations().isEmpty())
        .filter(ids ->
            selection.stations().stream()
                .noneMatch(one ->
                    one.network().equals(ids.getKey()) || ids.getValue().contains(one.station())))
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private List<PeerOutcome> outcomes(List<PeerOutcome> peers, Map<String, PeerOutcome> copies) {
    var all = new ArrayList<PeerOutcome>();
    for (PeerOutcome peer : peers) {
      String conflict = peer.state() == State.OK ? conflicts.get(peer.cluster()) : null;
      all.add(
          conflict == null
              ? copies.getOrDefault(peer.cluster(), peer)
              : peer.withWarning(Notice.plain(Severity.WARNING, conflict)));
    }
    frozen.forEach((cluster, warnings) -> {
      if (all.stream().noneMatch(peer -> peer.cluster().equals(cluster))) {
        all.add(new PeerOutcome(cluster, State.OK, 0, ""));
      }
      for (Notice warning : warnings) {
        all.replaceAll(peer -> peer.cluster().equals(cluster) ? peer.withWarning(warning) : peer);
      }
    });
    return all;
  }
}
