package org.mesohub.query.context;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.CountedResult;
import org.mesohub.api.PeerOutcome;
import org.mesohub.storage.scan.AnswerBatch;

/**
 * A result whose peers' outcomes are recorded when it begins, and before every batch is returned.
 */
final class RecordedResult extends CountedResult {
  private final ReadContext context;

  private RecordedResult(AnswerStream result, ReadContext context) {
    super(result);
    this.context = context;
  }

  /** Closes the result and throws if the context does not accept a failure. */
  static AnswerStream of(AnswerStream result, ReadContext context) {
    var recorded = new RecordedResult(result, context);
    recorded.record();
    return recorded;
  }

  private void record() {
    try {
      context.record(delegate.peers());
    } catch (RuntimeException e) {
      delegate.close();
      throw e;
    }
  }

  @Override
  public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
    Future<@Nullable T> next = super.next(encode);
    return next.compose(batch -> {
      record();
      return next;
    });
  }

  @Override
  public List<PeerOutcome> peers() {
    return context.notices().with(delegate.peers());
  }
}
