package org.mesohub.access;

import java.util.Collection;
import java.util.Collections;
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
import org.mesohub.Internal;
import org.mesohub.api.Damage;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi.NodeStatus;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.catalog.DayEntry;
import org.mesohub.hash.Sha256;
import org.mesohub.observation.Day;
import org.mesohub.observation.Indoor;
import org.mesohub.observation.StationSelector;
import org.mesohub.query.Selection;
import org.mesohub.routing.NetworkAccess;
import org.mesohub.routing.Ticket;
import org.mesohub.station.Change;
import org.mesohub.station.Disclosure;
import org.mesohub.station.Dismissal;
import org.mesohub.station.Edit;
import org.mesohub.station.RecordHistory;
import org.mesohub.station.Stamp;

/**
 * A caller's scope with the sharing policies of one moment. Callers with equal views get equal
 * responses, so caches use it in their keys.
 *
 * @param restricted what policies hide from this caller
 * @param access what policies and the grants of other owners leave to this caller
 */
public record NetworkView(
    NetworkScope scope,
    SortedSet<String> restricted,
    @Internal(shared = true) NetworkAccess access) {
  public static final NetworkView ALL =
      new NetworkView(NetworkScope.ALL, Collections.emptySortedSet());

  static final Set<String> NO_NETWORK = Set.of(NetworkAccess.NO_NETWORK);

  @Internal(shared = true)
  public NetworkView {}

  /** For a cluster without partners. */
  public NetworkView(NetworkScope scope, SortedSet<String> restricted) {
    this(scope, restricted, NetworkAccess.allBut(restricted));
  }

  /** The view of a scope now. */
  public static NetworkView of(NetworkScope scope, @Nullable FederationApi federation) {
    NetworkAccess access =
        scope.publicOnly() && federation != null
            ? federation.accessOf(Ticket.ANONYMOUS, false)
            : NetworkAccess.ALL;
    return new NetworkView(scope, access.denied(), access);
  }

  public boolean shows(String network) {
    return scope.permits(network) && access.allows(network);
  }

  /** Whether it shows a network with all its columns. */
  @Internal(shared = true)
  public boolean showsWhole(String network) {
    return shows(network) && !scope.withholdsIndoor(network);
  }

  /** Whether no network or column of this cluster is hidden. */
  boolean showsAll() {
    return scope.networks().isEmpty() && scope.withoutIndoor().isEmpty() && access.allowsAll();
  }

  /** A short text for cache keys; empty for an unlimited caller. */
  public String key() {
    if (scope.isAll()) {
      return "";
    }
    String text =
        scope.publicOnly()
            + "\n"
            + String.join("\t", scope.networks())
            + "\n"
            + String.join("\t", restricted)
            + (access.owners().isEmpty() ? "" : "\n" + access.owners() + access.granted())
            + (scope.withoutIndoor().isEmpty() ? "" : "\nwithout indoor " + scope.withoutIndoor());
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
        .forEach(
            name -> {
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

  /**
   * The visible stations, each with its visible variables and {@link #history}; the same list if
   * nothing is hidden.
   */
  public List<StationInfo> stations(List<StationInfo> all) {
    List<StationInfo> visible =
        showsAll() ? all : all.stream().filter(station -> shows(station.key().network())).toList();
    if (visible.stream().anyMatch(this::mayHidePartOf)) {
      return visible.stream().map(one -> mayHidePartOf(one) ? station(one) : one).toList();
    }
    return visible.size() == all.size() ? all : visible;
  }

  private boolean mayHidePartOf(StationInfo one) {
    return scope.withholdsIndoor(one.key().network())
        || (scope.publicOnly() && !one.history().notes().isEmpty());
  }

  private StationInfo station(StationInfo one) {
    String network = one.key().network();
    return new StationInfo(
        one.key(),
        one.description(),
        one.firstMicros(),
        one.lastMicros(),
        one.rows(),
        one.source(),
        one.variables().stream().filter(variable -> shows(network, variable)).toList(),
        one.places(),
        one.listed(),
        history(network, one.history()));
  }

  /** Whether it shows a variable of a visible network. */
  boolean shows(String network, String variable) {
    return !(scope.withholdsIndoor(network) && Indoor.is(variable));
  }

  /**
   * Anonymous readers learn neither the reasons of notes nor their authors, who are principals, nor
   * the names of alert rules.
   */
  RecordHistory history(String network, RecordHistory history) {
    if (!scope.publicOnly()) {
      return history;
    }
    RecordHistory sensors = Disclosure.DEFAULT.history(history);
    List<Edit> notes =
        history.notes().stream()
            .filter(note -> showsNote(network, (Change.Note) note.change()))
            .map(NetworkView::anonymized)
            .toList();
    return new RecordHistory(sensors.periods(), notes, history.formerIds());
  }

  private boolean showsNote(String network, Change.Note note) {
    return Dismissal.of(note)
        .map(
            one ->
                one.alert().isEmpty()
                    && one.variables().stream().anyMatch(variable -> shows(network, variable)))
        .orElse(true);
  }

  private static Edit anonymized(Edit note) {
    Stamp stamp = note.stamp();
    return new Edit(
        note.station(),
        note.period(),
        note.change(),
        "",
        new Stamp(
            stamp.batch(), stamp.cluster(), stamp.commit(), stamp.timeMicros(), "", stamp.source()),
        note.index());
  }

  /** A day without its hidden networks. If it has any, its rows are unknown and given as 0. */
  public Map.Entry<Day, DayEntry> day(Map.Entry<Day, DayEntry> day) {
    DayEntry all = day.getValue();
    return all.networks().stream().allMatch(this::shows)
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
