package org.mesohub.analysis;

import io.vertx.core.Future;
import java.util.function.Supplier;
import org.mesohub.Internal;
import org.mesohub.api.PreparedRead;
import org.mesohub.concurrent.Futures;

/**
 * The results of a question, planned but not computed.
 *
 * @param read its name, if it has one, is that of the results; whoever takes them closes it
 */
@Internal(shared = true)
public record PreparedResults(PreparedRead read, Supplier<Future<StationResults>> compute) {
  /** Results that must not be shared between requests. */
  static PreparedResults unnamed(Supplier<Future<StationResults>> compute) {
    return new PreparedResults(
        PreparedRead.unnamed(() -> Future.failedFuture("the results have no single read")),
        compute);
  }

  /** Computes them, and closes their read. */
  Future<StationResults> run() {
    return Futures.attempt(compute).andThen(ended -> read.close());
  }
}
