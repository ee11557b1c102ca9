package org.mesohub.cli.read;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.client.CallException;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.QueryResultReader;
import org.mesohub.cli.client.ResponseReader;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.PlainNames;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.proto.v1.ObservationServiceGrpcClient;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.proto.v1.StationInfo;
import org.mesohub.proto.v1.StationsRequest;
import org.mesohub.proto.v1.StationsResponse;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.Query;
import org.mesohub.query.Suggestions;
import org.mesohub.query.VariableNames;
import org.mesohub.query.derived.Derived;
import org.mesohub.statistics.Subject;

/**
 * Explains why a result is empty, or lacks a station, network or variable that its request names.
 * It sends station listings and one-row queries, and none if nothing seems to be missing. The node
 * resolves every name, so aliases are never reported as missing.
 */
final class MissingData {
  /** Names of each kind that are explained. */
  private static final int EXPLAINED_MAX = 5;

  /** Names listed in a line. */
  private static final int LISTED_MAX = 20;

  private final NodeClient client;
  private final QueryRequest request;
  private final Selection selection;
  private final RowStyle style;
  private final List<String> lines = new ArrayList<>();
  private @Nullable List<StationInfo> allStations;

  /** Whether every matching row is in the result, as it is not in statistics. */
  private boolean isOfRows;

  MissingData(NodeClient client, QueryRequest request, ZoneId zone) {
    this.client = client;
    this.request = request;
    this.selection = request.getSelection();
    this.style = new RowStyle(VariableDictionary::label, zone);
  }

  /**
   * One line for each reason. A failed call ends the search and is no error.
   *
   * @param unexplained the reason for an empty result if rows match; may be empty
   */
  List<String> explain(ResultContents result, String unexplained) {
    boolean empty = result.rows() == 0;
    isOfRows = unexplained.isEmpty();
    if (!empty && result.rows() == request.getLimit()) {
      return List.of();
    }
    try {
      explainKeys(result);
      if (empty && lines.isEmpty()) {
        whyNoRows(selection, stations(selection)).ifPresent(why -> lines.add("no rows: " + why));
      }
      if (!empty || lines.isEmpty()) {
        explainVariables(result);
      }
    } catch (CallException e) {
      if (empty && lines.isEmpty()) {
        lines.add("no rows; 'mesohub stations' shows what is stored");
      }
    }
    if (empty && lines.isEmpty()) {
      lines.add(unexplained.isEmpty() ? "no rows match all options together" : unexplained);
    }
    return lines;
  }

  /** One line for each of the first named stations and networks that do not exist. */
  List<String> unknownKeys() {
    try {
      selection.getNetworksList().stream().limit(EXPLAINED_MAX).forEach(this::network);
      selection.getStationsList().stream().limit(EXPLAINED_MAX).forEach(this::station);
    } catch (CallException e) {
      // A hint must not change the exit code.
    }
    return lines;
  }

  /** The stations of a network; reports an unknown one. */
  private List<StationInfo> network(String name) {
    List<StationInfo> known = stations(Selection.newBuilder().addNetworks(name).build());
    if (known.isEmpty()) {
      unknown("network", name, all().stream().map(one -> one.getStation().getNetwork()));
    }
    return known;
  }

  /** The stations of a name; reports an unknown one. */
  private List<StationInfo> station(String name) {
    List<StationInfo> known = stations(Selection.newBuilder().addStations(name).build());
    if (known.isEmpty()) {
      boolean bare = StationSelector.parse(name).network().isEmpty();
      unknown(
          "station", name, all().stream().map(one -> bare ? one.getStation().getId() : id(one)));
    }
    return known;
  }

  private void explainKeys(ResultContents result) {
    Set<String> names = new HashSet<>();
    Set<String> networks = new HashSet<>();
    for (StationKey key : result.stations) {
      names.addAll(List.of(key.station(), key.network() + "/" + key.station()));
      networks.add(key.network());
    }
    for (String name : absent("networks", selection.getNetworksList(), networks::contains)) {
      Selection own = selection.toBuilder().clearNetworks().addNetworks(name).build();
      List<StationInfo> known = network(name);
      if (!known.isEmpty() && selection.getStationsCount() == 0) {
        explainKey("network " + name, own, known, result);
      }
    }
    for (String name : absent("stations", selection.getStationsList(), names::contains)) {
      Selection own = selection.toBuilder().clearStations().addStations(name).build();
      List<StationInfo> known = station(name);
      if (known.isEmpty()) {
        continue;
      }
      List<StationInfo> selected = own.getNetworksCount() == 0 ? known : stations(own);
      if (selected.isEmpty()) {
        lines.add(
            "station %s is not in --network %s; it is stored as %s"
                .formatted(
                    name,
                    String.join(",", own.getNetworksList()),
                    listed(known.stream().map(MissingData::id))));
      } else {
        explainKey("station " + name, own, selected, result);
      }
    }
  }

  /** The first names that a result does not seem to have. */
  private List<String> absent(String kind, List<String> names, Predicate<String> present) {
    List<String> absent = names.stream().distinct().filter(present.negate()).toList();
    if (absent.size() <= EXPLAINED_MAX) {
      return absent;
    }
    lines.add("the result has no %s named %s".formatted(kind, listed(absent.stream())));
    return absent.subList(0, EXPLAINED_MAX);
  }

  private void unknown(String kind, String name, Stream<String> known) {
    List<String> nearest = Suggestions.nearest(name, known.distinct().toList());
    lines.add(
        "%s %s is unknown; %s"
            .formatted(
                kind,
                name,
                nearest.isEmpty()
                    ? "no stations are stored"
                    : "the nearest names are " + String.join(", ", nearest)));
  }

  private void explainKey(
      String subject, Selection own, List<StationInfo> stations, ResultContents result) {
    if (stations.stream().map(MissingData::key).anyMatch(result.stations::contains)) {
      return;
    }
    Optional<String> why = whyNoRows(own, stations);
    if (why.isPresent()) {
      lines.add("no rows of " + subject + ": " + why.get());
    } else if (result.rows() > 0) {
      lines.add(subject + " has rows but no result; its variables are " + variables(stations));
    }
  }

  /** Empty if the selection has rows. */
  private Optional<String> whyNoRows(Selection rows, List<StationInfo> listed) {
    List<StationInfo> stations = listed.stream().filter(one -> one.getRows() > 0).toList();
    if (stations.isEmpty()) {
      return Optional.of(
          listed.isEmpty()
              ? "nothing is stored; 'mesohub put' stores files"
              : "only a station list is stored; 'mesohub put' stores observations");
    }
    long first = stations.stream().mapToLong(StationInfo::getFirstUs).min().orElseThrow();
    long last = stations.stream().mapToLong(StationInfo::getLastUs).max().orElseThrow();
    String record = "the record runs from %s to %s".formatted(style.time(first), style.time(last));
    boolean bounded = rows.getFromUs() != 0 || rows.getToUs() != 0;
    if (bounded && (rows.getToUs() <= first || rows.getFromUs() > last)) {
      return Optional.of(record + ", outside --from and --to");
    }
    // Options are removed one after the other; the one whose removal yields rows is the reason.
    QueryRequest.Builder probe = probe().setSelection(rows).addAllVariables(Query.KEYS_ONLY);
    boolean knownEmpty = isOfRows && rows.getWhereCount() > 0; // spares a second full scan
    if (!knownEmpty && hasRows(probe)) {
      return Optional.empty();
    }
    if (rows.getWhereCount() > 0) {
      probe.getSelectionBuilder().clearWhere();
      if (hasRows(probe)) {
        return Optional.of(whyNoMatch(stations));
      }
    }
    if (rows.hasBbox()) {
      probe.getSelectionBuilder().clearBbox();
      if (hasRows(probe)) {
        return Optional.of(
            "no position is inside --bbox W,S,E,N; 'mesohub stations' shows the positions");
      }
    }
    if (request.getAsOfCommit() != 0 && hasRows(probe.clearAsOfCommit())) {
      return Optional.of(
          "there were none at commit %d; 'mesohub commits' lists the puts"
              .formatted(request.getAsOfCommit()));
    }
    return Optional.of(record + ", but the selected part is a gap or was deleted");
  }

  private String whyNoMatch(List<StationInfo> stations) {
    return selection.getWhereList().stream()
        .map(condition -> condition.getVariable())
        .filter(name -> Derived.named(name).isEmpty())
        .filter(name -> !hasAny(stations, spellings(name)))
        .findFirst()
        .map(
            name ->
                "--where tests %s, and the stored variables are %s"
                    .formatted(name, variables(stations)))
        .orElse("none matches --where; check the values, and add their unit as in 'TMPF>25 C'");
  }

  private void explainVariables(ResultContents result) {
    List<StationInfo> stations = null;
    for (String name : request.getVariablesList()) {
      if (isAmong(spellings(name), result.variables)) {
        continue;
      }
      Set<String> ids = spellings(name);
      ids.addAll(resolved(name));
      if (isAmong(ids, result.variables)) {
        continue;
      }
      stations = stations == null ? stations(selection) : stations;
      if (!hasAny(stations, ids)) {
        boolean derivable = !request.getDerive() && !Derived.among(List.copyOf(ids)).isEmpty();
        lines.add(
            "no values of %s: the selected stations have %s%s"
                .formatted(name, variables(stations), derivable ? "; try --derive" : ""));
      } else if (result.rows() > 0) {
        lines.add("no values of " + name + " in this result, although some are stored");
      }
    }
  }

  /** What the names of a variable's columns and statistics may begin with. */
  private static Set<String> spellings(String name) {
    Set<String> ids = new HashSet<>(Set.of(name));
    VariableNames.find(name).ifPresent(named -> ids.add(named.variable().id()));
    ids.addAll(VariableNames.common(name));
    if (!VariableNames.common(name).isEmpty() && ids.contains(PlainNames.PRECIPITATION)) {
      ids.add(Subject.PRECIPITATION);
    } else if (name.equals("daily_temperature")) {
      ids.add("air_temperature_maximum");
    }
    return ids;
  }

  /** The variables that the node returns for a name. */
  private List<String> resolved(String name) {
    try (QueryResultReader answer = open(probe().setSelection(selection).addVariables(name))) {
      return answer.columns().stream().map(column -> column.variable()).toList();
    } catch (CallException e) {
      if (!e.isRequestWrong()) {
        throw e;
      }
      return List.of(); // a name that only statistics know
    }
  }

  private static boolean isAmong(Set<String> ids, Collection<String> names) {
    return names.stream().anyMatch(name -> ids.stream().anyMatch(name::startsWith));
  }

  private static boolean hasAny(List<StationInfo> stations, Set<String> ids) {
    return stations.stream().anyMatch(one -> isAmong(ids, one.getVariablesList()));
  }

  private QueryRequest.Builder probe() {
    return request.toBuilder().clearVariables().clearUnits().clearCountOnly().setLimit(1);
  }

  private QueryResultReader open(QueryRequest.Builder query) {
    return QueryResultReader.open(client, ObservationServiceGrpcClient.Query, query.build());
  }

  private boolean hasRows(QueryRequest.Builder probe) {
    long rows = 0;
    try (QueryResultReader answer = open(probe)) {
      for (AnswerBatch batch = answer.next(); batch != null; batch = answer.next()) {
        rows += batch.rows().rows();
      }
    }
    return rows > 0;
  }

  private List<StationInfo> all() {
    if (allStations == null) {
      allStations = stations(Selection.getDefaultInstance());
    }
    return allStations;
  }

  /** Only the stations and networks of the selection apply. */
  private List<StationInfo> stations(Selection keys) {
    StationsRequest listing =
        StationsRequest.newBuilder()
            .addAllStations(keys.getStationsList())
            .addAllNetworks(keys.getNetworksList())
            .setMaxStalenessMs(request.getMaxStalenessMs())
            .setScope(request.getScope())
            .build();
    var stations = new ArrayList<StationInfo>();
    try (var answer = ResponseReader.open(client, ObservationServiceGrpcClient.Stations, listing)) {
      for (StationsResponse some = answer.next(); some != null; some = answer.next()) {
        stations.addAll(some.getStationsList());
      }
    }
    return stations;
  }

  private static String variables(List<StationInfo> stations) {
    String names = listed(stations.stream().flatMap(one -> one.getVariablesList().stream()));
    return names.isEmpty() ? "none" : names;
  }

  private static String listed(Stream<String> names) {
    List<String> all = names.distinct().sorted().toList();
    return all.stream().limit(LISTED_MAX).collect(Collectors.joining(", "))
        + (all.size() > LISTED_MAX ? " and " + (all.size() - LISTED_MAX) + " more" : "");
  }

  private static StationKey key(StationInfo station) {
    return new StationKey(station.getStation().getNetwork(), station.getStation().getId());
  }

  private static String id(StationInfo station) {
    return station.getStation().getNetwork() + "/" + station.getStation().getId();
  }
}
