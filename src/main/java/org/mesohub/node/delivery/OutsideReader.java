package org.mesohub.node.delivery;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.Caller;
import org.mesohub.api.FederationApi;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.ResultDrain;
import org.mesohub.api.StationEdits;
import org.mesohub.api.routing.AccessRules;
import org.mesohub.api.routing.Grant;
import org.mesohub.api.routing.Ticket;
import org.mesohub.observation.Column;
import org.mesohub.observation.QualifiedName;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.StationSelector;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.ChangeCode;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.query.question.Answerer;
import org.mesohub.query.question.Owners;
import org.mesohub.query.question.Question;
import org.mesohub.query.question.ReportAnswer;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.Groups;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.Selection;
import org.mesohub.support.concurrent.Futures;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.report.ReportRequest;

/**
 * Reads one snapshot of this cluster for a recipient, who gets what visitors would. Every read of a
 * delivery goes through it. Blocks.
 */
final class OutsideReader implements AutoCloseable {
  private static final Caller CALLER = new Caller("(deliveries)", Long.MAX_VALUE);

  private final DeliveryParts parts;
  private final Selection selection;
  private final Notices notices = Notices.acceptingFailures();
  private final ReadContext inside;
  private final ReadContext context;
  private final Runnable release;
  private @Nullable List<StationInfo> stations;

  /**
   * Fails as FORBIDDEN unless all the networks may leave the organisation.
   *
   * @param asked names its networks
   */
  OutsideReader(DeliveryParts parts, Selection asked) {
    this.parts = parts;
    this.inside = context(parts, CALLER, notices);
    this.selection = inside.canonical(asked);
    selection.networks().forEach(network -> requirePassable(parts.federation(), network));
    this.context =
        context(parts, CALLER.within(NetworkScope.of(selection.networks())).asOutsider(), notices);
    this.release = context.hold();
  }

  private static ReadContext context(DeliveryParts parts, Caller caller, Notices notices) {
    return ReadContext.of(parts.node(), parts.federation(), caller, Duration.ZERO, notices);
  }

  /**
   * The networks that a selection names, or else the own ones in which it has stations now. A
   * delivery keeps them, so that no later network reaches its recipient.
   */
  static Set<String> networksOf(DeliveryParts parts, Selection asked) {
    ReadContext inside = context(parts, CALLER, Notices.acceptingFailures());
    Set<String> named = inside.canonical(asked).namedNetworks();
    if (named.isEmpty()) {
      return stations(parts, inside, inside, asked).stream()
          .map(one -> one.key().network())
          .filter(network -> !QualifiedName.isQualified(network))
          .collect(Collectors.toSet());
    }
    Set<String> stored = parts.await(inside::networks);
    for (String network : named) {
      requirePassable(parts.federation(), network);
      if (QualifiedName.isQualified(network) && !stored.contains(network)) {
        throw ApiException.invalid(ChangeCode.NO_COPY_TO_DELIVER.of(network));
      }
    }
    return named;
  }

  private static void requirePassable(FederationApi federation, String network) {
    AccessRules rules = federation.shares();
    boolean granted =
        QualifiedName.isQualified(network)
            ? rules.received().getOrDefault(network, Set.of()).contains(Grant.FORWARD)
            : federation.announced().stream()
                .filter(joint -> joint.network().equals(network))
                .allMatch(joint -> joint.grants().contains(Grant.FORWARD));
    if (!granted) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN, ChangeCode.DELIVERY_NOT_GRANTED.of(network));
    }
    if (rules.policy().denied(List.of(Ticket.ANONYMOUS)).contains(network)) {
      throw new ApiException(
          ApiException.Reason.FORBIDDEN,
          "a sharing policy keeps the network %s from outside readers; make the policy public, or deliver another network"
              .formatted(network));
    }
  }

  /** The columns in which the selected stations store a heading of their files now. */
  Set<Column> columnsOf(String heading) {
    StationEdits records = parts.node().calledBy(CALLER).edits();
    var columns = new HashSet<Column>();
    stations()
        .forEach(one ->
            columns.addAll(parts.await(() -> records.columnsOf(one.key(), heading, parts.now()))));
    return columns;
  }

  /** With the present names of its networks. */
  Selection selection() {
    return selection;
  }

  /** The selection of some of the {@link #stations}, of which there must be one. */
  Selection only(Collection<StationKey> some) {
    return selection
        .withGroups(Groups.NONE)
        .withStations(
            some.stream().map(key -> new StationSelector(key.network(), key.station())).toList());
  }

  /** The selected stations, whatever their rows, in key order. */
  List<StationInfo> stations() {
    if (stations == null) {
      stations = stations(parts, inside, context, selection);
    }
    return stations;
  }

  /** An administrator has chosen the groups, so they may be of private attributes. */
  private static List<StationInfo> stations(
      DeliveryParts parts, ReadContext inside, ReadContext reader, Selection asked) {
    Selection keys = asked.withRange(TimeRange.ALL).filteredBy(null, List.of());
    return parts.await(
        () -> inside.select(keys, 0).compose(found -> reader.stations(found.selection())));
  }

  /**
   * Reads rows in key order, and returns their columns.
   *
   * @param wantsMore takes each batch, on another thread, until it returns false
   */
  List<Column> read(Question.OfRows question, Predicate<AnswerBatch> wantsMore) {
    var ended = new AtomicBoolean();
    // The result reads ahead, so it may offer batches after the last one that was wanted.
    Function<AnswerBatch, Optional<Boolean>> step =
        batch -> {
          ended.set(ended.get() || !wantsMore.test(batch));
          return ended.get() ? Optional.of(true) : Optional.empty();
        };
    return parts.await(() ->
        (question instanceof Question.Latest latest
                ? answerer().latest(latest)
                : answerer().rows((Question.Rows) question))
            .compose(read -> read.begin().andThen(begun -> read.close()))
            .compose(result ->
                ResultDrain.first(result, step)
                    .andThen(done -> result.close())
                    .map(result.header().columns())));
  }

  /**
   * As {@link #read}, at an earlier commit. It reads nothing if the history has expired, or if a
   * station's earlier values are withheld from outsiders.
   */
  List<Column> readAsOf(long commit, Question.Rows question, Predicate<AnswerBatch> wantsMore) {
    Query past = question.query().toBuilder().asOfCommit(commit).build();
    try {
      return read(new Question.Rows(past, question.derive()), wantsMore);
    } catch (ApiException e) {
      if (e.reason() == ApiException.Reason.INVALID
          || e.reason() == ApiException.Reason.FORBIDDEN) {
        return List.of();
      }
      throw e;
    }
  }

  /** Null if the station has no values in the period. */
  byte @Nullable [] report(ReportRequest request, Function<Report, byte[]> render) {
    try {
      return parts.await(() ->
          answerer()
              .report(new Question.Report(request))
              .compose(answer -> answer.prepare().compose(read -> encode(answer, read, render))));
    } catch (ApiException e) {
      if (e.reason() == ApiException.Reason.NOT_FOUND) {
        return null;
      }
      throw e;
    }
  }

  private Future<byte[]> encode(
      ReportAnswer answer, PreparedRead read, Function<Report, byte[]> render) {
    return Futures.attempt(
            () -> {
              ReportAnswer.Result result =
                  answer.open(parts.context().owner(), read, parts.workspaces());
              return result.encode(render).andThen(done -> result.close());
            })
        .andThen(done -> read.close());
  }

  private Answerer answerer() {
    return new Answerer(context, parts.workspaces(), parts.networks(), Owners.NONE);
  }

  /** What the reads so far could not find. */
  List<Notice> warnings() {
    return notices.warnings();
  }

  @Override
  public void close() {
    release.run();
  }
}
