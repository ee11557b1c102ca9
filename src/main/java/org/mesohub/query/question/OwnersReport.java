package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.observation.notice.Notice;
import org.mesohub.query.context.Notices;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.statistics.Workspace;

/** A report that the owner of its station is to make. */
final class OwnersReport implements ReportAnswer {
  private final Gathering gathering;
  private final List<?> variant;
  private final Notices notices;
  private final Supplier<Future<ReportQuery>> fromRows;
  private volatile Supplier<List<PeerOutcome>> peers;

  /**
   * @param variant as in {@link Gathering#read}
   * @param fromRows plans it without the owner, should that fail
   */
  OwnersReport(
      Gathering gathering,
      List<?> variant,
      Notices notices,
      Supplier<Future<ReportQuery>> fromRows) {
    this.gathering = gathering;
    this.variant = variant;
    this.notices = notices;
    this.fromRows = fromRows;
    this.peers = notices::reported;
  }

  @Override
  public Future<PreparedRead> prepare() {
    return gathering.read(variant);
  }

  @Override
  public ReportAnswer.Result open(Vertx vertx, PreparedRead read, Supplier<Workspace> workspaces) {
    var closed = new CompletableFuture<Void>();
    return new ReportAnswer.Result() {
      @Override
      public <T> Future<T> encode(Function<Report, T> encoder) {
        return gathering
            .<ReportAnswer.Result>answer(
                closed,
                results -> finished(vertx, only(results)),
                () -> readRows(vertx, workspaces, closed))
            .compose(result -> result.encode(encoder));
      }

      @Override
      public void close() {
        closed.complete(null);
      }
    };
  }

  private ReportAnswer.Result finished(Vertx vertx, Report report) {
    return new ReportAnswer.Result() {
      @Override
      public <T> Future<T> encode(Function<Report, T> encoder) {
        return vertx.executeBlocking(
            () -> encoder.apply(report.withNotices(Notice.texts(notices.all()))), false);
      }

      @Override
      public void close() {}
    };
  }

  /** The read of rows explains any other number of reports than one. */
  private Report only(StationResults results) {
    if (results.reports.size() != 1) {
      throw Owners.declined("the id is not that of one station");
    }
    peers = () -> gathering.outcomes(results);
    return results.reports.get(0);
  }

  private Future<ReportAnswer.Result> readRows(
      Vertx vertx, Supplier<Workspace> workspaces, CompletableFuture<Void> closed) {

    return fromRows
        .get()
        .compose(query ->
            query
                .prepare()
                .map(read -> {
                  peers = query::peers;
                  closed.thenRun(read::close);
                  ReportAnswer.Result result = query.open(vertx, read, workspaces);
                  closed.thenRun(result::close);
                  return result;
                }));
  }

  @Override
  public List<PeerOutcome> peers() {
    return peers.get();
  }
}
