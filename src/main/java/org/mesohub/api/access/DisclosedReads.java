package org.mesohub.api.access;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.ForwardingRead;
import org.mesohub.api.NodeApi;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.observation.Column;
import org.mesohub.observation.Sensitivity;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Disclosure;
import org.mesohub.observation.station.Disclosures;
import org.mesohub.storage.scan.EmptiedRows;
import org.mesohub.storage.scan.Quality;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.ScanHint;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.VariableNames;
import org.mesohub.support.hash.Sha256;

/**
 * Reads rows as if networks had only the columns that are disclosed to the reader. It works on the
 * merged result, so it needs nothing of peers.
 *
 * <p>An indoor or private value may have been stored under another variable at first. Stations that
 * have one therefore show only present values: their network's history has none, and an earlier
 * commit cannot be read.
 *
 * @param node lists stations, and the columns of networks
 * @param previewed the reader's own networks, whose earlier commits it may read for a package
 */
public record DisclosedReads(NodeApi node, Disclosures disclosures, Predicate<String> previewed) {
  public DisclosedReads(NodeApi node, Disclosures disclosures) {
    this(node, disclosures, network -> false);
  }

  /** The disclosures of the networks that a selection may cover. */
  private Stream<Disclosure> of(Selection rows) {
    Set<String> named = rows.namedNetworks();
    return named.isEmpty()
        ? Stream.concat(
            disclosures.byNetwork().values().stream(), Stream.of(disclosures.otherwise()))
        : named.stream().map(disclosures::of);
  }

  private boolean isWhole(Selection rows) {
    return of(rows).allMatch(Disclosure::isWhole);
  }

  /** The variable that a name in a query stands for. */
  private static String variable(String name) {
    return VariableNames.common(name).stream()
        .findFirst()
        .or(() -> VariableNames.find(name).map(named -> named.variable().id()))
        .orElse(name);
  }

  private static List<String> tested(Selection rows) {
    return rows.where().stream().map(condition -> variable(condition.variable())).toList();
  }

  private static List<String> returned(Query query) {
    return query.quality().stored(query.variables()).stream()
        .map(DisclosedReads::variable)
        .toList();
  }

  private boolean withholdsAny(Selection rows, List<String> variables) {
    return of(rows).distinct().anyMatch(one -> !variables.stream().allMatch(one::shows));
  }

  /** Whether a query returns or tests by name a variable that one of its networks withholds. */
  public boolean namesWithheld(Query query) {
    Selection rows = query.selection();
    return withholdsAny(rows, returned(query)) || withholdsAny(rows, tested(rows));
  }

  private boolean mayReturnWithheld(Query query) {
    return returned(query).isEmpty() || withholdsAny(query.selection(), returned(query));
  }

  /** Opens a query that {@code read} would answer with all columns. */
  public Future<AnswerStream> open(
      Query query, boolean latest, Function<Query, Future<AnswerStream>> read) {
    return isWhole(query.selection())
        ? read.apply(query)
        : plan(query).compose(plan -> filtered(plan, latest, () -> read.apply(plan.query)));
  }

  Future<PreparedRead> prepare(Query query, boolean latest) {
    if (isWhole(query.selection())) {
      return node.prepare(query, latest);
    }
    return plan(query)
        .compose(plan ->
            node.prepare(plan.query, latest)
                .map(read -> filtered(plan, latest, query.hint(), read)));
  }

  private PreparedRead filtered(Plan plan, boolean latest, ScanHint asked, PreparedRead read) {
    String variant =
        " disclosing "
            + HexFormat.of().formatHex(Sha256.of(disclosures + " " + plan.blank))
            + asked;
    return new ForwardingRead(read) {
      @Override
      public @Nullable AnswerName name() {
        AnswerName all = read.name();
        return all == null
            ? null
            : new AnswerName(
                all.text() + variant, all.lasting(), all.deadlineNanos(), all.validator());
      }

      @Override
      public Future<AnswerStream> begin() {
        return filtered(plan, latest, read::begin);
      }
    };
  }

  Future<NodeApi.Counted> count(Selection rows, long asOfCommit, Quality quality) {
    // Without a condition, a count depends on no value.
    return rows.where().isEmpty() || isWhole(rows)
        ? node.count(rows, asOfCommit, quality)
        : plan(Query.builder(rows).asOfCommit(asOfCommit).build())
            .compose(plan -> node.count(plan.query.selection(), asOfCommit, quality));
  }

  /**
   * @param query what is read in place of the reader's query
   * @param blank the networks of which no value is returned
   */
  private record Plan(Query query, Set<String> blank) {}

  private Future<Plan> plan(Query query) {
    Future<Set<String>> blank =
        query.history()
            ? withoutEarlierValues(
                query.deletions() ? query.selection().withStations(List.of()) : query.selection())
            : requirePresent(query).map(Set.of());
    return blank.compose(networks ->
        narrowed(query.selection(), networks)
            .map(query::selecting)
            // A hint lets the scan sum, rank or test values before they are withheld.
            .map(read ->
                !networks.isEmpty() || mayReturnWithheld(read) ? read.hinting(ScanHint.NONE) : read)
            .map(read -> new Plan(read, networks)));
  }

  /** The networks in which a selected station has a withheld indoor or private sensor. */
  Future<Set<String>> withoutEarlierValues(Selection rows) {
    if (isWhole(rows)) {
      return Future.succeededFuture(Set.of());
    }
    return node.readableStations(rows.filteredBy(null, List.of()).withRange(TimeRange.ALL))
        .map(listed ->
            listed.stations().stream()
                .filter(this::hasMarkedSensor)
                .map(one -> one.key().network())
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  private boolean hasMarkedSensor(StationInfo station) {
    Disclosure disclosure = disclosures.of(station.key().network());
    return disclosure.guard() == Disclosure.Guard.PRESENT_ONLY
        || station.variables().stream()
            .filter(variable -> !disclosure.shows(variable))
            .map(Sensitivity::of)
            .anyMatch(Sensitivity::isMark);
  }

  /** Fails as HISTORY_EXPIRED, on which an export continues at the latest commit. */
  private Future<?> requirePresent(Query query) {
    long commit = query.asOfCommit();
    if (commit <= 0) {
      return Future.succeededFuture();
    }
    return node.version()
        .compose(latest ->
            commit >= latest.commit()
                ? Future.succeededFuture()
                : withoutEarlierValues(query.selection())
                    .map(all -> all.stream().filter(previewed.negate()).toList())
                    .compose(networks ->
                        networks.isEmpty()
                            ? Future.succeededFuture()
                            : Future.failedFuture(
                                new ApiException(
                                    ApiException.Reason.HISTORY_EXPIRED,
                                    ReadCode.COMMIT_WITHHELD.of(
                                        commit, networks, latest.commit())))));
  }

  /** A row without a value satisfies no condition, so one on a withheld value excludes networks. */
  private Future<Selection> narrowed(Selection rows, Set<String> blank) {
    List<String> tested = tested(rows);
    if (tested.isEmpty() || (blank.isEmpty() && !withholdsAny(rows, tested))) {
      return Future.succeededFuture(rows);
    }
    return networks(rows)
        .map(all ->
            all.stream()
                .filter(network -> !blank.contains(network))
                .filter(network -> tested.stream().allMatch(disclosures.of(network)::shows))
                .collect(Collectors.toSet()))
        .map(left -> rows.withNetworks(left.isEmpty() ? NetworkView.NO_NETWORK : left));
  }

  /** The networks that a selection names, else those that are stored here or have a choice. */
  private Future<Set<String>> networks(Selection rows) {
    if (!rows.namedNetworks().isEmpty()) {
      return Future.succeededFuture(rows.namedNetworks());
    }
    return node.networks()
        .map(stored ->
            Stream.concat(stored.stream(), disclosures.byNetwork().keySet().stream())
                .collect(Collectors.toSet()));
  }

  private Future<AnswerStream> filtered(
      Plan plan, boolean latest, Supplier<Future<AnswerStream>> read) {
    return headed(plan.query)
        .compose(headed -> {
          UnaryOperator<AnswerStream> disclose =
              all ->
                  new DisclosedResult(
                      all, disclosures, headed, plan.blank, plan.query.versions() != null);
          return read.get()
              .compose(all ->
                  latest && mayDependOnWithheld(plan.query, all.header().columns())
                      ? new DisclosedLatest(node, disclosures, plan.query, disclose).of(all)
                      : Future.succeededFuture(disclose.apply(all)));
        });
  }

  /**
   * Whether a withheld value may have decided which rows are the latest. A reader of versions
   * chooses them itself, from what is disclosed.
   */
  private boolean mayDependOnWithheld(Query query, List<Column> columns) {
    return query.quality() == Quality.REMOVE
        && query.versions() == null
        && withholdsAny(
            query.selection(),
            columns.stream().filter(EmptiedRows::isMeasured).map(Column::variable).toList());
  }

  /**
   * Tests whether the header of a result has a variable. Even a name may be private, so one that
   * some networks withhold stays only if another has chosen it, or has it and shows it. These are
   * read first, so that a request never holds two query slots.
   */
  private Future<Predicate<String>> headed(Query query) {
    List<Disclosure> all = of(query.selection()).distinct().toList();
    // The networks of peers are unknown unless the selection names them.
    boolean isNamed = !query.selection().namedNetworks().isEmpty();
    Predicate<String> chosen =
        variable ->
            Sensitivity.of(variable) == Sensitivity.WEATHER
                ? !returned(query).isEmpty()
                    || all.stream().allMatch(one -> one.shows(variable))
                    || (!isNamed && all.stream().anyMatch(one -> one.shows(variable)))
                : all.stream().allMatch(one -> one.shows(variable))
                    || all.stream()
                        .anyMatch(one -> one.shown().contains(Sensitivity.measured(variable)));
    if (!mayReturnWithheld(query)) {
      return Future.succeededFuture(chosen);
    }
    Future<Predicate<String>> headed = Future.succeededFuture(chosen);
    var kinds =
        new ArrayList<Predicate<Disclosure>>(
            List.of(Disclosure::isWhole, one -> one.indoor() && !one.isWhole()));
    all.stream()
        .map(Disclosure::withheld)
        .distinct()
        .forEach(withheld -> kinds.add(one -> one.withheld().equals(withheld)));
    for (Predicate<Disclosure> kind : kinds) {
      if (all.stream().anyMatch(kind) && !all.stream().allMatch(kind)) {
        headed = headed.compose(before -> shownBy(query, kind).map(before::or));
      }
    }
    return headed;
  }

  /** Tests whether the selected networks with some kind of disclosure have and show a variable. */
  private Future<Predicate<String>> shownBy(Query query, Predicate<Disclosure> kind) {
    return networks(query.selection())
        .compose(all -> {
          Set<String> some =
              all.stream()
                  .filter(network -> kind.test(disclosures.of(network)))
                  .collect(Collectors.toSet());
          if (some.isEmpty()) {
            return Future.succeededFuture(variable -> false);
          }
          Selection rows = query.selection().filteredBy(null, List.of()).withNetworks(some);
          return node.query(query.of(rows, 1)).map(result -> shownIn(result, some));
        });
  }

  private Predicate<String> shownIn(AnswerStream result, Set<String> networks) {
    Set<String> found =
        result.header().columns().stream().map(Column::variable).collect(Collectors.toSet());
    result.close();
    return variable ->
        found.contains(variable)
            && networks.stream().anyMatch(network -> disclosures.shows(network, variable));
  }
}
