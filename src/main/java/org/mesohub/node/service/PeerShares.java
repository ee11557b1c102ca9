package org.mesohub.node.service;

import static org.mesohub.api.ApiException.invalid;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NodeApi;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.Settings;
import org.mesohub.federation.ExchangedRows;
import org.mesohub.grpc.Principals;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.proto.v1.PeerNetworks;
import org.mesohub.proto.v1.ShareRequest;
import org.mesohub.storage.scan.Selection;

/** Changes what partners may read. Thread-safe; its methods block. */
public record PeerShares(
    Settings settings,
    PeerRegistry registry,
    NodeApi local,
    FederationApi federation,
    Principals principals) {
  /** Time for a change to reach a connected partner, so that a script can read there next. */
  private static final long ANNOUNCE_MS = 400;

  public void addTo(SettingsCalls calls) {
    calls.addChange("SeparatePeer", ShareRequest.parser(), this::separate);
    calls.addChange("Share", ShareRequest.parser(), this::share);
    calls.addChange("Unshare", PeerNetworks.parser(), this::unshare);
  }

  /** The shares by the stored names of their networks; fails as INVALID if one is impossible. */
  public List<NetworkShare> validated(String peer, List<NetworkShare> requested) {
    AccessRules now = federation.shares();
    Set<String> forbidden = federation.policies().forbiddenTo(peer);
    var known = new HashSet<>(stored());
    known.addAll(now.received().keySet());
    // A partner's network of the same name is no candidate for sharing with that partner.
    known.removeIf(network -> QualifiedName.owner(network).equals(peer));
    var shares = new TreeMap<String, NetworkShare>();
    for (NetworkShare share : requested) {
      String network = resolve(share.getNetwork(), share.getJoint() ? Set.of() : known);
      if (share.getPrivateParts() && !share.getCopy()) {
        throw ApiException.of(
            ApiException.Reason.INVALID,
            "the grant private applies to a copy of %s: use --allow copy,private"
                .formatted(network),
            ChangeCode.PRIVATE_PARTS_NEED_COPY.of(network));
      }
      if (forbidden.contains(network)) {
        throw ApiException.of(
            ApiException.Reason.INVALID,
            "a policy withholds %s from %s, and takes precedence: change federation.policies, here or where its rows came from"
                .formatted(network, peer),
            ChangeCode.SHARE_FORBIDDEN_BY_POLICY.of(network, peer));
      }
      if (!QualifiedName.owner(network).isEmpty()
          && (now.isForeign(network) || !known.contains(network))) {
        requirePassable(peer, network, share, now.received().getOrDefault(network, Set.of()));
      } else if (!share.getJoint()
          && StationKey.isTooLong(QualifiedName.of(network, federation.cluster()))) {
        throw invalid(
            ChangeCode.SHARED_NAME_TOO_LONG.of(
                QualifiedName.of(network, federation.cluster()), StationKey.ID_BYTES_MAX));
      }
      shares.merge(network, share.toBuilder().setNetwork(network).build(), PeerShares::regranted);
    }
    return List.copyOf(shares.values());
  }

  private static void requirePassable(
      String peer, String network, NetworkShare share, Set<Grant> received) {
    String owner = QualifiedName.owner(network);
    if (owner.equals(peer)) {
      throw invalid(network + " belongs to " + peer + " itself: name another network");
    }
    if (share.getJoint() || share.getCopy()) {
      throw invalid(
          "only its owner can let %s copy %s or hold it jointly: share it without that"
              .formatted(peer, network));
    }
    if (share.getIndoor()) {
      throw invalid(
          "only its owner can give %s the indoor sensors of %s: share it without that"
              .formatted(peer, network));
    }
    if (!received.contains(Grant.FORWARD) || !received.containsAll(Partner.grants(share))) {
      throw invalid(
          ChangeCode.FORWARDING_NOT_GRANTED.of(
              network, owner, share.getAnonymous() ? ",anonymous" : ""));
    }
  }

  /** A bare name means the own network, else the only qualified one among those known. */
  private String resolve(String name, Set<String> known) {
    if (name.isBlank() || name.equals("*") || name.chars().anyMatch(Character::isISOControl)) {
      throw invalid("'" + name + "' is not the name of a network: name each one");
    }
    var selection = new Selection(TimeRange.ALL, List.of(), Set.of(name), null, List.of());
    String network = local.canonical(selection).networks().iterator().next();
    List<String> qualified =
        known.stream().filter(one -> QualifiedName.bare(one).equals(network)).sorted().toList();
    if (known.contains(network) || qualified.isEmpty()) {
      return network;
    }
    if (qualified.size() > 1) {
      throw invalid("network " + name + " is ambiguous: name one of " + qualified);
    }
    return qualified.get(0);
  }

  private Set<String> stored() {
    return local.networks().toCompletionStage().toCompletableFuture().join();
  }

  /** What a partner with these shares can read, for the operator. */
  public List<Notice> describe(String peer, List<NetworkShare> shares) {
    Set<String> stored = stored();
    AccessRules now = federation.shares();
    var lines = new ArrayList<>(Notice.notes(peer + " can read " + Partner.describe(shares)));
    for (NetworkShare share : shares) {
      String network = share.getNetwork();
      if (now.isForeign(network)) {
        lines.add(
            Notice.note("%s is passed on only as far as its owner allows".formatted(network)));
      } else if (now.policy().closed().containsKey(network)) {
        lines.add(ChangeCode.POLICY_RESTRICTS_SHARE.of(network));
      } else if (!stored.contains(network) && !network.equals(Digest.OBJECTS)) {
        lines.add(
            Notice.note("network %s has no rows here yet: check its name".formatted(network)));
      }
      if (stored.contains(network) && !now.isForeign(network)) {
        Disclosure chosen = now.chosen().of(network);
        NetworkContents contents = NetworkContents.of(local, network);
        Disclosure given = chosen.withIndoor(chosen.indoor() || share.getIndoor());
        List<String> withheld = contents.withheld(given);
        if (!withheld.isEmpty()) {
          lines.add(
              ChangeCode.ITEMS_WITHHELD
                  .of(network, contents.withheldTitles(given))
                  .forCommands(
                      "withheld of %s:\n  %s\n%s"
                          .formatted(network, String.join("\n  ", withheld), contents.remedy())));
        }
      }
    }
    PartnerSetting partner = settings.all(Partner.KIND).get(peer);
    if (partner != null && partner.getPausedSharesCount() > 0) {
      String paused = Partner.describe(partner.getPausedSharesList());
      lines.add(
          ChangeCode.SHARES_PAUSED
              .of(paused)
              .forCommands("paused until 'mesohub access resume': " + paused));
    }
    return lines;
  }

  private List<Notice> separate(ShareRequest request) {
    String name = request.getCluster();
    if (settings.all(Partner.KIND).containsKey(name)) {
      throw invalid(name + " is already a partner or invited: use mesohub peer share and unshare");
    }
    NodeConfig.Peer peer = registry.find(name).orElse(null);
    if (peer == null && request.getInAdvance()) {
      registry.requireFree(name);
    } else if (peer == null ? !isReader(name) : peer.dial() == NodeConfig.Peer.Dial.CONTRACT) {
      throw noPartner(name);
    }
    if (name.contains("@") || name.contains("/")) {
      throw invalid(
          name
              + " cannot qualify network names, because it has '@' or '/': restrict it with federation.policies");
    }
    List<NetworkShare> requested = validated(name, request.getSharesList());
    SortedSet<String> replicated = replicated(name, peer == null ? null : peer.push());
    List<Notice> described =
        change(
            name,
            PartnerSetting.newBuilder().setCluster(name).build(),
            (shares, paused) -> {
              requested.forEach(share -> shares.put(share.getNetwork(), share));
              for (String network : replicated) {
                NetworkShare share = shares.getOrDefault(network, Partner.share(network, Set.of()));
                shares.put(network, share.toBuilder().setJoint(true).setCopy(true).build());
              }
            });
    var lines =
        new ArrayList<>(
            Notice.notes(
                "%1$s is a partner: its networks are named NETWORK@%1$s here, unless they are joint"
                    .formatted(name)));
    lines.addAll(described);
    return replicated.isEmpty()
        ? lines
        : followedBy(
            lines,
            "these stay joint because of push, pull or overflow: " + String.join(", ", replicated));
  }

  private static List<Notice> followedBy(List<Notice> lines, String more) {
    return Stream.concat(lines.stream(), Notice.notes(more).stream()).toList();
  }

  /** The networks whose rows would be missed, or appear twice, if they were kept apart. */
  private SortedSet<String> replicated(String peer, NodeConfig.@Nullable Chosen push) {
    ExchangedRows rows = registry.exchangedWith(peer);
    List<String> pushed =
        push == null
            ? null
            : push.networks().stream().map(name -> resolve(name, Set.of())).toList();
    SortedSet<String> networks = federation.shares().to(peer).among(stored());
    networks.removeIf(name ->
        !rows.isPulled(name) && (pushed == null || !(pushed.isEmpty() || pushed.contains(name))));
    networks.addAll(rows.received());
    networks.addAll(rows.overflowed());
    networks.removeIf(federation.shares()::isForeign);
    return networks;
  }

  private List<Notice> share(ShareRequest request) {
    List<NetworkShare> added = validated(request.getCluster(), request.getSharesList());
    Set<String> copyable = federation.shares().granted(request.getCluster(), Grant.COPY);
    var ended = new TreeMap<String, Notice>();
    List<Notice> described =
        change(
            request.getCluster(),
            null,
            (shares, paused) -> {
              for (NetworkShare one : added) {
                endedGrants(shares.get(one.getNetwork()), one)
                    .ifPresent(notice -> ended.put(one.getNetwork(), notice));
                shares.merge(one.getNetwork(), one, PeerShares::regranted);
                paused.remove(one.getNetwork());
              }
            });
    described = Stream.concat(described.stream(), ended.values().stream()).toList();
    return added.stream().anyMatch(one -> !one.getCopy() && copyable.contains(one.getNetwork()))
        ? followedBy(
            described,
            "copying ends; " + registry.exchangedWith(request.getCluster()).remainingThere())
        : described;
  }

  /** A line that names the grants which a new share of a network lacks; empty if it has all. */
  private static Optional<Notice> endedGrants(@Nullable NetworkShare before, NetworkShare after) {
    if (before == null) {
      return Optional.empty();
    }
    var ended = new TreeSet<>(Partner.grants(before));
    ended.removeAll(Partner.grants(regranted(before, after)));
    String names =
        ended.stream().map(Grant::name).collect(Collectors.joining(",")).toLowerCase(Locale.ROOT);
    return ended.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ChangeCode.GRANTS_ENDED
                .of(after.getNetwork())
                .forCommands(
                    "ended for %s: %s; --allow replaces all grants, so name every one that is to stay"
                        .formatted(after.getNetwork(), names)));
  }

  /** A network stays joint when its other grants are replaced. */
  private static NetworkShare regranted(NetworkShare before, NetworkShare after) {
    return after.toBuilder().setJoint(before.getJoint() || after.getJoint()).build();
  }

  private List<Notice> unshare(PeerNetworks request) {
    String peer = request.getCluster();
    ExchangedRows rows = registry.exchangedWith(peer);
    var notes = new TreeSet<String>();
    List<Notice> described =
        change(
            peer,
            null,
            (shares, paused) -> {
              var before = new TreeMap<>(paused);
              before.putAll(shares);
              for (String name : request.getNetworksList()) {
                String network = before.containsKey(name) ? name : resolve(name, before.keySet());
                NetworkShare share = before.get(network);
                if (share == null) {
                  throw invalid(
                      "%s is not shared with %s, so nothing was changed; shared: %s"
                          .formatted(name, peer, before.keySet()));
                }
                if (rows.overflowed().contains(network)) {
                  throw invalid(
                      "%s stores overflow rows of %s, which queries would miss: move them here first, or remove the peer"
                          .formatted(peer, network));
                }
                if (share.getJoint()) {
                  notes.add(
                      "\n%1$s is no longer joint: the rows at %2$s are %1$s@%2$s, and any that were replicated here remain in %1$s"
                          .formatted(network, peer));
                }
                shares.remove(network);
                paused.remove(network);
              }
            });
    return followedBy(described, String.join("", notes) + "\n" + rows.remainingThere());
  }

  /**
   * @param initial the setting of a peer that has none; null to refuse such a peer
   * @param edit changes the shares in force and the paused ones, each by network
   */
  private List<Notice> change(
      String peer,
      @Nullable PartnerSetting initial,
      BiConsumer<Map<String, NetworkShare>, Map<String, NetworkShare>> edit) {
    var shares = new TreeMap<String, NetworkShare>();
    settings.update(
        Partner.KIND,
        peer,
        stored -> {
          PartnerSetting before = stored == null ? initial : stored;
          if (before == null) {
            throw noPartner(peer);
          }
          shares.clear();
          before.getSharesList().forEach(share -> shares.put(share.getNetwork(), share));
          var paused = new TreeMap<String, NetworkShare>();
          before.getPausedSharesList().forEach(share -> paused.put(share.getNetwork(), share));
          edit.accept(shares, paused);
          return before.toBuilder()
              .clearShares()
              .addAllShares(shares.values())
              .clearPausedShares()
              .addAllPausedShares(paused.values())
              .build();
        });
    try {
      Thread.sleep(ANNOUNCE_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return describe(peer, List.copyOf(shares.values()));
  }

  private boolean isReader(String name) {
    return principals.readers(federation.subscribers()).contains(name);
  }

  private ApiException noPartner(String name) {
    NodeConfig.Peer peer = registry.find(name).orElse(null);
    if (peer == null && !isReader(name)) {
      return ApiException.of(
          ApiException.Reason.INVALID,
          "there is no peer %1$s: see mesohub peer status, or run mesohub peer invite %1$s or mesohub peer separate %1$s --in-advance"
              .formatted(name),
          ChangeCode.UNKNOWN_PARTNER.of(name));
    }
    String text =
        peer != null && peer.dial() == NodeConfig.Peer.Dial.CONTRACT
            ? "%1$s supports only the 2018 contract, and cannot be a partner: restrict it with federation.policies"
            : "%1$s is not a partner, and reads all that no policy withholds: run mesohub peer separate %1$s --share NETWORK,...";
    return invalid(text.formatted(name));
  }
}
