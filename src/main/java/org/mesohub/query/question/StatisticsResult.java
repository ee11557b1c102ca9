package org.mesohub.query.question;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import org.mesohub.api.PeerOutcome;
import org.mesohub.observation.notice.Notice;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.weather.statistics.Statistic;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.index.IndexColumn;

/**
 * The rows of statistics. At most one {@link #next} is in flight; everything else is available from
 * the first rows on.
 */
public interface StatisticsResult {
  /** Encodes the next rows on a worker; at the end there are none. */
  <T> Future<T> next(Function<List<StatisticsRow>, T> encode);

  /** The columns of the result's values. */
  List<Statistic> columns();

  /** Empty unless the result has indices. */
  List<IndexColumn> indexColumns();

  AnswerSources sources();

  List<PeerOutcome> peers();

  /** The values that failed a check and were left out. */
  long removedValues();

  /** Those that name the stations whose values were left out. */
  List<Notice> notices();

  /** Idempotent. */
  void close();
}
