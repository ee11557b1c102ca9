package org.mesohub.analysis;

import static io.vertx.core.Future.succeededFuture;
import static org.mesohub.analysis.StoredNames.inSequence;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.Listed;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.ResultDrain;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.query.Condition;
import org.mesohub.query.InvalidQueryException;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.query.Suggestions;
import org.mesohub.query.derived.Derived;

/**
 * Explains why a result is empty, or lacks a station, network or variable that its request names.
 * It lists stations and reads single rows, one read at a time, through the caller's view of the
 * node. That view resolves aliases, and hides the networks that the caller may not read.
 */
@Internal(shared = true)
public final class MissingData {
  /** Names of each kind that are explained. */
  private static final int EXPLAINED_MAX = 5;

  /** Names listed in a line. */
  private static final int LISTED_MAX = 20;

  private final NodeApi node;
  private final Query query;
  private final boolean derive;
  private final Selection selection;
  private final ResultSummary result;
  private final RowStyle style;
  private final List<String> lines = new ArrayList<>();
  private final Map<Selection, Future<List<StationInfo>>> listings = new HashMap<>();

  /**
   * @param query with its variables as the client named them
   * @param zone of the times in the explanation
   */
  public MissingData(NodeApi node, Query query, boolean derive, ResultSummary result, ZoneId zone) {
    this.node = node;
    this.query = query;
    this.derive = derive;
    this.selection = query.selection();
    this.result = result;
    this.style = new RowStyle(VariableDictionary::label, zone);
  }

  /**
   * Returns one line for each reason; call it once. A failed read or peer ends the search and is no
   * error.
   */
  public Future<List<String>> explain() {
    List<String> networks = selection.networks().stream().sorted().toList();
    List<String> stations = selection.stations().stream().map(MissingData::name).toList();
    return inSequence(first("networks", result.absentNetworks(networks)), this::explainNetwork)
        .compose(
            done ->
                inSequence(
                    first("stations", result.absentStations(stations)), this::explainStation))
        .compose(done -> isUnexplained() ? explainSelection() : succeededFuture())
        .compose(
            done ->
                result.rows() > 0 || lines.isEmpty()
                    ? inSequence(result.absentVariables(query.variables()), this::explainVariable)
                    : succeededFuture())
        .map(result.fallback().isEmpty() ? "no rows match all options together" : result.fallback())
        .otherwise(ResultSummary.UNEXPLAINED)
        .map(fallback -> isUnexplained() ? List.of(fallback) : lines);
  }

  private boolean isUnexplained() {
    return result.rows() == 0 && lines.isEmpty();
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private Future<Void> report(String format, Object... arguments) {
    lines.add(format.formatted(arguments));
    return succeededFuture();
  }

  private List<String> first(String kind, List<String> absent) {
    if (absent.size() <= EXPLAINED_MAX) {
      return absent;
    }
    lines.add("the result has no %s named %s".formatted(kind, listed(absent.stream())));
    return absent.subList(0, EXPLAINED_MAX);
  }

  private Future<Void> explainSelection() {
    return stations(selection)
        .compose(all -> whyNoRows(selection, all))
        .compose(why -> why.isEmpty() ? succeededFuture() : report("no rows: %s", why));
  }

  private Future<Void> explainNetwork(String name) {
    var own =
        new Selection(
            selection.range(), List.of(), Set.of(name), selection.bbox(), selection.where());
    return stations(own)
        .compose(
            known -> {
              if (known.isEmpty()) {
                return unknown("network", name, StationKey::network);
              }
              return selection.stations().isEmpty()
                  ? explainKey("network " + name, own, known)
                  : succeededFuture();
            });
  }

  private Future<Void> explainStation(String name) {
    StationSelector station = StationSelector.parse(name);
    Selection own = selection.withStations(List.of(station));
    return stations(own)
        .compose(
            known ->
                known.isEmpty()
                    ? explainUnselected(station)
                    : explainKey("station " + name, own, known));
  }

  private Future<Void> explainUnselected(StationSelector station) {
    Function<StationKey, String> spelling =
        station.network().isEmpty() ? StationKey::station : StationKey::toString;
    return stations(Selection.ALL.withStations(List.of(station)))
        .compose(
            known ->
                known.isEmpty()
                    ? unknown("station", name(station), spelling)
                    : report(
                        "station %s is not in --network %s; it is stored as %s",
                        name(station),
                        String.join(",", new TreeSet<>(selection.networks())),
                        listed(known.stream().map(one -> one.key().toString()))));
  }

  private Future<Void> unknown(String kind, String name, Function<StationKey, String> spelling) {

    // The cost of a comparison grows with the name, and no stored NETWORK/ID is longer than this.
    String compared = name.substring(0, Math.min(name.length(), 2 * StationKey.ID_BYTES_MAX + 1));
    return stations(Selection.ALL)
        .map(all -> all.stream().map(StationInfo::key).map(spelling).distinct())
        .compose(
            known ->
                Vertx.currentContext()
                    .executeBlocking(() -> Suggestions.nearest(compared, known.toList()), false))
        .map(
            nearest ->
                nearest.isEmpty()
                    ? "no stations are stored"
                    : "the nearest names are " + String.join(", ", nearest))
        .compose(hint -> report("%s %s%s%s", kind, name, ResultSummary.UNKNOWN_NAME, hint));
  }

  private Future<Void> explainKey(String subject, Selection own, List<StationInfo> stations) {
    if (stations.stream().anyMatch(one -> result.stations().contains(one.key().toString()))) {
      return succeededFuture();
    }
    return whyNoRows(own, stations)
        .compose(
            why -> {
              if (!why.isEmpty()) {
                return report("no rows of %s: %s", subject, why);
              }
              return result.rows() == 0
                  ? succeededFuture()
                  : report(
                      "%s has rows but no result; its variables are %s",
                      subject, variables(stations));
            });
  }

  /** Empty if the selection has rows. */
  private Future<String> whyNoRows(Selection rows, List<StationInfo> listed) {
    List<StationInfo> stations = listed.stream().filter(one -> one.rows() > 0).toList();
    if (stations.isEmpty()) {
      return succeededFuture(
          listed.isEmpty()
              ? "nothing is stored; 'mesohub put' stores files"
              : query.asOfCommit() > 0
                  ? "none matched at that commit, and none is stored now"
                  : "only a station list is stored; 'mesohub put' stores observations");
    }
    long first = stations.stream().mapToLong(StationInfo::firstMicros).min().orElseThrow();
    long last = stations.stream().mapToLong(StationInfo::lastMicros).max().orElseThrow();
    String record = "the record runs from %s to %s".formatted(style.time(first), style.time(last));
    if (rows.range().toMicros() <= first || rows.range().fromMicros() > last) {
      return succeededFuture(record + ", outside the requested times");
    }
    // Options are removed one after the other; the one whose removal yields rows is the reason.
    var reasons = new LinkedHashMap<Query, String>();
    Query.Builder probe = probe(Query.KEYS_ONLY).selection(rows);
    boolean knownEmpty = result.fallback().isEmpty() && !rows.where().isEmpty();
    if (!knownEmpty) { // avoids a second full scan
      reasons.put(probe.build(), "");
    }
    reasons.putIfAbsent(
        probe.selection(rows.filteredBy(rows.bbox(), List.of())).build(), whyNoMatch(stations));
    reasons.putIfAbsent(
        probe.selection(rows.filteredBy(null, List.of())).build(),
        "no position is inside --bbox W,S,E,N; 'mesohub stations' shows the positions");
    reasons.putIfAbsent(
        probe.asOfCommit(0).build(),
        "there were none at commit %d; 'mesohub commits' lists the puts"
            .formatted(query.asOfCommit()));
    return firstWithRows(
        reasons.entrySet().iterator(),
        record
            + ", but the selected part is a gap or was deleted"
            + (query.history() ? ", or is at another cluster, which alone has its history" : ""));
  }

  private Future<String> firstWithRows(
      Iterator<Map.Entry<Query, String>> reasons, String otherwise) {
    if (!reasons.hasNext()) {
      return succeededFuture(otherwise);
    }
    Map.Entry<Query, String> reason = reasons.next();
    var rows = new AtomicLong();
    return open(reason.getKey())
        .compose(read -> ResultDrain.into(read, batch -> rows.addAndGet(batch.rows().rows())))
        .expecting(read -> isComplete(read.peers()))
        .compose(
            read ->
                rows.get() > 0
                    ? succeededFuture(reason.getValue())
                    : firstWithRows(reasons, otherwise));
  }

  private String whyNoMatch(List<StationInfo> stations) {
    return selection.where().stream()
        .map(Condition::variable)
        .filter(name -> Derived.named(name).isEmpty())
        .filter(name -> !hasAny(stations, ResultSummary.spellings(name)))
        .findFirst()
        .map(
            name ->
                "--where tests %s, and the stored variables are %s"
                    .formatted(name, variables(stations)))
        .orElse("none matches --where; check the values, and add their unit as in 'TMPF>25 C'");
  }

  private Future<Void> explainVariable(String name) {
    Set<String> ids = ResultSummary.spellings(name);
    return resolved(name)
        .map(ids::addAll)
        .compose(
            added ->
                ResultSummary.isAmong(ids, result.variables())
                    ? succeededFuture()
                    : stations(selection)
                        .compose(stations -> explainVariable(name, ids, stations)));
  }

  private Future<Void> explainVariable(String name, Set<String> ids, List<StationInfo> stations) {
    if (!hasAny(stations, ids)) {
      boolean derivable = !derive && !Derived.among(List.copyOf(ids)).isEmpty();
      return report(
          "no values of %s: the selected stations have %s%s",
          name, variables(stations), derivable ? "; try --derive" : "");
    }
    return result.rows() == 0
        ? succeededFuture()
        : report("no values of %s in this result, although some are stored", name);
  }

  /** The variables that a query returns for a name; none for a name that only statistics know. */
  private Future<List<String>> resolved(String name) {
    return open(probe(List.of(name)).build())
        .map(read -> StoredNames.columnsOf(read).stream().map(Column::variable).toList())
        .recover(
            e ->
                e instanceof InvalidQueryException || StoredNames.isInvalid(e)
                    ? succeededFuture(List.of())
                    : Future.failedFuture(e));
  }

  private static boolean hasAny(List<StationInfo> stations, Set<String> ids) {
    return stations.stream().anyMatch(one -> ResultSummary.isAmong(ids, one.variables()));
  }

  private Query.Builder probe(List<String> variables) {
    return query.toBuilder().variables(variables).units("source").limit(1);
  }

  private Future<AnswerStream> open(Query probe) {
    return DerivedReads.prepareNamed(node, probe, false, derive)
        .compose(read -> read.begin().andThen(begun -> read.close()));
  }

  /** Only the stations and networks of the selection apply. */
  private Future<List<StationInfo>> stations(Selection keys) {
    return listings.computeIfAbsent(
        new Selection(TimeRange.ALL, keys.stations(), keys.networks(), null, List.of()),
        named ->
            node.listStations(named)
                .expecting(listed -> isComplete(listed.peers()))
                .map(Listed::items));
  }

  private static boolean isComplete(List<PeerOutcome> peers) {
    return peers.stream().noneMatch(PeerOutcome::isIncomplete);
  }

  private static String variables(List<StationInfo> stations) {
    String names = listed(stations.stream().flatMap(one -> one.variables().stream()));
    return names.isEmpty() ? "none" : names;
  }

  private static String listed(Stream<String> names) {
    List<String> all = names.distinct().sorted().toList();
    return all.stream().limit(LISTED_MAX).collect(Collectors.joining(", "))
        + (all.size() > LISTED_MAX ? " and " + (all.size() - LISTED_MAX) + " more" : "");
  }

  private static String name(StationSelector station) {
    boolean bare = station.network().isEmpty() && !station.station().contains("/");
    return bare ? station.station() : station.network() + "/" + station.station();
  }
}
