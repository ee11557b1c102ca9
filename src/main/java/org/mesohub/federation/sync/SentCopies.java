package org.mesohub.federation.sync;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Choice;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.federation.ExchangedRows;
import org.mesohub.federation.FederationSettings;
import org.mesohub.federation.LocalCommits;
import org.mesohub.federation.peer.SharingPolicies;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.observation.station.Edit;
import org.mesohub.proto.internal.v1.SentCopy;
import org.mesohub.proto.v1.NetworkDisclosure;
import org.mesohub.storage.catalog.Registers;
import org.mesohub.storage.catalog.SharedRows;
import org.mesohub.storage.scan.DisclosedVersions;
import org.mesohub.storage.scan.DisclosedVersions.Move;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.concurrent.Optimistic;

/**
 * Decides what the copies at partners get, and records what they have got. A copy keeps what is
 * withheld later, so the operator has to learn of that. Thread-safe.
 */
public final class SentCopies {
  private static final ByteString YES = ByteString.copyFromUtf8("1");

  private final FederationSettings settings;
  private final LocalCommits commits;
  private final SharingPolicies policies;

  /** The {@link SharingPolicies#version} of the last comparison. */
  private volatile @Nullable UUID compared;

  public SentCopies(FederationSettings settings, LocalCommits commits, SharingPolicies policies) {
    this.settings = settings;
    this.commits = commits;
    this.policies = policies;
  }

  /** What a cluster's copy gets now; see {@link AccessRules#copiedTo}. */
  public Disclosures terms(String peer, Choice allowed, Set<String> keptUnread) {
    return policies.now().copiedTo(peer, allowed.networks(), keptUnread);
  }

  /** Records the terms before anything is sent under them, and returns their filter. Blocks. */
  public DisclosedVersions sending(String peer, Disclosures terms) {
    if (terms.isWhole()) {
      return DisclosedVersions.WHOLE;
    }
    recordEarlierCopies(peer);
    terms
        .byNetwork()
        .forEach((network, disclosure) -> {
          if (!network.equals(NetworkAccess.NO_NETWORK)) {
            change(peer, network, copy -> add(begun(copy), disclosure));
          }
        });
    var known = new HashSet<Move>();
    return new DisclosedVersions(
        terms,
        move -> {
          if (terms.byNetwork().containsKey(move.network()) && known.add(move)) {
            change(peer, move.network(), copy -> add(copy, move));
          }
        });
  }

  private SentCopy.Builder begun(SentCopy.Builder copy) {
    boolean isNew = !copy.getWhole() && copy.getTermsCount() == 0;
    return isNew ? copy.setFirstCommit(commits.now().commit()) : copy;
  }

  private static void add(SentCopy.Builder copy, Move move) {
    if (move.commit() > copy.getFirstCommit()) {
      PrivateParts.addVariables(copy.setMoved(true), List.of(move.variable()));
    }
  }

  /** The networks whose copies at a partner have private values among their superseded ones. */
  public Set<String> presentOnly(String partner) {
    var networks = new HashSet<String>();
    of(partner)
        .forEach((name, copy) -> {
          if (copy.getMoved()) {
            networks.add(current(name));
          }
        });
    return networks;
  }

  private static void add(SentCopy.Builder copy, Disclosure disclosure) {
    NetworkDisclosure terms = message(disclosure);
    if (disclosure.isWhole()) {
      copy.setWhole(true).clearTerms().clearCompared();
    } else if (!copy.getTermsList().contains(terms)) {
      copy.addTerms(terms);
      if (!terms.equals(copy.getCompared())) {
        copy.clearCompared();
      }
    }
  }

  private static NetworkDisclosure message(Disclosure disclosure) {
    return StoredDisclosures.write("", disclosure);
  }

  /** What a cluster has copied without a record, it has got whole. */
  private void recordEarlierCopies(String partner) {
    Registers registers = commits.now().registers();
    if (!commits.leads() || registers.get(prefix(partner)) != null) {
      return;
    }
    var rows = new ExchangedRows(registers, partner);
    AccessRules shares = policies.now();
    Set<String> pushed = rows.hasPush() ? shares.granted(partner, Grant.JOINT) : Set.of();
    Set<String> copyable = shares.granted(partner, Grant.COPY);
    for (String network : shares.granted(partner)) {
      if (rows.namesInPull(network)
          || (copyable.contains(network) && (rows.isPulled(network) || pushed.contains(network)))) {
        change(partner, network, copy -> add(copy, Disclosure.WHOLE));
      }
    }
    commits.set(registers.change(prefix(partner), YES));
  }

  /** Records that a partner has deleted its rows of some networks. Blocks. */
  public void emptied(String partner, Set<String> networks) {
    for (String name : of(partner).keySet()) {
      if (networks.contains(current(name))) {
        change(partner, name, copy -> copy.clearVariables().setFirstCommit(commits.now().commit()));
      }
    }
  }

  /** Records what the copies have got, and would not get now. Blocks. */
  public @Nullable Void compare(NodeApi local) {
    UUID version = policies.version();
    if (version.equals(compared) || !commits.leads()) {
      return null;
    }
    AccessRules shares = policies.now();
    for (String partner : shares.partners().keySet()) {
      var rows = new ExchangedRows(commits.now().registers(), partner);
      if (rows.hasPush() || shares.granted(partner).stream().anyMatch(rows::isPulled)) {
        recordEarlierCopies(partner);
      }
      Disclosures now = shares.disclosedAlong(List.of(partner));
      Set<String> accepted = shares.granted(partner, Grant.PRIVATE);
      of(partner)
          .forEach((name, copy) -> {
            if (!(copy.getWhole() && accepted.contains(current(name)))) {
              compare(local, partner, name, copy, now.of(current(name)));
            }
          });
    }
    compared = version;
    return null;
  }

  private void compare(NodeApi local, String partner, String name, SentCopy sent, Disclosure now) {
    NetworkDisclosure terms = message(now);
    if (!sent.getWhole() && sent.getTermsList().equals(List.of(terms))) {
      return;
    }
    SentCopy.Builder next = sent.toBuilder();
    if (!sent.hasCompared() || !sent.getCompared().equals(terms)) {
      String network = current(name);
      List<String> variables =
          local
              .readableStations(Selection.ALL.withNetworks(Set.of(network)))
              .toCompletionStage()
              .toCompletableFuture()
              .join()
              .stations()
              .stream()
              .flatMap(station -> station.variables().stream())
              .distinct()
              .toList();
      List<Edit> edits =
          commits.editsAfter(0).stream()
              .filter(edit -> edit.station().network().equals(network))
              .toList();
      PrivateParts.add(next.setCompared(terms), now, variables, edits);
    }
    if (sent.getTermsList().contains(terms)) { // they cover all that has not been listed
      next.setWhole(false).clearTerms().addTerms(terms);
    }
    // A concurrent change has a new version of the policies, so it is compared next.
    change(
        partner,
        name,
        copy -> {
          if (copy.build().equals(sent)) {
            copy.clear().mergeFrom(next.build());
          }
        });
  }

  /** A sentence for each shared network whose copy holds private parts without their grant. */
  public List<String> warnings() {
    AccessRules shares = policies.now();
    var lines = new ArrayList<String>();
    new TreeMap<>(shares.partners())
        .forEach((partner, shared) -> {
          Disclosures now = shares.disclosedAlong(List.of(partner));
          var byNetwork = new TreeMap<String, SentCopy.Builder>();
          of(partner)
              .forEach((name, copy) ->
                  byNetwork
                      .computeIfAbsent(current(name), absent -> SentCopy.newBuilder())
                      .mergeFrom(copy));
          byNetwork.forEach((network, copy) -> {
            Set<Grant> grants = shared.get(network);
            if (grants != null && !grants.contains(Grant.PRIVATE)) {
              PrivateParts.warning(copy.build(), now.of(network), partner, network, grants)
                  .ifPresent(lines::add);
            }
          });
        });
    return lines;
  }

  /** A record keeps the name that its network had before a rename. */
  private String current(String name) {
    return settings.aliases().getOrDefault(name, name);
  }

  /** Also the name of the register which says that all copies at a partner have records. */
  private static String prefix(String partner) {
    return SharedRows.SENT_TO + partner + "/";
  }

  private Map<String, SentCopy> of(String partner) {
    var copies = new TreeMap<String, SentCopy>();
    String prefix = prefix(partner);
    commits
        .now()
        .registers()
        .startingWith(prefix)
        .forEach((register, value) -> {
          if (!register.equals(prefix)) {
            copies.put(register.substring(prefix.length()), parse(register, value));
          }
        });
    return copies;
  }

  private static SentCopy parse(String register, Registers.@Nullable Value value) {
    try {
      return SentCopy.parseFrom(value == null ? ByteString.EMPTY : value.bytes());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("the register " + register + " is damaged", e);
    }
  }

  private void change(String partner, String network, Consumer<SentCopy.Builder> change) {
    String register = prefix(partner) + network;
    boolean isRecorded =
        !commits.leads()
            || Optimistic.retry(() -> {
              Registers registers = commits.now().registers();
              SentCopy before = parse(register, registers.get(register));
              SentCopy.Builder next = before.toBuilder();
              change.accept(next);
              return next.build().equals(before)
                  || commits.set(registers.change(register, next.build().toByteString()));
            });
    if (!isRecorded) {
      throw ApiException.unavailable(
          "what %s gets of network %s could not be recorded; try again"
              .formatted(partner, network));
    }
  }
}
