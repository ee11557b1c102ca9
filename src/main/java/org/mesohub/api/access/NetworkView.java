package org.mesohub.api.access;

import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnnouncedNetwork;
import org.mesohub.api.Damage;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi.NodeStatus;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.NetworkAccess;
import org.mesohub.api.routing.Ticket;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.storage.catalog.DayEntry;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.hash.Sha256;

/**
 * A caller's scope with the sharing policies of one moment. Callers with equal views get equal
 * responses, so caches use it in their keys.
 *
 * @param restricted what policies hide from this caller
 * @param access what policies and the grants of other owners leave to this caller
 * @param open the networks that a limited token reads because they are public; null for none
 * @param disclosures what the caller gets of the networks that it sees
 */
public record NetworkView(
    NetworkScope scope,
    SortedSet<String> restricted,
    NetworkAccess access,
    @Nullable NetworkAccess open,
    Disclosures disclosures) {
  public static final NetworkView ALL =
      new NetworkView(NetworkScope.ALL, Collections.emptySortedSet());

  static final Set<String> NO_NETWORK = Set.of(NetworkAccess.NO_NETWORK);

  public NetworkView {}

  /** For a cluster without partners. */
  public NetworkView(NetworkScope scope, SortedSet<String> restricted) {
    this(
        scope,
        restricted,
        NetworkAccess.allBut(restricted),
        null,
        scope.path().isEmpty() ? Disclosures.WHOLE : Disclosures.DEFAULT);
  }

  /** The view of a scope now. */
  public static NetworkView of(NetworkScope scope, @Nullable FederationApi federation) {
    NetworkScope visitor = scope.visitor().get();
    if (federation == null || (scope.path().isEmpty() && visitor == null)) {
      return new NetworkView(scope, Collections.emptySortedSet());
    }
    AccessRules rules = federation.shares();
    NetworkAccess access = scope.publicOnly() ? rules.to(Ticket.ANONYMOUS) : NetworkAccess.ALL;
    NetworkAccess open = visitor == null ? null : open(visitor, rules, federation);
    Disclosures disclosures =
        rules.disclosedAlong(scope.path().isEmpty() ? NetworkScope.PUBLIC.path() : scope.path());
    if (scope.path().isEmpty()) {
      for (String network : scope.networks()) {
        disclosures = disclosures.with(network, Disclosure.WHOLE);
      }
    }
    return new NetworkView(scope, access.denied(), access, open, disclosures);
  }

  /**
   * A token's queries do not tell peers to withhold what they restrict, so that is left out here.
   */
  private static NetworkAccess open(
      NetworkScope visitor, AccessRules rules, FederationApi federation) {
    NetworkAccess access = rules.to(Ticket.ANONYMOUS);
    var denied = new TreeSet<>(access.denied());
    var unrestricted = new HashSet<String>();
    for (AnnouncedNetwork one : federation.announced()) {
      (one.grants().contains(Grant.ANONYMOUS) ? unrestricted : denied).add(one.network());
    }
    federation.holdings().stream()
        .flatMap(held -> Stream.ofNullable(held.networks()))
        .flatMap(Set::stream)
        .filter(network -> !unrestricted.contains(network))
        .forEach(denied::add);
    return new NetworkAccess(
        visitor.networks().isEmpty() ? null : new TreeSet<>(visitor.networks()),
        denied,
        access.owners(),
        access.granted());
  }

  public boolean shows(String network) {
    return (scope.permits(network) && access.allows(network))
        || (open != null && open.allows(network));
  }

  /** Whether it shows a network with all its columns and records. */
  public boolean showsWhole(String network) {
    return shows(network) && disclosures.of(network).isWhole();
  }

  /** Whether no network of this cluster is hidden. */
  boolean showsAll() {
    return scope.networks().isEmpty() && access.allowsAll();
  }

  /** The networks that it may show, as a new set; empty if they have no list. */
  Set<String> candidates() {
    var networks = new TreeSet<>(scope.networks());
    if (open != null) {
      SortedSet<String> only = open.only();
      if (only == null) {
        return new TreeSet<>();
      }
      networks.addAll(only);
    }
    return networks;
  }

  /** The view without the networks that it shows only because they are public. */
  NetworkView own() {
    return new NetworkView(scope, restricted, access, null, disclosures);
  }

  /** A short text for cache keys; empty for an unlimited caller. */
  public String key() {
    if (scope.isAll()) {
      return "";
    }
    String text =
        String.join(
            "\n",
            String.valueOf(scope.publicOnly()),
            String.join("\t", scope.networks()),
            access.toString(),
            String.valueOf(open),
            disclosures.toString() + scope.groups());
    return HexFormat.of().formatHex(Sha256.of(text), 0, 16);
  }

  /**
   * Replaces the aliases in a selection. Fails as FORBIDDEN if it names a hidden network, since an
   * empty result would look right. The failure has the caller's name for it, not the one behind an
   * alias.
   */
  Selection resolve(Selection asked, UnaryOperator<Selection> canonical) {
    Stream.concat(
            asked.networks().stream(),
            asked.stations().stream().map(StationSelector::network).filter(name -> !name.isEmpty()))
        .distinct()
        .forEach(name -> {
          var alone = Selection.ALL.withNetworks(Set.of(name));
          if (!canonical.apply(alone).networks().stream().allMatch(this::shows)) {
            throw scope.forbidden("network '" + name + "'");
          }
        });
    return canonical.apply(asked);
  }

  /** The selection with the visible ones of some networks in place of its own. */
  public Selection select(Selection selection, Collection<String> candidates) {
    Set<String> networks = visible(candidates);
    return selection.withNetworks(networks.isEmpty() ? NO_NETWORK : networks);
  }

  SortedSet<String> visible(Collection<String> networks) {
    return networks.stream().filter(this::shows).collect(Collectors.toCollection(TreeSet::new));
  }

  /** The stations of the visible networks; the same list if none is hidden. */
  public List<StationInfo> stations(List<StationInfo> all) {
    List<StationInfo> visible =
        showsAll() ? all : all.stream().filter(station -> shows(station.key().network())).toList();
    return visible.size() == all.size() ? all : visible;
  }

  /** A day without its hidden networks. If it may have hidden rows, its rows are given as 0. */
  public Map.Entry<Day, DayEntry> day(Map.Entry<Day, DayEntry> day) {
    DayEntry all = day.getValue();
    return !scope.isOfGroup() && all.networks().stream().allMatch(this::shows)
        ? day
        : Map.entry(
            day.getKey(), new DayEntry(all.version(), all.runs(), 0, visible(all.present())));
  }

  /** The status without hidden networks and file names. Totals stay those of the whole store. */
  NodeStatus status(NodeStatus all) {
    Damage damage = all.damage();
    return new NodeStatus(
        all.clusterId(),
        all.nodeId(),
        all.nodeNumber(),
        all.role(),
        all.term(),
        all.leaderId(),
        all.leaderNumber(),
        all.commitIndex(),
        all.appliedIndex(),
        all.commit(),
        all.historyFloor(),
        all.days(),
        all.rows(),
        all.chunks(),
        all.chunkBytes(),
        all.diskBytes(),
        all.version(),
        all.uptimeSeconds(),
        List.of(),
        visible(all.networks()),
        new Damage(
            damage.checked(),
            damage.losses().stream().map(this::loss).toList(),
            damage.unreachable()),
        List.of());
  }

  private Damage.Loss loss(Damage.Loss loss) {
    var days = new TreeMap<>(loss.days());
    days.values().removeIf(networks -> !networks.isEmpty() && visible(networks).isEmpty());
    days.replaceAll((day, networks) -> visible(networks));
    return new Damage.Loss(loss.id(), loss.kind(), loss.corrupt(), days, "");
  }
}
