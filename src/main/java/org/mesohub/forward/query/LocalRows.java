package org.mesohub.forward.query;

import io.vertx.core.Future;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.forward.peer.RowSource;
import org.mesohub.observation.Column;
import org.mesohub.query.AnswerBatch;

/** The row source of this cluster; its rows carry the cluster's name. */
final class LocalRows implements RowSource {
  private final AnswerStream result;
  private final String cluster;

  LocalRows(AnswerStream result, String cluster) {
    this.result = result;
    this.cluster = cluster;
  }

  @Override
  public List<Column> columns() {
    return result.header().columns();
  }

  @Override
  public Future<@Nullable AnswerBatch> next() {
    return result.next(this::qualify);
  }

  private AnswerBatch qualify(AnswerBatch batch) {
    return batch.origin() == null
        ? batch
        : new AnswerBatch(
            batch.rows(),
            batch.flags(),
            PeerRows.qualify(batch.origins(), cluster),
            batch.origin(),
            batch.sources());
  }

  @Override
  public void close() {
    result.close();
  }
}
