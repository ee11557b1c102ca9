package org.mesohub.query.alerts;

import static java.util.concurrent.TimeUnit.MINUTES;

import io.vertx.core.Context;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.Alerts.Evaluation;
import org.mesohub.api.ApiException;
import org.mesohub.api.KnownHoldings;
import org.mesohub.api.NodeApi;
import org.mesohub.api.config.AlertSettings;
import org.mesohub.api.config.AlertSettings.Rule;
import org.mesohub.api.settings.StoredDeliveries;
import org.mesohub.api.settings.StoredSite;
import org.mesohub.observation.DisplayUnits;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.station.Renames;
import org.mesohub.proto.v1.SiteSetting;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.context.Selected;
import org.mesohub.storage.scan.Selection;
import org.mesohub.weather.overview.FederationHealth;
import org.mesohub.weather.overview.Health;

/** Gathers the facts for each rule's machine, and steps it. Blocks; not thread-safe. */
final class Evaluator {

  /** Unchanged rows are read again after this time, as some may no longer be in the future. */
  private static final long REREAD_MICROS = MINUTES.toMicros(1);

  private static final String UNTRACKED =
      "the network has too many stations for the heap; raise -Xmx, or delete stations";

  /**
   * What all rules of one round observe.
   *
   * @param version changes with the rows, flags and adjustments
   * @param untracked the networks that {@code stations} lacks
   */
  record Round(
      NodeApi.Version version, List<Health> stations, Set<String> untracked, Renames renames) {}

  private record Read(List<?> key, long timeMicros, ValueReader values) {
    /** Reads at peers are repeated only for a reason, so that an idle link stays quiet. */
    boolean isOutdated(List<Health> covered, boolean own, long now) {
      return now / REREAD_MICROS != timeMicros / REREAD_MICROS
          && (own
              || !values.failures.isEmpty()
              || covered.stream().anyMatch(one -> one.lastRowMicros() > timeMicros));
    }
  }

  private record Members(List<?> key, Selection selection) {}

  private final NodeCalls calls;

  /** For names, versions and lists of this cluster, which have no notices. */
  private final ReadContext local;

  private final AlertService.Parts parts;
  private final String cluster;

  /** The destinations and clusters for which an earlier rule of this round reports an outage. */
  private final Set<List<?>> announced = new HashSet<>();

  private final Map<String, RuleMachine> machines = new HashMap<>();
  private final Map<String, Read> reads = new HashMap<>();
  private final Map<String, Members> members = new HashMap<>();
  private final Map<String, Evaluation> evaluations = new HashMap<>();
  private final Map<String, Set<String>> coveredNetworks = new HashMap<>();

  Evaluator(Context context, AlertService.Parts parts) {
    this.parts = parts;
    this.calls = new NodeCalls(context);
    this.local = ReadContext.of(parts.node(), Notices.acceptingFailures());
    this.cluster = parts.cluster().get();
  }

  /** Forgets the candidates and readings of all other rules. */
  void retain(Set<String> rules) {
    machines.keySet().retainAll(rules);
    reads.keySet().retainAll(rules);
    members.keySet().retainAll(rules);
    evaluations.keySet().retainAll(rules);
    coveredNetworks.keySet().retainAll(rules);
  }

  Round begin() {
    announced.clear();
    return new Round(
        calls.await(local::version),
        calls.await(parts.health()),
        parts.untracked().get(),
        parts.catalogue().state().edits().ledger().renames());
  }

  /**
   * The stations of a rule.
   *
   * @param seen all within its scope
   * @param unmatched its networks and stations that select nothing
   */
  record Coverage(
      Selection selection, FederationHealth seen, List<Health> covered, List<String> unmatched) {}

  Coverage coverage(Rule rule, Round round) {
    Selection asked = rule.groups().isEmpty() ? selection(rule) : members(rule, round);
    Selection selection = asked.withUnicodeForms().withAllIds(round.renames());
    FederationHealth seen =
        coversPeers(rule, asked, round)
            ? parts.federation().get()
            : new FederationHealth(stations(rule, selection, round), Set.of());
    List<Health> covered =
        seen.stations().stream().filter(one -> selection.covers(one.station())).toList();
    List<String> unmatched = BlindSpots.unmatched(asked, covered, round.renames()::idsOf);
    return new Coverage(
        selection, seen, covered, Selected.isEmptyGroup(asked) ? rule.groups().texts() : unmatched);
  }

  /**
   * The selection with the stations of its groups, which are found again after a change of the
   * records.
   */
  private Selection members(Rule rule, Round round) {
    Selection named = selection(rule).withGroups(rule.groups());
    // A record may begin to apply with time alone.
    List<?> key =
        List.of(named, round.version().lists(), parts.clockMicros().getAsLong() / REREAD_MICROS);
    Members known = members.get(rule.name());
    if (known == null || !known.key().equals(key)) {
      known = new Members(key, calls.await(() -> local.meaning(named)));
      members.put(rule.name(), known);
    }
    return known.selection();
  }

  /**
   * A local rule that names its networks, as those of a limited token do, gets no findings that
   * rest on other networks.
   */
  private List<Health> stations(Rule rule, Selection selection, Round round) {
    return rule.when().equals(AlertSettings.SUSPECT)
            && rule.scope().equals("local")
            && !selection.networks().isEmpty()
        ? parts.healthWithin().apply(selection.networks())
        : round.stations();
  }

  /**
   * @param site whose units and zone the messages have
   */
  AlertLedger step(Rule rule, AlertLedger ledger, Round round, Timeline time, SiteSetting site) {
    if (rule.when().equals(AlertSettings.UNDELIVERED)) {
      evaluations.put(rule.name(), Evaluation.OK);
      var stopped = StoredDeliveries.stopped(parts.catalogue().state().registers());
      return StoppedDeliveries.step(cluster, rule, ledger, stopped, time.now());
    }
    Coverage coverage = coverage(rule, round);
    Selection selection = coverage.selection();
    FederationHealth seen = coverage.seen();
    List<Health> covered = coverage.covered();
    List<String> unmatched = coverage.unmatched();
    var down = new TreeSet<>(seen.down());
    if (!selection.equals(Selection.ALL) && unmatched.isEmpty()) {
      Set<String> watched =
          covered.stream()
              .filter(Health::unreadable)
              .map(Health::cluster)
              .collect(Collectors.toSet());
      down.removeIf(
          peer -> !watched.contains(peer) && !ledger.firing().containsKey(PeerOutages.key(peer)));
    }
    coveredNetworks.put(
        rule.name(),
        covered.stream().map(one -> one.station().network()).collect(Collectors.toSet()));
    RuleMachine machine = machines.computeIfAbsent(rule.name(), name -> new RuleMachine(cluster));
    UnaryOperator<StationKey> currentId = key -> round.renames().current(withCurrentNetwork(key));
    Map<StationKey, Long> starts = machine.starts(ledger, currentId);
    var position = machine.position(rule, ledger, covered, currentId, time.now());
    ValueReader values = values(position, covered, starts, round.version(), seen.unreached());
    var gone = new HashSet<>(starts.keySet());
    seen.stations().forEach(one -> gone.remove(one.station()));
    var failures = new TreeMap<>(unlisted(gone, selection, round));
    covered.stream()
        .filter(one -> one.unreadable() && !down.contains(one.cluster()))
        .forEach(
            one -> failures.put(one.station(), "its last rows cannot be read; see the overview"));
    if (values != null) {
      failures.putAll(values.failures);
    }
    var facts =
        new RuleMachine.Facts(
            time.now(),
            time.elapsed(),
            time.outage(),
            worded(seen.stations(), site),
            selection::covers,
            currentId,
            values == null ? Map.of() : values.readings,
            values == null ? Set.of() : values.withdrawn,
            failures,
            down,
            peer -> announced.add(Arrays.asList(rule.webhook(), rule.mail(), peer)));
    AlertLedger next = machine.step(rule, ledger, facts);
    evaluations.put(rule.name(), BlindSpots.of(rule, next.firing().keySet(), facts, unmatched));
    return next;
  }

  private StationKey withCurrentNetwork(StationKey key) {
    Selection named = named(List.of(key));
    try {
      return new StationKey(local.canonical(named).stations().get(0).network(), key.station());
    } catch (ApiException ambiguous) {
      return key; // a deleted network whose name several partners have
    }
  }

  private boolean coversPeers(Rule rule, Selection asked, Round round) {
    if (!rule.scope().equals("auto")) {
      return rule.scope().equals("all");
    }
    return !BlindSpots.unmatched(asked, round.stations(), round.renames()::idsOf).isEmpty()
        && peersHold(asked.withUnicodeForms());
  }

  /** Whether a peer may hold a selected station, by what it last announced. */
  private boolean peersHold(Selection selection) {
    Set<String> named = selection.namedNetworks();
    for (KnownHoldings held : parts.holdings().get()) {
      for (String network : Objects.requireNonNullElse(held.networks(), Set.<String>of())) {
        Set<String> ids = held.stations().get(network);
        if ((named.isEmpty() || named.contains(network))
            && (ids == null
                || selection.stations().isEmpty()
                || ids.stream().anyMatch(id -> selection.covers(new StationKey(network, id))))) {
          return true;
        }
      }
    }
    return false;
  }

  /** Of the last step that succeeded. */
  Evaluation evaluation(Rule rule) {
    return evaluations.getOrDefault(rule.name(), Evaluation.UNKNOWN);
  }

  /**
   * The stations that a round lacks although they may exist, with the causes: alerted ones whose
   * rows are lost, and those of untracked networks, for which the id {@code *} stands.
   */
  Map<StationKey, String> unlisted(Set<StationKey> gone, Selection selection, Round round) {
    var causes = new HashMap<StationKey, String>();
    Set<String> named = selection.namedNetworks();
    round.untracked().stream()
        .filter(network -> named.isEmpty() || named.contains(network))
        .forEach(network -> causes.put(new StationKey(network, "*"), UNTRACKED));
    gone.stream()
        .filter(key -> round.untracked().contains(key.network()))
        .forEach(key -> causes.put(key, UNTRACKED));
    gone.removeAll(causes.keySet());
    causes.putAll(calls.isolate(gone, some -> local.ownStations(named(some))));
    return causes;
  }

  static Selection named(List<StationKey> stations) {
    return Selection.ALL.withStations(
        stations.stream().map(key -> new StationSelector(key.network(), key.station())).toList());
  }

  /**
   * The networks whose readers may see a rule; null for all. A bare id counts for the networks in
   * which it was found.
   */
  @Nullable Set<String> networks(Rule rule, AlertLedger ledger) {
    Selection selection = selection(rule);
    if (rule.selectsAll()) {
      return null;
    }
    var networks = new HashSet<>(selection.namedNetworks());
    if (networks.isEmpty()) {
      networks.addAll(coveredNetworks.getOrDefault(rule.name(), Set.of()));
      ledger.firing().keySet().forEach(station -> networks.add(station.network()));
    }
    return networks;
  }

  /** With the stored names of networks. */
  private Selection selection(Rule rule) {
    return new Selection(
        TimeRange.ALL,
        rule.stations().stream()
            .map(StationSelector::parse)
            .flatMap(one ->
                meanings(one.network()).map(network -> new StationSelector(network, one.station())))
            .toList(),
        rule.networks().stream().flatMap(this::meanings).collect(Collectors.toSet()),
        null,
        List.of());
  }

  /**
   * A name that several partners have means all of them, so that a new share cannot disable a rule.
   */
  private Stream<String> meanings(String name) {
    try {
      return local
          .canonical(new Selection(TimeRange.ALL, List.of(), Set.of(name), null, List.of()))
          .networks()
          .stream();
    } catch (ApiException ambiguous) {
      List<String> all =
          parts.holdings().get().stream()
              .flatMap(held -> Stream.ofNullable(held.networks()))
              .flatMap(Set::stream)
              .filter(network -> QualifiedName.bare(network).equals(name))
              .distinct()
              .toList();
      return all.isEmpty() ? Stream.of(name) : all.stream();
    }
  }

  /** Null for a rule without a condition. */
  private @Nullable ValueReader values(
      Readings.Position position,
      List<Health> covered,
      Map<StationKey, Long> starts,
      NodeApi.Version version,
      Set<String> down) {
    Rule rule = position.rule();
    long now = position.now();
    if (rule.condition() == null) {
      return null;
    }
    boolean own = covered.stream().allMatch(one -> one.cluster().isEmpty());
    String versions = own ? "" : calls.await(() -> local.peerVersions(false));

    List<?> key = List.of(rule, version, versions, covered, starts, position.firing());
    Read read = reads.get(rule.name());
    if (read == null || !read.key().equals(key) || read.isOutdated(covered, own, now)) {
      var values = new ValueReader(calls, parts.node(), position, covered, down);
      values.readLatest(read == null ? null : read.values());
      values.findWithdrawn(starts);
      read = new Read(key, now, values);
      reads.put(rule.name(), read);
    }
    return read.values();
  }

  private static List<Health> worded(List<Health> stations, SiteSetting site) {
    DisplayUnits units = StoredSite.units(site).orElse(null);
    return units == null && site.getZone().isEmpty()
        ? stations
        : stations.stream().map(one -> one.wordedFor(units, site.getZone())).toList();
  }
}
