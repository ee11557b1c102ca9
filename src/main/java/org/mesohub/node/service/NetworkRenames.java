package org.mesohub.node.service;

import com.google.protobuf.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.mesohub.api.ApiException;
import org.mesohub.api.FederationApi;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.PeerView;
import org.mesohub.api.settings.Names;
import org.mesohub.api.settings.Partner;
import org.mesohub.api.settings.PeerTable;
import org.mesohub.api.settings.Settings;
import org.mesohub.api.settings.StoredAccess;
import org.mesohub.api.settings.StoredDisclosures;
import org.mesohub.federation.ExchangedRows;
import org.mesohub.node.upkeep.Upkeep;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.PartnerSetting;
import org.mesohub.proto.internal.v1.SetRegister;
import org.mesohub.proto.v1.NetworkShare;
import org.mesohub.proto.v1.RenameNetworkRequest;
import org.mesohub.proto.v1.SettingChange;
import org.mesohub.query.local.DescribedStations;
import org.mesohub.query.local.NetworkSpellings;
import org.mesohub.query.local.StationRegister;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.catalog.NetworkRename;
import org.mesohub.storage.catalog.Registers;

/** Renames networks, unless that would merge, duplicate or disclose rows. Thread-safe. */
public record NetworkRenames(
    NodeConfig config,
    Supplier<Names> names,
    Settings settings,
    StationRegister stations,
    Upkeep upkeep,
    FederationApi federation) {
  /** The hashes of more would not fit in a log entry. */
  private static final int RUNS_MAX = 25_000;

  public CompletableFuture<Message> rename(String principal, RenameNetworkRequest request) {
    var rename = new NetworkRename(request.getNetwork(), request.getNewName());
    var record =
        CommitRecord.newBuilder()
            .setPrincipal(principal)
            .setSource(rename.from() + " to " + rename.to())
            .addNetworks(rename.to());
    return upkeep
        .rename(
            rename,
            record.build(),
            state -> {
              checkNames(rename);
              checkStored(rename, state);
              checkCopies(rename, state.registers());
              checkPeers(rename, state.registers());
              return shares(rename, state.registers());
            })
        // Peers plan by digests with the former name until those are replaced or stale.
        .thenApplyAsync(
            commit -> SettingChange.newBuilder().setText(describe(rename, commit)).build(),
            CompletableFuture.delayedExecutor(
                federation.about().identity().isEmpty() && federation.peers().isEmpty()
                    ? 0
                    : PeerView.CONFIRMED_NANOS,
                TimeUnit.NANOSECONDS));
  }

  private static void refuseIf(boolean condition, NetworkRename rename, String why) {
    if (condition) {
      throw ApiException.invalid(
          "cannot rename network '%s' to '%s': %s".formatted(rename.from(), rename.to(), why));
    }
  }

  private void checkNames(NetworkRename rename) {
    Names now = names.get();
    String to = rename.to();
    refuseIf(
        !QualifiedName.owner(rename.from()).isEmpty(),
        rename,
        "a name with @ is that of a partner's network; ask its owner");
    refuseIf(
        !QualifiedName.isPart(to) || StationKey.isTooLong(to) || to.equals(Digest.OBJECTS),
        rename,
        "use " + QualifiedName.PART_SYNTAX + ", and not 'objects'");
    refuseIf(
        now.aliases().containsKey(rename.from()),
        rename,
        "it is already an alias of '%s'; use that name".formatted(now.network(rename.from())));
    refuseIf(
        config.networks().aliases().containsKey(to)
            || !List.of(to, rename.from()).contains(now.network(to)),
        rename,
        "the new name is an alias of '%s'; choose another".formatted(now.network(to)));
    refuseIf(
        Stream.of(StoredAccess.PUBLISHED, StoredAccess.OUTDOOR)
            .flatMap(kind -> settings.all(kind).keySet().stream())
            .map(now::network)
            .anyMatch(to::equals),
        rename,
        "the new name is that of a public network; choose another");
    refuseIf(
        settings.all(StoredDisclosures.KIND).keySet().stream()
            .map(now::network)
            .anyMatch(to::equals),
        rename,
        "the new name has the choices of another network (mesohub access show); choose another");
    config
        .owner()
        .forEach((network, owner) ->
            refuseIf(
                List.of(rename.from(), to).contains(now.network(network))
                    && !federation.about().owned().contains(now.network(network)),
                rename,
                "'%s' has the owner %s; remove that from the configuration first"
                    .formatted(network, owner)));
  }

  /** The networks with rows, history, records or rules. */
  static Set<String> storedNetworks(CatalogueState state, StationRegister stations) {
    var all = new HashSet<String>();
    state.days().values().forEach(day -> all.addAll(day.networks()));
    DescribedStations described = stations.described(state);
    described.undated().keySet().forEach(key -> all.add(key.network()));
    described.ledger().all().forEach(edit -> all.add(edit.station().network()));
    return all;
  }

  private void checkStored(NetworkRename rename, CatalogueState state) {
    var withRows = new HashSet<String>();
    state.days().values().forEach(day -> withRows.addAll(day.networks()));
    Set<String> all = storedNetworks(state, stations);
    refuseIf(
        !all.contains(rename.from()),
        rename,
        "this cluster stores no such network; see 'mesohub stations'");
    refuseIf(
        all.contains(rename.to()),
        rename,
        "a network of that name exists, or has history; choose another name");
    refuseIf(
        rename.runs(state).size() > RUNS_MAX,
        rename,
        "its days have too many runs; run 'mesohub compact' first");
    if (withRows.contains(rename.from()) && !rename.from().equalsIgnoreCase(rename.to())) {
      for (String other : new NetworkSpellings(all).of(rename.from())) {
        refuseIf(
            !withRows.contains(other),
            rename,
            "its stations are described under '%s'; first rename that to the new name in another letter case"
                .formatted(other));
      }
    }
  }

  private void checkCopies(NetworkRename rename, Registers registers) {
    String network = rename.from();
    var holders = new ArrayList<String>();
    PeerTable peers =
        PeerTable.of(
            config.federation().peers().stream().map(NodeConfig.Peer::cluster).toList(), registers);
    for (ExchangedRows rows : ExchangedRows.all(registers)) {
      Partner partner = peers.get(rows.peer()).partner();
      boolean pushed = rows.hasPush() && mayPush(rows.peer(), network);
      boolean copied = rows.isPulled(network) || pushed;
      refuseIf(
          pushed && partner != null && partner.granted(Grant.COPY).contains(network),
          rename,
          rows.peer()
              + " keeps a pushed copy, which would not follow the rename; have it delete the copy, and share the network without --allow copy");
      // A former partner that has returned as an ordinary peer copies under the bare name.
      boolean apart = partner != null || peers.get(rows.peer()).isFormerPartner();
      if ((copied && !apart)
          || rows.received().contains(network)
          || rows.overflowed().contains(network)) {
        holders.add(rows.peer());
      }
    }
    refuseIf(
        !holders.isEmpty(),
        rename,
        "push, pull or overflow has left its rows at %s too, where they would keep their name; export your rows, put them under the new name, and delete them and their copies under the old one"
            .formatted(String.join(", ", holders)));
  }

  /** Networks of one name are joint with a peer that is not a partner, and with those behind it. */
  private void checkPeers(NetworkRename rename, Registers registers) {
    Set<String> partners = Partner.KIND.in(registers).keySet();
    for (KnownHoldings held : federation.holdings()) {
      if (partners.contains(held.peer())) {
        continue;
      }
      String separate = ", or run 'mesohub peer separate %s' first".formatted(held.peer());
      refuseIf(
          held.networks() == null && announcesNetworks(held.cluster()),
          rename,
          "the networks of "
              + held.cluster()
              + " are not known yet; try again when it is connected"
              + separate);
      refuseIf(
          mayHold(held, rename.to()),
          rename,
          "it would merge with the network of that name at "
              + held.cluster()
              + "; choose another name"
              + separate);
      refuseIf(
          config.federation().transit() && mayHold(held, rename.from()),
          rename,
          "clusters that read it through this hub would lose the rows of "
              + held.cluster()
              + "; rename the network there"
              + separate);
    }
  }

  private boolean announcesNetworks(String cluster) {
    return federation.peers().stream()
        .anyMatch(peer -> peer.cluster().equals(cluster) && !peer.dial().equals("contract"));
  }

  /** The networks of a push that is no longer configured are unknown. */
  private boolean mayPush(String cluster, String network) {
    return config.federation().peers().stream()
        .filter(peer -> peer.cluster().equals(cluster))
        .flatMap(peer -> Stream.ofNullable(peer.push()))
        .allMatch(push ->
            push.networks().isEmpty()
                || push.networks().stream().map(names.get()::network).anyMatch(network::equals));
  }

  /** A former name of this cluster is qualified at a peer. A 2018 cluster may hold any number. */
  private static boolean mayHold(KnownHoldings held, String network) {
    Set<String> networks = held.networks();
    return networks == null
        ? network.matches("[0-9]+")
        : networks.contains(network) || networks.contains(QualifiedName.of(network, held.peer()));
  }

  private List<SetRegister> shares(NetworkRename rename, Registers registers) {
    var changes = new ArrayList<SetRegister>();
    for (PartnerSetting stored : Partner.KIND.in(registers).values()) {
      for (NetworkShare share : Partner.allShares(stored)) {
        String step =
            "; run 'mesohub peer unshare %s %s' first"
                .formatted(stored.getCluster(), share.getNetwork());
        refuseIf(share.getNetwork().equals(rename.to()), rename, "the new name is shared" + step);
        if (share.getNetwork().equals(rename.from())) {
          refuseIf(share.getJoint(), rename, "it is held jointly" + step);
          refuseIf(
              StationKey.isTooLong(QualifiedName.of(rename.to(), names.get().cluster())),
              rename,
              "its name at partners would be too long; choose a shorter one");
        }
      }
      PartnerSetting next = Partner.renamed(stored, rename);
      if (!next.equals(stored)) {
        changes.add(
            registers.change(Partner.KIND.register(stored.getCluster()), next.toByteString()));
      }
    }
    return changes;
  }

  private String describe(NetworkRename rename, long commit) {
    var lines = new ArrayList<String>();
    lines.add(
        "network %1$s is now %2$s (commit %3$d); %1$s stays an alias for feeds, queries, tokens and the configuration"
            .formatted(rename.from(), rename.to(), commit));
    Map<String, Partner> partners = Partner.all(settings.all(Partner.KIND));
    for (FederationApi.PeerState peer : federation.peers()) {
      Partner partner = partners.get(peer.cluster());
      if (partner == null) {
        lines.add(
            "%1$s must ask for it as %3$s; a %2$s of its own is %2$s@%1$s here, and a %3$s would be joint"
                .formatted(peer.cluster(), rename.from(), rename.to()));
      } else if (partner.shares().containsKey(rename.to())) {
        lines.add(
            "%1$s now reads it as %3$s@%4$s; %2$s@%4$s stays an alias there"
                .formatted(peer.cluster(), rename.from(), rename.to(), names.get().cluster()));
      }
    }
    return String.join("\n", lines);
  }
}
