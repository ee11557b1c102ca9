package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.mesohub.Internal;
import org.mesohub.analysis.Owners.Owner;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.quality.check.Unchecked;
import org.mesohub.query.Selection;
import org.mesohub.read.ReadContext;
import org.mesohub.routing.Scope;
import org.mesohub.statistics.StatisticsOptions;
import org.mesohub.statistics.StatisticsRequest;
import org.mesohub.statistics.index.IndexRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides a question among the owners of its networks and this cluster, and merges their results.
 * It is the same step at the cluster that the client called and at a hub. Any failure means that
 * the result has to be computed from rows.
 *
 * @param shownAs the name of each network at the cluster that the client called
 * @param done the caller must complete it; that cancels the work and releases its memory
 */
@Internal(shared = true)
public record Gathering(
    Answerer answerer, UnaryOperator<String> shownAs, CompletableFuture<?> done) {
  private static final Logger LOG = LoggerFactory.getLogger(Gathering.class);

  /**
   * Has the owners of partners' networks answer a client's question, and records their notices.
   * Empty if it concerns none, or if the result has to be computed from rows, which then also
   * reports any failure.
   *
   * @param question with its selection resolved
   * @param gone cancels it when it completes
   * @param finish makes the answer; throws if the results do not suffice
   */
  static <T> Future<Optional<T>> answer(
      Answerer answerer,
      Question question,
      CompletableFuture<?> gone,
      Function<StationResults, T> finish) {
    ReadContext context = answerer.context();
    if (context.scope() == Scope.LOCAL || question.asOfCommit() != 0) {
      return Future.succeededFuture(Optional.empty());
    }
    var done = new CompletableFuture<Void>();
    gone.thenRun(() -> done.complete(null));
    Function<StationResults, T> recorded =
        results -> {
          T answer = finish.apply(results);
          context.record(results.peers);
          context.notices().addAll(results.notices);
          return answer;
        };
    return context
        .hasPeers()
        .compose(
            any ->
                any
                    ? new Gathering(answerer, network -> network, done)
                        .forClient(question.selecting(context.canonical(question.selection())))
                    : Future.succeededFuture(Optional.empty()))
        .map(results -> results.map(recorded))
        .otherwise(
            failure -> {
              LOG.debug("a question is answered from rows", failure);
              return Optional.empty();
            })
        .andThen(answered -> done.complete(null));
  }

  private Future<Optional<StationResults>> forClient(Question question) {
    return owners(question)
        .compose(
            owners -> {
              if (owners.isEmpty()) {
                return Future.succeededFuture(Optional.empty());
              }
              // The table of an overview adds this cluster's stations by itself.
              Future<Optional<Selection>> own =
                  question instanceof Question.Overview
                      ? Future.succeededFuture(Optional.empty())
                      : ownSelection(question.selection());
              return own.compose(rows -> ofAll(question, owners, rows)).map(Optional::of);
            });
  }

  /**
   * Plans the answer to a peer.
   *
   * @param question with the stored names of networks
   */
  public Future<PreparedResults> forPeer(Question question) {
    return owners(question)
        .compose(
            owners ->
                ownSelection(question.selection())
                    .compose(
                        own ->
                            owners.isEmpty() && own.isPresent()
                                ? ownPart(question.selecting(own.get()))
                                : Future.succeededFuture(
                                    PreparedResults.unnamed(() -> ofAll(question, owners, own)))));
  }

  private Future<List<Owner>> owners(Question question) {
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
    long now = statistics.nowMicros();
    StatisticsOptions asked = statistics.options();
    StatisticsOptions options =
        asked.indices.isEmpty() ? asked : new IndexRequest(asked, now).statistics();
    TimeRange range = new StatisticsRequest(options, now).query().selection().range();
    return asked.selection.withRange(options.empty ? TimeRange.ALL : range);
  }

  private Future<StationResults> ofAll(
      Question question, List<Owner> owners, Optional<Selection> own) {
    if (question.poolsNetworks() && owners.size() + own.stream().count() > 1) {
      throw Owners.declined("the stations of several clusters have to be pooled");
    }
    var parts = new ArrayList<Future<StationResults>>();
    for (Owner owner : owners) {
      parts.add(
          owner.ask(
              question.selecting(within(question.selection(), owner.networks())), shownAs, done));
    }
    own.ifPresent(
        rows -> parts.add(ownPart(question.selecting(rows)).compose(PreparedResults::run)));
    return merged(parts);
  }

  private Future<PreparedResults> ownPart(Question question) {
    return new OwnResults(answerer, shownAs, done).prepare(question);
  }

  private static Selection within(Selection all, Set<String> networks) {
    var selected = new HashSet<>(networks);
    if (!all.namedNetworks().isEmpty()) {
      selected.retainAll(all.namedNetworks());
    }
    return all.withNetworks(selected);
  }

  /** Empty if this cluster has no selected network, or none of the named stations. */
  private Future<Optional<Selection>> ownSelection(Selection all) {
    ReadContext local = answerer.context().aside().local();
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
}
