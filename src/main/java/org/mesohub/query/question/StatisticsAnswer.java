package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.function.Supplier;
import org.mesohub.api.PreparedRead;
import org.mesohub.weather.statistics.StatisticsRequest;
import org.mesohub.weather.statistics.Workspace;

/** Statistics or indices, planned but not yet read. */
public interface StatisticsAnswer {
  /** Of indices, the request for their daily statistics. */
  StatisticsRequest request();

  /** The read for {@link #open}. Its name is that of the statistics. */
  Future<PreparedRead> prepare();

  /**
   * @param read from {@link #prepare}; the caller closes it
   * @param workspaces they are closed with the result
   */
  StatisticsResult open(Vertx vertx, PreparedRead read, Supplier<Workspace> workspaces);
}
