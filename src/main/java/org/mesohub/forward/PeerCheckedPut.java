package org.mesohub.forward;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerAdjustments;
import org.mesohub.api.PutExtent;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.api.Reach;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.quality.Overlaps;
import org.mesohub.quality.Target;
import org.mesohub.routing.Scope;
import org.mesohub.station.Change;
import org.mesohub.station.Edit;

/**
 * A put that warns if a peer's adjustment covers its rows, since they may be a download to which
 * that was applied. Only the peers that hold its days are queried, after the commit.
 */
record PeerCheckedPut(PutSession put, FederatedNode node) implements PutSession {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);

  @Override
  public Future<Void> bytes(byte[] data, int from, int length) {
    return put.bytes(data, from, length);
  }

  @Override
  public Future<Void> message(byte[] data) {
    return put.message(data);
  }

  @Override
  public Future<Void> announce(int bytes) {
    return put.announce(bytes);
  }

  @Override
  public Future<Void> batch(ObservationBatch rows) {
    return put.batch(rows);
  }

  @Override
  public void cancel() {
    put.cancel();
  }

  @Override
  public Future<PutOutcome> finish() {
    return put.finish().compose(this::checked);
  }

  private Future<PutOutcome> checked(PutOutcome outcome) {
    PutExtent extent = outcome.findings().extent();
    if (extent == null
        || extent.rows().range().fromMicros()
            > System.currentTimeMillis() * 1_000 - PutExtent.FRESH_MICROS) {
      return Future.succeededFuture(outcome);
    }
    NodeApi federated = node.reaching(new Reach(Scope.AUTO, System.nanoTime() + TIMEOUT_NANOS));
    return Future.succeededFuture(extent.rows())
        .compose(node::mayHavePeerEdits)
        .compose(
            needsPeers ->
                needsPeers
                    ? PeerAdjustments.of(federated, extent.rows())
                    : Future.succeededFuture(List.<Edit>of()))
        .map(
            edits ->
                edits.stream()
                    .filter(
                        edit ->
                            extent.columns().stream()
                                .anyMatch(
                                    edit.change() instanceof Change.Rule rule
                                        ? Target.of(rule)::covers
                                        : Target::isCounter))
                    .findFirst()
                    .map(Overlaps::putWarning))
        .timeout(TIMEOUT_NANOS, TimeUnit.NANOSECONDS)
        .otherwise(failure -> Optional.of(PeerAdjustments.notCompared(failure)))
        .map(
            warning ->
                warning.map(outcome.findings()::withWarning).map(outcome::with).orElse(outcome));
  }
}
