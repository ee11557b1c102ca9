package org.mesohub.query.question;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.SplitRead;
import org.mesohub.api.access.NetworkView;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.Owners.Owner;
import org.mesohub.storage.scan.Condition;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.check.Unchecked;
import org.mesohub.weather.overview.OverviewRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A question, divided among the owners of its networks and this cluster. It is the same step at the
 * cluster that the client called and at a hub. Holds no resources.
 */
public final class Gathering {
  private static final Logger LOG = LoggerFactory.getLogger(Gathering.class);

  private final Answerer answerer;
  private final Question question;
  private final List<Owner> owners;
  private final Optional<Selection> own;
  private final UnaryOperator<String> shownAs;
  private volatile Optional<SplitRead> route = Optional.empty();

  private Gathering(
      Answerer answerer,
      Question question,
      List<Owner> owners,
      Optional<Selection> own,
      UnaryOperator<String> shownAs) {
    if (question.poolsNetworks() && owners.size() + own.stream().count() > 1) {
      throw Owners.declined("the stations of several clusters have to be pooled");
    }
    this.answerer = answerer;
    this.question = question;
    this.owners = owners;
    this.own = own;
    this.shownAs = shownAs;
  }

  /**
   * Divides a client's question. Empty if it concerns no partner, or if the result has to be
   * computed from rows, which then also reports any failure.
   *
   * @param resolved with its selection resolved
   */
  static Future<Optional<Gathering>> forClient(Answerer answerer, Question resolved) {
    ReadContext context = answerer.context();
    if (context.scope() == Scope.LOCAL || resolved.asOfCommit() != 0) {
      return Future.succeededFuture(Optional.empty());
    }
    return orFromRows(
        context
            .hasPeers()
            .compose(
                any ->
                    any
                        ? divide(
                            answerer, resolved.selecting(context.canonical(resolved.selection())))
                        : Future.succeededFuture(Optional.empty())));
  }

  private static Future<Optional<Gathering>> divide(Answerer answerer, Question question) {
    return owners(answerer, question)
        .compose(
            owners -> {
              if (owners.isEmpty()) {
                return Future.succeededFuture(Optional.empty());
              }
              requireNoWithheldColumn(question, owners, answerer.context().view());
              if (question instanceof Question.Overview) {
                requireNoRecentRules(owners, answerer.context().nowMicros());
              }
              // The table of an overview adds this cluster's stations by itself.
              Future<Optional<Selection>> own =
                  question instanceof Question.Overview
                      ? Future.succeededFuture(Optional.empty())
                      : ownSelection(answerer.context(), question.selection());
              return own.map(
                  rows ->
                      Optional.of(
                          new Gathering(answerer, question, owners, rows, network -> network)));
            });
  }

  /**
   * An owner may disclose more to this cluster than this cluster does to its caller, and may know
   * any other name than the dictionary's as the heading of such a column. The states of an overview
   * are filtered when they arrive.
   */
  private static void requireNoWithheldColumn(
      Question question, List<Owner> owners, NetworkView view) {
    Stream<String> names =
        Stream.concat(
            question.variables().stream(),
            question.selection().where().stream().map(Condition::variable));
    boolean namesOwn = names.anyMatch(StoredNames::mayBeOwnColumn);
    if (owners.stream()
        .flatMap(one -> one.networks().stream())
        .filter(network -> !view.showsWhole(network))
        .anyMatch(
            network ->
                namesOwn
                    || !view.scope().permits(network)
                    || !view.disclosures().of(network).withheld().isEmpty())) {
      throw Owners.declined("it may name a column that is withheld from its caller");
    }
  }

  /** An owner keeps one overview for all its readers. */
  private static void requireNoRecentRules(List<Owner> owners, long nowMicros) {
    TimeRange recent = OverviewRequest.ruledTimes(nowMicros);
    if (owners.stream()
        .flatMap(one -> one.rules().stream())
        .anyMatch(rule -> rule.overlaps(recent))) {
      throw Owners.declined("this cluster has recent rules for the networks of a partner");
    }
  }

  /**
   * Divides a peer's question. Fails if the result has to be computed from rows.
   *
   * @param question with the stored names of networks
   * @param shownAs the name of each network at the cluster that the client called
   */
  public static Future<Gathering> forPeer(
      Answerer answerer, Question question, UnaryOperator<String> shownAs) {
    return owners(answerer, question)
        .compose(
            owners -> {
              requireNoWithheldColumn(question, owners, answerer.context().view());
              return ownSelection(answerer.context(), question.selection())
                  .map(own -> new Gathering(answerer, question, owners, own, shownAs));
            });
  }

  private static Future<List<Owner>> owners(Answerer answerer, Question question) {
    ReadContext context = answerer.context();
    return context
        .version()
        .compose(
            current -> answerer.owners().of(rows(question), context.readable(), context.reach()));
  }

  /** The selection with the times whose rows the result depends on, for the Bloom filters. */
  private static Selection rows(Question question) {
    if (!(question instanceof Question.Statistics statistics)) {
      return question.selection();
    }
    TimeRange range = statistics.requestAsWritten().query().selection().range();
    return question.selection().withRange(statistics.daily().empty ? TimeRange.ALL : range);
  }

  private static Selection within(Selection all, Set<String> networks) {
    var selected = new HashSet<>(networks);
    if (!all.namedNetworks().isEmpty()) {
      selected.retainAll(all.namedNetworks());
    }
    return all.withNetworks(selected);
  }

  /** Empty if this cluster has no selected network, or none of the named stations. */
  private static Future<Optional<Selection>> ownSelection(ReadContext context, Selection all) {
    ReadContext local = context.aside().local();
    return local
        .networks()
        .map(networks -> within(all, networks))
        .compose(
            own -> {
              if (own.networks().isEmpty()) {
                return Future.succeededFuture(Optional.empty());
              }

              return own.stations().isEmpty()
                  ? Future.succeededFuture(Optional.of(own))
                  : local
                      .ownStations(
                          Selection.ALL.withStations(own.stations()).withNetworks(own.networks()))
                      .map(listed -> listed.isEmpty() ? Optional.empty() : Optional.of(own));
            });
  }

  /**
   * Computes, receives and merges the results.
   *
   * @param done the caller must complete it; that cancels the work and releases its memory
   */
  public Future<StationResults> results(CompletableFuture<?> done) {
    var parts = new ArrayList<Future<StationResults>>();
    for (Owner owner : owners) {
      Selection rows = within(question.selection(), owner.networks());
      parts.add(Futures.attempt(() -> owner.ask(question.selecting(rows), shownAs, done)));
    }
    own.ifPresent(
        rows ->
            parts.add(
                Futures.attempt(
                    () -> new OwnResults(answerer, shownAs, done).of(question.selecting(rows)))));
    return merged(parts);
  }

  private static Future<StationResults> merged(List<Future<StationResults>> parts) {
    return Future.all(parts)
        .map(
            all -> {
              var merged = new StationResults();
              parts.forEach(part -> merged.add(part.result()));
              // The sorts are stable, and no two parts have the same network.
              merged.statistics.sort(
                  Comparator.comparing(page -> new StationKey(page.network(), "")));
              merged.events.sort(Comparator.comparing(event -> event.cause().station()));
              merged.unchecked.sort(Unchecked.ORDER);
              return merged;
            });
  }

  /**
   * Makes a client's answer of the results, and records their notices. Empty if it has to be
   * computed from rows after all.
   *
   * @param closed cancels the work when it completes
   * @param finish throws if the results do not suffice
   */
  <T> Future<Optional<T>> answer(CompletableFuture<?> closed, Function<StationResults, T> finish) {
    var done = new CompletableFuture<Void>();
    closed.thenRun(() -> done.complete(null));
    Future<Optional<T>> answer =
        results(done)
            .andThen(this::warnOfFailure)
            .map(
                results -> {
                  T finished = finish.apply(results);
                  answerer.context().record(results.peers);
                  answerer.context().notices().addAll(results.notices);
                  route.ifPresent(planned -> planned.observe(results.peers));
                  return Optional.of(finished);
                });
    return orFromRows(answer).andThen(answered -> done.complete(null));
  }

  /**
   * Rows give the same statistics as their owner does, but not the same findings. A question that
   * is declined is always answered from rows, and needs no warning.
   */
  private void warnOfFailure(AsyncResult<StationResults> results) {
    if (results.failed()
        && !StoredNames.isInvalid(results.cause())
        && !(question instanceof Question.Statistics)) {
      answerer
          .context()
          .notices()
          .add(ReadCode.OWNER_DID_NOT_ANSWER.of(owners.stream().map(Owner::cluster).toList()));
    }
  }

  private static <T> Future<Optional<T>> orFromRows(Future<Optional<T>> attempt) {
    return attempt.otherwise(
        failure -> {
          LOG.debug("a question is answered from rows", failure);
          return Optional.empty();
        });
  }

  /**
   * A read that stands for the {@link #answer} in the result cache, where the owners confirm it. An
   * answer from rows is not stored under its name.
   *
   * @param variant all that the answer depends on beside its selection and the clusters' state
   */
  Future<PreparedRead> read(List<?> variant) {
    return answerer
        .context()
        .split(Query.of(rows(question)))
        .otherwise(Optional.empty())
        .map(
            planned -> {
              route = planned;
              Supplier<Future<PreparedRead>> none =
                  () -> Future.failedFuture("the owners send no rows");
              if (planned.isEmpty()) {
                return PreparedRead.unnamed(() -> none.get().compose(PreparedRead::begin));
              }
              AnswerName routed = planned.get().name();
              List<Set<String>> networks = owners.stream().map(Owner::networks).toList();
              String text =
                  DependentRead.hash(Stream.of("owners", routed.text(), networks, own, variant));
              return new DeferredRead(
                  planned.get().commit(),
                  new AnswerName(text, false, routed.deadlineNanos(), routed.validator()),
                  none);
            });
  }
}
