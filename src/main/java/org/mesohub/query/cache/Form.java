package org.mesohub.query.cache;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.storage.scan.AnswerBatch;

/** A response encoder: turns one query result into messages. */
public interface Form {
  /**
   * A kind of messages.
   *
   * @param name answers with the same rows have the same messages in forms with the same name
   * @param make makes a form for one answer
   */
  record Kind(String name, Supplier<Form> make) {}

  /** What comes before the rows; no messages when nothing does. */
  Future<List<Buffer>> head(AnswerStream answer);

  /** Messages with some rows; called on a worker, by one thread at a time. */
  List<Buffer> rows(AnswerBatch batch);

  /**
   * Rows after which {@link #rows} may be cut, so that pages are short enough to be kept: it is
   * called with some of the rows again then.
   */
  default int step() {
    return Integer.MAX_VALUE;
  }

  /** What comes after the rows; null when nothing does. */
  @Nullable Buffer end(AnswerStream answer);
}
