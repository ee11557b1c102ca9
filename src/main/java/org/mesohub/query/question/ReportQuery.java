package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi.StationInfo;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.StationEdits;
import org.mesohub.api.access.NetworkDescriptions;
import org.mesohub.api.access.NetworkView;
import org.mesohub.observation.Day;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.ReadCode;
import org.mesohub.observation.station.Approval;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.query.context.Notices;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.Selection;
import org.mesohub.storage.scan.StationTimeline;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.report.ReportRequest;
import org.mesohub.weather.report.ReportStation;
import org.mesohub.weather.statistics.StationZones;
import org.mesohub.weather.statistics.StatisticsOptions;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workspace;

/** Reads the daily statistics and the rules of a station, and assembles its report. */
final class ReportQuery implements ReportAnswer {
  /** The heap of a row of statistics, with its share of the figures that are made of it. */
  private static final long ROW_BYTES = 400;

  private final ReadContext context;
  private final Subject subject;

  /** Gives the cache key. It is not read, but contains the {@link ReportRequest#reads}. */
  private final StatisticsQuery record;

  /** The zone of the station's days. */
  private final ZoneId zone;

  private volatile List<PeerOutcome> readPeers = List.of();

  /** Everything besides rows and rules that a report depends on; part of its cache key. */
  private record Subject(
      ReportRequest request,
      ReportStation site,
      NetworkDescription network,
      String view,
      ReportFindings findings) {}

  private ReportQuery(ReadContext context, Subject subject, StatisticsQuery record, ZoneId zone) {
    this.context = context;
    this.subject = subject;
    this.record = record;
    this.zone = zone;
  }

  /**
   * Throws NOT_FOUND if the station is unknown, or UNAVAILABLE if a failed peer may have it.
   *
   * @param listed the stations of {@link ReportRequest#selection}
   */
  static Future<ReportQuery> of(
      ReadContext context,
      ReportRequest request,
      List<StationInfo> listed,
      NetworkDescriptions networks,
      Supplier<Workspace> workspaces) {
    List<String> failed = context.notices().failures().stream().map(PeerOutcome::cluster).toList();
    if (!failed.isEmpty() && listed.stream().noneMatch(one -> one.rows() > 0)) {
      throw new ApiException(
          ApiException.Reason.UNAVAILABLE,
          ReadCode.STATION_UNAVAILABLE.of(failed, request.station()));
    }
    NetworkView view = context.view();
    ReportStation site = found(() -> station(request, listed));
    NetworkDescription network = networks.of(site.key().network(), view);
    StatisticsOptions options = request.statistics(site);
    ZoneId zone =
        StationZones.of(options.zone, site.key(), site.timeline().at(site.rows().toMicros() - 1));
    Selection checked = site.selection().withRange(request.range(zone));

    // Only the end of a record within reach of the period decides whether an event is ongoing.
    long end = Math.min(site.rows().toMicros(), checked.range().toMicros() + 3 * Day.MICROS);
    return ReportFindings.of(
            context,
            checked,
            request.asOfCommit(),
            request.units(),
            view.key() + " " + end,
            workspaces)
        .map(findings -> new Subject(request, site, network, view.key(), findings))
        .compose(subject ->
            StatisticsQuery.of(context, new Question.Statistics(options, request.nowMicros()))
                .map(record -> new ReportQuery(context, subject, record, zone)));
  }

  /** The one listed station that has rows; throws as {@link ReportRequest#only} does. */
  private static ReportStation station(ReportRequest request, List<StationInfo> listed) {
    return request.only(
        listed.stream().filter(one -> one.rows() > 0).map(ReportQuery::site).toList(),
        !listed.isEmpty());
  }

  private static ReportStation site(StationInfo info) {
    var rows = new TimeRange(info.firstMicros(), info.lastMicros() + 1);
    var timeline = StationTimeline.of(info.history(), info.description(), info.places());
    return new ReportStation(
        info.key(),
        info.description(),
        rows,
        timeline,
        info.variables(),
        Approval.in(info.history()));
  }

  private static <T> T found(Supplier<T> step) {
    try {
      return step.get();
    } catch (ReportRequest.NoDataException e) {
      throw new ApiException(ApiException.Reason.NOT_FOUND, e.notice());
    }
  }

  @Override
  public Future<PreparedRead> prepare() {
    String variant = DependentRead.hash(Stream.of(subject));
    return record.prepare().map(read -> new DependentRead(read, variant, null));
  }

  @Override
  public Result open(Vertx vertx, PreparedRead read, Supplier<Workspace> workspaces) {
    return new Result(vertx, read, workspaces);
  }

  @Override
  public List<PeerOutcome> peers() {
    return context.notices().with(readPeers);
  }

  final class Result implements ReportAnswer.Result {
    private final Vertx vertx;
    private final Supplier<Workspace> workspaces;
    private final @Nullable AnswerName name;
    private final long commit;
    private final Workspace memory;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final List<StatisticsRow> rows = new ArrayList<>();
    private final List<StatisticsResult> finished = new ArrayList<>();

    private Result(Vertx vertx, PreparedRead read, Supplier<Workspace> workspaces) {
      this.vertx = vertx;
      this.workspaces = workspaces;
      this.name = read.name();
      long asOf = subject.request.asOfCommit();
      this.commit = asOf == 0 ? read.commit() : asOf;
      this.memory = workspaces.get();
    }

    @Override
    public <T> Future<T> encode(Function<Report, T> encoder) {
      long asOf = subject.request.asOfCommit();
      return SelectedStations.isCitable(
              context, subject.site.selection(), asOf, Stream.of(subject.site.key()))
          .compose(isCitable ->
              assemble(
                  network -> network,
                  isCitable ? commit : 0,
                  report ->
                      encoder.apply(report.withNotices(Notice.texts(context.notices().all())))));
    }

    /**
     * As {@link #encode}, but for another cluster: it leaves the notices in the context alone, and
     * names no commit.
     *
     * @param shownAs the reader's name for a network
     */
    <T> Future<T> withoutNotices(UnaryOperator<String> shownAs, Function<Report, T> encoder) {
      return assemble(shownAs, 0, encoder);
    }

    private <T> Future<T> assemble(
        UnaryOperator<String> shownAs, long cited, Function<Report, T> encoder) {
      StationKey key = subject.site.key();
      var shown = new StationKey(shownAs.apply(key.network()), key.station());
      Future<Void> read = Future.succeededFuture();
      for (StatisticsOptions options : subject.request.reads(subject.site, zone)) {
        read = read.compose(previous -> read(options));
      }
      return read.compose(drained -> rules())
          .compose(rules ->
              vertx.executeBlocking(() -> encoder.apply(report(rules, shown, cited)), false));
    }

    private Future<Void> read(StatisticsOptions options) {
      return StatisticsQuery.of(
              context, new Question.Statistics(options, subject.request.nowMicros()))
          .compose(query ->
              query
                  .prepare()
                  .compose(read -> {
                    closed.thenRun(read::close);
                    StatisticsResult statistics = query.open(vertx, read, workspaces);
                    closed.thenRun(statistics::close);
                    return drain(statistics);
                  }));
    }

    private Future<Void> drain(StatisticsResult statistics) {
      return statistics
          .next(this::add)
          .compose(more -> {
            if (more) {
              return drain(statistics);
            }
            finished.add(statistics);
            statistics.close();
            return Future.succeededFuture();
          });
    }

    private boolean add(List<StatisticsRow> page) {
      memory.hold(ROW_BYTES * (rows.size() + page.size()));
      return rows.addAll(page);
    }

    private Future<List<Edit>> rules() {
      var kinds = Change.Rule.KINDS;
      return context
          .edits(
              new StationEdits.Filter(subject.site.selection(), kinds, false, commit, any -> true))
          .map(entries -> entries.stream().map(StationEdits.Entry::edit).toList());
    }

    private Report report(List<Edit> rules, StationKey shown, long cited) {
      var sources = new AnswerSources();
      var peers = new LinkedHashMap<String, PeerOutcome>();
      for (StatisticsResult one : finished) {
        sources.include(one.sources());
        one.peers().forEach(peer -> peers.merge(peer.cluster(), peer, PeerOutcome::merge));
      }
      readPeers = List.copyOf(peers.values());
      if (name != null && name.validator() != null) {
        name.validator().observe(peers());
      }

      Notices notices = context.notices();
      // That notice is about the whole record, and the report names the doubtful days of its
      // period.
      notices.addAll(
          finished.stream()
              .flatMap(one -> one.notices().stream())
              .filter(one -> !ReadCode.DOUBTFUL_RAIN.equals(one.code()))
              .toList());
      notices.addAll(subject.findings.notices());
      var provenance =
          new Report.Provenance(
              subject.site,
              subject.network,
              rules,
              sources.list(),
              finished.stream().mapToLong(StatisticsResult::removedValues).sum(),
              notices.failures().stream().map(PeerOutcome::cluster).toList(),
              List.of(),
              subject.findings.events(),
              cited);
      try {
        return found(() -> Report.of(subject.request, rows, provenance, shown));
      } finally {
        rows.clear();
        memory.close();
      }
    }

    @Override
    public void close() {
      closed.complete(null);
      memory.close();
    }
  }
}
