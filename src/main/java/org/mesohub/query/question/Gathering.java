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
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.ForwardingRead;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.ResultDrain;
import org.mesohub.api.Validator;
import org.mesohub.api.routing.Scope;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.Owners.Owner;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.check.Unchecked;
import org.mesohub.weather.statistics.OverStations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the {@link Plan} of a question. It is the same step at the cluster that the client
 * called and at a hub. Holds no resources.
 */
public final class Gathering {

  private static final Logger LOG = LoggerFactory.getLogger(Gathering.class);

  private final Answerer answerer;
  private final Question question;
  private final Plan plan;

  /** What this cluster computes; empty for nothing. */
  private final Optional<Selection> own;

  private final UnaryOperator<String> shownAs;

  /** Decides whether the answer is cached; null before {@link #read}, and if it cannot be. */
  private volatile @Nullable Validator validator;

  private Gathering(
      Answerer answerer,
      Question question,
      Plan plan,
      Optional<Selection> own,
      UnaryOperator<String> shownAs) {
    this.answerer = answerer;
    this.question = question;
    this.plan = plan;
    this.own = own;
    this.shownAs = shownAs;
  }

  /**
   * Plans a client's question, and continues with its owners or without any.
   *
   * @param resolved with its selection resolved
   */
  static <T> Future<T> forClient(
      Answerer answerer,
      Question resolved,
      Function<Gathering, Future<T>> withOwners,
      Supplier<Future<T>> fromRows) {
    ReadContext context = answerer.context();
    // Owners know neither the group of a token, nor which attributes the caller may see.
    if (context.scope() == Scope.LOCAL
        || resolved.asOfCommit() != 0
        || context.caller().scope().isOfGroup()
        || (resolved instanceof Question.Statistics statistics
            && OverStations.isByAttribute(statistics.options().by))) {
      return fromRows.get();
    }
    return context
        .hasPeers()
        .compose(any ->
            any ? orFromRows(divide(answerer, resolved), withOwners, fromRows) : fromRows.get());
  }

  private static Future<Gathering> divide(Answerer answerer, Question resolved) {
    return Futures.attempt(() -> {
      Question question = resolved.selecting(answerer.context().canonical(resolved.selection()));
      return QuestionPlanner.plan(answerer, question)
          .compose(plan ->
              plan.owners().isEmpty()
                  ? Future.failedFuture(Owners.declined("no peer alone holds a selected network"))
                  // The table of an overview adds this cluster's stations by itself.
                  : question instanceof Question.Overview
                      ? Future.succeededFuture(
                          new Gathering(answerer, question, plan, Optional.empty(), name -> name))
                      : of(answerer, question, plan, name -> name));
    });
  }

  /**
   * Plans a peer's question. Fails if rows would have to be fetched.
   *
   * @param question with the stored names of networks
   * @param shownAs the name of each network at the cluster that the client called
   */
  public static Future<Gathering> forPeer(
      Answerer answerer, Question question, UnaryOperator<String> shownAs) {
    return QuestionPlanner.plan(answerer, question)
        .compose(plan ->
            plan.fetched().isEmpty()
                ? of(answerer, question, plan, shownAs)
                : Future.failedFuture(
                    Owners.declined("the rows of " + plan.fetched() + " have to be merged")));
  }

  private static Future<Gathering> of(
      Answerer answerer, Question question, Plan plan, UnaryOperator<String> shownAs) {
    Selection here = question.selection().withNetworks(plan.here());
    Future<Boolean> hasPart =
        plan.local().isEmpty() || !plan.fetched().isEmpty() || here.stations().isEmpty()
            ? Future.succeededFuture(!here.networks().isEmpty())
            : answerer
                .context()
                .aside()
                .local()
                .ownStations(
                    Selection.ALL.withStations(here.stations()).withNetworks(here.networks()))
                .map(named -> !named.isEmpty());
    return hasPart.map(any ->
        new Gathering(
            answerer, question, plan, any ? Optional.of(here) : Optional.empty(), shownAs));
  }

  /**
   * The one fallback of all questions. After a refusal or a peer's failure, the ordinary read of
   * rows gives the result, or the error that the client is to see. A fault of the program fails the
   * request.
   */
  private static <A, T> Future<T> orFromRows(
      Future<A> attempt, Function<A, Future<T>> next, Supplier<Future<T>> fromRows) {
    return attempt.compose(
        next,
        failure -> {
          if (!isExpected(failure)) {
            return Future.failedFuture(failure);
          }
          LOG.debug("a question is answered from rows: {}", failure.getMessage());
          return fromRows.get();
        });
  }

  private static boolean isExpected(Throwable failure) {
    return failure instanceof InvalidQueryException
        || (failure instanceof ApiException api && api.reason() != ApiException.Reason.INTERNAL);
  }

  /**
   * Computes, receives and merges the results.
   *
   * @param done the caller must complete it; that cancels the work and releases its memory
   */
  public Future<StationResults> results(CompletableFuture<?> done) {
    boolean isDivided = plan.owners().size() + own.stream().count() > 1;

    Question part =
        isDivided && question instanceof Question.Statistics all ? all.beforePooling() : question;
    var parts = new ArrayList<Future<StationResults>>();
    for (Owner owner : plan.owners()) {
      Selection rows = within(question.selection(), owner.networks());
      parts.add(Futures.attempt(() -> owner.ask(part.selecting(rows), shownAs, done)));
    }
    own.ifPresent(rows ->
        parts.add(
            Futures.attempt(
                () -> new OwnResults(answerer, plan, shownAs, done).of(part.selecting(rows)))));
    return merged(parts);
  }

  private static Selection within(Selection all, Set<String> networks) {
    var selected = new HashSet<>(networks);
    if (!all.namedNetworks().isEmpty()) {
      selected.retainAll(all.namedNetworks());
    }
    return all.withNetworks(selected);
  }

  private Future<StationResults> merged(List<Future<StationResults>> parts) {
    return Future.all(parts)
        .map(all -> {
          if (question instanceof Question.Statistics statistics
              && parts.stream().filter(part -> !part.result().statistics.isEmpty()).count() > 1
              && statistics.takesUnitsFromAllRows()) {
            throw Owners.declined("the unit of a derived variable depends on all rows");
          }
          var merged = new StationResults();
          parts.forEach(part -> merged.add(part.result()));
          // The sorts are stable, and no two parts have the same network.
          merged.statistics.sort(Comparator.comparing(page -> new StationKey(page.network(), "")));
          merged.events.sort(Comparator.comparing(event -> event.cause().station()));
          merged.unchecked.sort(Unchecked.ORDER);
          return merged;
        });
  }

  /**
   * Makes a client's answer of the results, and records their notices.
   *
   * @param closed cancels the work when it completes
   * @param finish throws {@link Owners#declined} if the results do not suffice
   */
  <T> Future<T> answer(
      CompletableFuture<?> closed,
      Function<StationResults, T> finish,
      Supplier<Future<T>> fromRows) {
    var done = new CompletableFuture<Void>();
    closed.thenRun(() -> done.complete(null));
    Future<T> answer =
        results(done)
            .andThen(this::warnOfFailure)
            .map(results -> {
              T finished = finish.apply(results);
              answerer.context().record(results.peers);
              answerer.context().notices().addAll(results.notices);
              Optional.ofNullable(validator).ifPresent(cache -> cache.observe(results.peers));
              return finished;
            })
            .andThen(answered -> done.complete(null));
    return orFromRows(
        answer,
        Future::succeededFuture,
        () -> closed.isDone() ? Future.failedFuture(ResultDrain.cancelled()) : fromRows.get());
  }

  /** The outcomes of all clusters that the request has asked. */
  List<PeerOutcome> outcomes(StationResults results) {
    return answerer.context().notices().with(results.peers);
  }

  /**
   * Rows give the same values as their owner does, but not the same findings. A question that is
   * declined is always answered from rows, and needs no warning.
   */
  private void warnOfFailure(AsyncResult<StationResults> results) {
    boolean hasFindings =
        !(question instanceof Question.Statistics || question instanceof Question.Table);
    if (results.failed() && !StoredNames.isInvalid(results.cause()) && hasFindings) {
      answerer
          .context()
          .notices()
          .add(
              ReadCode.OWNER_DID_NOT_ANSWER.of(
                  plan.owners().stream().map(Owner::cluster).toList()));
    }
  }

  /**
   * A read that stands for the {@link #answer} in the result cache, where the owners confirm it. It
   * cannot be begun. An answer from rows is not stored under its name.
   *
   * @param variant all that the answer depends on beside its selection and the clusters' state
   */
  Future<PreparedRead> read(List<?> variant) {
    Selection rows = QuestionPlanner.rows(question);
    Query keys = Query.builder(rows.filteredBy(null, List.of())).variables(Query.KEYS_ONLY).build();
    return answerer
        .context()
        .prepare(keys, false)
        .map(read -> new StandIn(read, name(read, rows, variant)));
  }

  private @Nullable AnswerName name(PreparedRead read, Selection rows, List<?> variant) {
    AnswerName ofRows = read.name();
    if (ofRows == null || ofRows.validator() == null) {
      return null;
    }
    validator = ofRows.validator();
    List<Set<String>> networks = plan.owners().stream().map(Owner::networks).toList();
    // The name of the rows does not cover the records of this cluster's stations.
    long commit = own.isPresent() ? read.commit() : 0;
    String text =
        DependentRead.hash(
            Stream.of("owners", ofRows.text(), rows, networks, own, commit, variant));
    return new AnswerName(text, false, ofRows.deadlineNanos(), ofRows.validator());
  }

  private static final class StandIn extends ForwardingRead {
    private final @Nullable AnswerName name;

    StandIn(PreparedRead rows, @Nullable AnswerName name) {
      super(rows);
      this.name = name;
    }

    @Override
    public @Nullable AnswerName name() {
      return name;
    }

    @Override
    public Future<AnswerStream> begin() {
      return Future.failedFuture(new IllegalStateException("the owners send no rows"));
    }
  }
}
