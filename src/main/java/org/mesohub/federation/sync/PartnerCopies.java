package org.mesohub.federation.sync;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.Sharing;
import org.mesohub.api.settings.ArchivedCopy;
import org.mesohub.api.settings.Partner;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.FederationSettings.Pull;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.PeerTracker;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.observation.QualifiedName;
import org.mesohub.proto.internal.v1.CopyRecord;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.Registers;

/** Decides what is replicated from partners, and finds the copies that are no longer updated. */
public record PartnerCopies(FederationSettings settings, LocalCommits commits) {
  /** The pull from a partner that has none in the configuration file. */
  public static final Pull PULL = new Pull(Choice.ALL, Duration.ofSeconds(1));

  /** Prefix of the registers with the local commit at which a pull last started over. */
  private static final String BEGUN = "pull-begun/";

  /**
   * A stored network that its source no longer updates.
   *
   * @param hasRows false if they were deleted, which leaves the copied records of stations
   * @param text the warning; empty without rows
   */
  public record Frozen(String peer, String network, boolean hasRows, String text) {}

  /** Fails as FORBIDDEN if a partner pushes anything but joint networks; none stands for all. */
  public static void requireJoint(
      FederationSettings settings, String from, Collection<String> networks) {
    Partner partner = settings.partners().get().get(from);
    if (partner != null
        && (networks.isEmpty() || !partner.granted(Grant.JOINT).containsAll(networks))) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "%s accepts only the joint networks %s from its partner %s: limit push to those"
              .formatted(settings.cluster(), new TreeSet<>(partner.granted(Grant.JOINT)), from));
    }
  }

  /** What is pulled from a peer now, by local names; null for nothing. */
  @Nullable Choice choice(PeerTracker peer) {
    Pull configured = peer.peer().pull();
    Partner partner = settings.partners().get().get(peer.cluster());
    if (peer.peer().joint() == null || partner == null) {
      return configured == null || peer.peer().joint() != null ? null : configured.choice();
    }
    var granted = new TreeSet<String>();
    peer.announced().stream()
        .filter(one -> one.grants().contains(Grant.COPY))
        .forEach(one -> granted.add(one.network()));
    if (configured == null) {
      granted.retainAll(partner.copies());
      return Choice.ALL.within(granted);
    }

    Choice remote = configured.choice();
    granted.removeIf(network -> !remote.has(network) && !remote.has(QualifiedName.bare(network)));
    return new Choice(new TreeSet<>(), remote.closed(), remote.firstDay(), remote.lastDay())
        .within(granted);
  }

  static long begunCommit(CatalogueState state, String peer) {
    Registers.Value value = state.registers().get(BEGUN + peer);
    return value == null ? 0 : Long.parseLong(value.bytes().toStringUtf8());
  }

  /** Runs {@code restart} if rows of a partner's network were deleted here since its pull began. */
  void refill(String peer, Choice choice, Runnable restart) {
    CatalogueState state = commits.now();
    long begun = begunCommit(state, peer);
    if (DeletionExchange.outgoing(state.tombstones(), peer, choice)
        .filter(deletion -> deletion.commit() > begun && deletion.cluster().isEmpty())
        .flatMap(deletion ->
            (deletion.networks().isEmpty() ? choice.networks() : deletion.networks()).stream())
        .anyMatch(network -> QualifiedName.owner(network).equals(peer))) {
      restart.run();
      ByteString commit = ByteString.copyFromUtf8(Long.toString(state.commit()));
      commits.set(state.registers().change(BEGUN + peer, commit));
    }
  }

  /** The frozen copies. Reads the entries of all days if there may be any. */
  public List<Frozen> frozen(List<PeerTracker> peers) {
    CatalogueState state = commits.now();
    var frozen = new ArrayList<Frozen>();
    Set<String> archived = ArchivedCopy.hidden(state.registers(), Set.of());
    for (var given : state.registers().startingWith(Sharing.GIVEN).entrySet()) {
      String peer = given.getKey().substring(Sharing.GIVEN.length());
      Partner partner = settings.partners().get().get(peer);
      PeerTracker tracker =
          peers.stream().filter(one -> one.cluster().equals(peer)).findFirst().orElse(null);
      for (String network : given.getValue().bytes().toStringUtf8().lines().toList()) {
        boolean ended =
            archived.contains(network)
                || (QualifiedName.owner(network).equals(peer)
                    ? partner == null || !isUpdated(network, partner, tracker)
                    : partner != null && !partner.granted(Grant.JOINT).contains(network));
        if (ended
            && state.days().values().stream().anyMatch(day -> day.present().contains(network))) {
          String text;
          if (archived.contains(network)) {
            text = describeArchived(peer, network);
          } else if (tracker == null && partner != null && partner.copies().contains(network)) {
            text = describeUnlinked(peer, network);
          } else {
            text = describe(state, peer, network);
          }
          frozen.add(new Frozen(peer, network, true, text));
        } else if (ended && QualifiedName.owner(network).equals(peer)) {
          frozen.add(new Frozen(peer, network, false, ""));
        }
      }
    }
    return frozen;
  }

  /** A partner that has announced nothing to this node yet is down, and has withdrawn no grant. */
  private boolean isUpdated(String network, Partner partner, @Nullable PeerTracker tracker) {
    if (tracker == null || SharingPolicies.isUnknown(tracker)) {
      return tracker != null
          && (partner.copies().contains(network) || tracker.peer().pull() != null);
    }
    Choice pulled = choice(tracker);
    return pulled != null && pulled.has(network);
  }

  private static String describeUnlinked(String peer, String network) {
    return "the copy of network %s is not updated until %s is connected again: see 'mesohub peer status'"
        .formatted(network, peer);
  }

  private static String describeArchived(String peer, String network) {
    return "%1$s is a copy from before %2$s was restored or replaced, and may have rows that %2$s has lost; it is read only by name, and 'mesohub delete --network %1$s' deletes it"
        .formatted(network, peer);
  }

  private static String describe(CatalogueState state, String peer, String network) {
    CopyRecord copy = CopyLedger.of(state, peer);
    long micros =
        copy.getEndedUsOrDefault(
            network, copy.getCopiedList().contains(network) ? copy.getCompleteUs() : 0);
    return "the copy of network %s from %s is no longer updated (%s); 'mesohub delete --network %s' deletes it%s"
        .formatted(
            network,
            peer,
            micros == 0
                ? "it may be incomplete"
                : "complete at " + Instant.ofEpochSecond(micros / 1_000_000),
            network,
            QualifiedName.owner(network).equals(peer)
                ? ""
                : ", together with any own rows of that network");
  }
}
