package org.mesohub.query.question;

import static io.vertx.core.Future.succeededFuture;
import static org.mesohub.query.question.StoredNames.inSequence;

import io.vertx.core.Future;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.ResultDrain;
import org.mesohub.format.RowStyle;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.notice.Argument;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.notice.Severity;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.context.Selected;
import org.mesohub.query.context.UnknownNames;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.derived.Derived;

/**
 * Explains why a result is empty, or lacks a station, network or variable that its request names.
 * It lists stations and reads single rows, one read at a time, through the caller's view of the
 * node. That view resolves aliases, and hides the networks that the caller may not read.
 */
final class MissingData {
  /** Names of each kind that are explained. */
  private static final int EXPLAINED_MAX = 5;

  /** Names listed in a line. */
  private static final int LISTED_MAX = 20;

  private final ReadContext context;
  private final Query query;
  private final boolean derive;
  private final Selection selection;
  private final ResultSummary result;
  private final RowStyle style;
  private final UnknownNames unknown;
  private final List<Notice> lines = new ArrayList<>();
  private final Map<Selection, Future<List<StationInfo>>> listings = new HashMap<>();

  /**
   * @param query with its variables as the client named them
   * @param zone of the times in the explanation
   */
  MissingData(ReadContext context, Query query, boolean derive, ResultSummary result, ZoneId zone) {
    this.context = context.aside();
    this.unknown = new UnknownNames(context);
    this.query = query;
    this.derive = derive;
    this.selection = query.selection();
    this.result = result;
    this.style = new RowStyle(VariableDictionary::label, zone);
  }

  /**
   * Returns a notice for each reason; call it once. A failed read or peer ends the search and is no
   * error.
   */
  Future<List<Notice>> explain() {
    if (Selected.isEmptyGroup(selection)) {
      return succeededFuture(List.of());
    }
    List<String> networks = selection.networks().stream().sorted().toList();
    List<String> stations = selection.stations().stream().map(UnknownNames::spelling).toList();
    return inSequence(first("networks", result.absentNetworks(networks)), this::explainNetwork)
        .compose(done ->
            inSequence(first("stations", result.absentStations(stations)), this::explainStation))
        .compose(done -> isUnexplained() ? explainSelection() : succeededFuture())
        .compose(done ->
            result.rows() > 0 || lines.isEmpty()
                ? inSequence(result.absentVariables(query.variables()), this::explainVariable)
                : succeededFuture())
        .map(
            Notice.plain(
                Severity.NOTE,
                result.fallback().isEmpty()
                    ? "no rows match all options together"
                    : result.fallback()))
        .otherwise(ReadCode.NO_ROWS.of())
        .map(fallback -> isUnexplained() ? List.of(fallback) : lines);
  }

  private boolean isUnexplained() {
    return result.rows() == 0 && lines.isEmpty();
  }

  private Future<Void> report(Notice reason) {
    lines.add(reason);
    return succeededFuture();
  }

  private List<String> first(String kind, List<String> absent) {
    if (absent.size() <= EXPLAINED_MAX) {
      return absent;
    }
    lines.add(ReadCode.MANY_ABSENT.of(kind, listed(absent.stream())));
    return absent.subList(0, EXPLAINED_MAX);
  }

  private Future<Void> explainSelection() {
    return stations(selection)
        .compose(all -> whyNoRows("", selection, all))
        .compose(why -> why.map(this::report).orElseGet(Future::succeededFuture));
  }

  private Future<Void> explainNetwork(String name) {
    var own =
        new Selection(
            selection.range(), List.of(), Set.of(name), selection.bbox(), selection.where());
    return stations(own)
        .compose(known -> {
          if (known.isEmpty()) {
            return unknown.network(name).compose(this::report);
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
        .compose(known ->
            known.isEmpty()
                ? explainUnselected(station)
                : explainKey("station " + name, own, known));
  }

  private Future<Void> explainUnselected(StationSelector station) {
    return stations(Selection.ALL.withStations(List.of(station)))
        .compose(known ->
            known.isEmpty()
                ? unknown.station(station)
                : succeededFuture(
                    UnknownNames.inOtherNetwork(
                        station, selection.networks(), known.stream().map(StationInfo::key))))
        .compose(this::report);
  }

  private Future<Void> explainKey(String subject, Selection own, List<StationInfo> stations) {
    if (stations.stream().anyMatch(one -> result.stations().contains(one.key().toString()))) {
      return succeededFuture();
    }
    return whyNoRows(" of " + subject, own, stations)
        .compose(why -> {
          if (why.isPresent()) {
            return report(why.get());
          }
          return result.rows() == 0
              ? succeededFuture()
              : report(ReadCode.ROWS_WITHOUT_RESULT.of(subject, variables(stations)));
        });
  }

  /**
   * Empty if the selection has rows.
   *
   * @param of names the station or network in the notice
   */
  private Future<Optional<Notice>> whyNoRows(String of, Selection rows, List<StationInfo> listed) {
    List<StationInfo> stations = listed.stream().filter(one -> one.rows() > 0).toList();
    if (stations.isEmpty()) {
      ReadCode withRecords =
          query.asOfCommit() > 0 ? ReadCode.NONE_THEN_OR_NOW : ReadCode.ONLY_LISTED;
      return succeededFuture(
          Optional.of((listed.isEmpty() ? ReadCode.NOTHING_STORED : withRecords).of(of)));
    }
    long first = stations.stream().mapToLong(StationInfo::firstMicros).min().orElseThrow();
    long last = stations.stream().mapToLong(StationInfo::lastMicros).max().orElseThrow();
    if (rows.range().toMicros() <= first || rows.range().fromMicros() > last) {
      return succeededFuture(Optional.of(ReadCode.OUTSIDE_RECORD.of(of, time(first), time(last))));
    }
    // Options are removed one after the other; the one whose removal yields rows is the reason.
    var reasons = new LinkedHashMap<Query, Optional<Notice>>();
    Query.Builder probe = probe(Query.KEYS_ONLY).selection(rows);
    boolean knownEmpty = result.fallback().isEmpty() && !rows.where().isEmpty();
    if (!knownEmpty) { // avoids a second full scan
      reasons.put(probe.build(), Optional.empty());
    }
    reasons.putIfAbsent(
        probe.selection(rows.filteredBy(rows.bbox(), List.of())).build(),
        Optional.of(whyNoMatch(of, stations)));
    reasons.putIfAbsent(
        probe.selection(rows.filteredBy(null, List.of())).build(),
        Optional.of(ReadCode.OUTSIDE_BOX.of(of)));
    reasons.putIfAbsent(
        probe.asOfCommit(0).build(),
        Optional.of(ReadCode.NONE_AT_COMMIT.of(of, query.asOfCommit())));
    String elsewhere =
        query.history() ? ", or is at another cluster, which alone has its history" : "";
    return firstWithRows(
        reasons.entrySet().iterator(), ReadCode.GAP.of(of, time(first), time(last), elsewhere));
  }

  private Argument time(long micros) {
    return new Argument.Time(micros, style.time(micros));
  }

  private Future<Optional<Notice>> firstWithRows(
      Iterator<Map.Entry<Query, Optional<Notice>>> reasons, Notice otherwise) {
    if (!reasons.hasNext()) {
      return succeededFuture(Optional.of(otherwise));
    }
    Map.Entry<Query, Optional<Notice>> reason = reasons.next();
    var rows = new AtomicLong();
    return open(reason.getKey())
        .compose(read -> ResultDrain.into(read, batch -> rows.addAndGet(batch.rows().rows())))
        .compose(read ->
            rows.get() > 0
                ? succeededFuture(reason.getValue())
                : firstWithRows(reasons, otherwise));
  }

  private Notice whyNoMatch(String of, List<StationInfo> stations) {
    return selection.where().stream()
        .map(Condition::variable)
        .filter(name -> Derived.named(name).isEmpty())
        .filter(name -> !hasAny(stations, ResultSummary.spellings(name)))
        .findFirst()
        .map(name ->
            ReadCode.TESTED_NOT_STORED.of(of, new Argument.Variable(name), variables(stations)))
        .orElseGet(() -> ReadCode.NONE_MATCHES.of(of));
  }

  private Future<Void> explainVariable(String name) {
    Set<String> ids = ResultSummary.spellings(name);
    return resolved(name)
        .map(ids::addAll)
        .compose(added ->
            ResultSummary.isAmong(ids, result.variables())
                ? succeededFuture()
                : stations(selection).compose(stations -> explainVariable(name, ids, stations)));
  }

  private Future<Void> explainVariable(String name, Set<String> ids, List<StationInfo> stations) {
    if (!hasAny(stations, ids)) {
      boolean derivable = !derive && !Derived.among(List.copyOf(ids)).isEmpty();
      ReadCode code = derivable ? ReadCode.VARIABLE_DERIVABLE : ReadCode.VARIABLE_NOT_STORED;
      return report(code.of(new Argument.Variable(name), variables(stations)));
    }
    return result.rows() == 0
        ? succeededFuture()
        : report(ReadCode.VARIABLE_ELSEWHERE.of(new Argument.Variable(name)));
  }

  /** The variables that a query returns for a name; none for a name that only statistics know. */
  private Future<List<String>> resolved(String name) {
    return open(probe(List.of(name)).build())
        .map(read -> StoredNames.columnsOf(read).stream().map(Column::variable).toList())
        .recover(e ->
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
    return DerivedReads.prepareNamed(context, probe, false, derive)
        .compose(read -> read.begin().andThen(begun -> read.close()));
  }

  /** Only the stations and networks of the selection apply. */
  private Future<List<StationInfo>> stations(Selection keys) {
    return listings.computeIfAbsent(
        new Selection(TimeRange.ALL, keys.stations(), keys.networks(), null, List.of()),
        context::stations);
  }

  private static List<Argument> variables(List<StationInfo> stations) {
    List<String> all =
        stations.stream().flatMap(one -> one.variables().stream()).distinct().sorted().toList();
    var listed = new ArrayList<Argument>();
    all.stream().limit(LISTED_MAX).map(Argument.Variable::new).forEach(listed::add);
    if (all.size() > LISTED_MAX) {
      listed.add(new Argument.Text("and " + (all.size() - LISTED_MAX) + " more"));
    }
    return listed.isEmpty() ? List.of(new Argument.Text("none")) : listed;
  }

  private static String listed(Stream<String> names) {
    List<String> all = names.distinct().sorted().toList();
    return all.stream().limit(LISTED_MAX).collect(Collectors.joining(", "))
        + (all.size() > LISTED_MAX ? " and " + (all.size() - LISTED_MAX) + " more" : "");
  }
}
