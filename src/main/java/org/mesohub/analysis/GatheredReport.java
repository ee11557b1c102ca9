package org.mesohub.analysis;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.notice.Notice;
import org.mesohub.read.Notices;
import org.mesohub.report.Report;
import org.mesohub.statistics.Workspace;

/** A report that the owner of its station has made. */
record GatheredReport(Report report, List<PeerOutcome> owners, Notices notices)
    implements ReportAnswer {
  /** Throws unless the results have one report. The read of rows explains any other number. */
  static GatheredReport of(StationResults results, Notices notices) {
    if (results.reports.size() != 1) {
      throw Owners.declined("the id is not that of one station");
    }
    return new GatheredReport(results.reports.get(0), results.peers, notices);
  }

  @Override
  public Future<PreparedRead> prepare() {
    return Future.succeededFuture(
        PreparedRead.unnamed(() -> Future.failedFuture("the report is finished")));
  }

  @Override
  public ReportAnswer.Result open(Vertx vertx, PreparedRead read, Supplier<Workspace> workspaces) {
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

  @Override
  public List<PeerOutcome> peers() {
    return notices.with(owners);
  }
}
