package org.mesohub.query.question;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import org.mesohub.api.ApiException;
import org.mesohub.weather.statistics.Stage;
import org.mesohub.weather.statistics.StatisticsRow;
import org.mesohub.weather.statistics.Workers;
import org.mesohub.weather.statistics.Workspace;

/** Passes statistics through a {@link Stage}. At most one {@link #next} is in flight. */
final class StagedRows {
  private static final int PAGE_ROWS = 1_024;

  /** Applies a function to the next statistics on a worker; at their end there are none. */
  interface Source {
    Future<Boolean> next(Function<List<StatisticsRow>, Boolean> take);
  }

  /** Creates a stage, which may use the workers and collect {@code bufferBytes} for them. */
  interface Factory {
    Stage create(Workers workers, long bufferBytes);
  }

  private final Vertx vertx;
  private final Stage stage;
  private final Workspace workspace;
  private Iterator<StatisticsRow> ready = Collections.emptyIterator();
  private boolean ended;
  private boolean hasRows;
  private volatile boolean closed;

  /**
   * @param workspace closed with this
   */
  StagedRows(Vertx vertx, Factory stage, Workspace workspace) {
    this.vertx = vertx;
    this.stage = stage.create(StatisticsStream.workers(vertx), workspace.bufferBytes());
    this.workspace = workspace;
  }

  /** Encodes the next rows on a worker; at the end there are none. */
  <T> Future<T> next(Source source, Function<List<StatisticsRow>, T> encode) {
    if (closed) {
      return Future.failedFuture(ApiException.unavailable("the request was cancelled"));
    }
    return ended || hasRows
        ? vertx.executeBlocking(() -> encode.apply(page()), false)
        : source.next(this::take).compose(taken -> next(source, encode));
  }

  private boolean take(List<StatisticsRow> rows) {
    ended = rows.isEmpty();
    ready = stage.add(rows);
    workspace.hold(stage.bytes());
    hasRows = ready.hasNext();
    return true;
  }

  private List<StatisticsRow> page() {
    var rows = new ArrayList<StatisticsRow>();
    while (rows.size() < PAGE_ROWS && ready.hasNext()) {
      rows.add(ready.next());
    }
    hasRows = ready.hasNext();
    return rows;
  }

  void close() {
    closed = true;
    workspace.close();
  }
}
