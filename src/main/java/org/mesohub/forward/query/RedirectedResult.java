package org.mesohub.forward.query;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PeerOutcome;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.AnswerHeader;
import org.mesohub.query.AnswerSources;

/** A local result that refers the client to the other clusters in {@code peers}. */
public record RedirectedResult(AnswerStream result, List<PeerOutcome> peers)
    implements AnswerStream {
  @Override
  public AnswerHeader header() {
    return result.header();
  }

  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    return result.next(encode);
  }

  @Override
  public AnswerSources sources() {
    return result.sources();
  }

  @Override
  public void close() {
    result.close();
  }
}
