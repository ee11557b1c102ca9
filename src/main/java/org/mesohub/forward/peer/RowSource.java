package org.mesohub.forward.peer;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.query.AnswerBatch;

/**
 * An asynchronous stream of one cluster's rows. At most one {@link #next} in flight; confined to
 * one context.
 */
public interface RowSource {
  /** Columns of all batches, by position. */
  List<Column> columns();

  /** The next batch; null at the end. */
  Future<@Nullable AnswerBatch> next();

  /** Cancels the stream and releases its resources. Idempotent. */
  void close();
}
