package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.weather.report.Report;
import org.mesohub.weather.statistics.Workspace;

/** A report, planned but not yet read. */
public interface ReportAnswer {
  /** The read for {@link #open}. Its name covers all that the report depends on. */
  Future<PreparedRead> prepare();

  /**
   * @param read from {@link #prepare}; the caller closes it
   * @param workspaces they are closed with the result
   */
  Result open(Vertx vertx, PreparedRead read, Supplier<Workspace> workspaces);

  /** The outcomes of the peers so far. */
  List<PeerOutcome> peers();

  /** One computation of the report. */
  interface Result {
    /** Reads all input, then assembles and encodes the report on a worker. Call it once. */
    <T> Future<T> encode(Function<Report, T> encoder);

    /** Idempotent. */
    void close();
  }
}
