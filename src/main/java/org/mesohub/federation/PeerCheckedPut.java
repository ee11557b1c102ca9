package org.mesohub.federation;

import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.mesohub.api.NetworkScope;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerRules;
import org.mesohub.api.PutExtent;
import org.mesohub.api.PutFindings;
import org.mesohub.api.PutOutcome;
import org.mesohub.api.PutSession;
import org.mesohub.api.Reach;
import org.mesohub.api.routing.Scope;
import org.mesohub.federation.peer.NetworkOwners;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.rules.Overlaps;
import org.mesohub.observation.rules.Target;
import org.mesohub.observation.station.Change;
import org.mesohub.observation.station.Edit;

/**
 * A put with the warnings that need a knowledge of peers. It warns if it creates a network whose
 * bare name has meant a partner's. It also warns if a peer's adjustment covers its rows, since they
 * may be a download to which that was applied; only the peers that hold its days are queried, after
 * the commit.
 *
 * @param scope of the sender, who learns of no network outside it
 * @param before the networks in use when the put was opened
 */
record PeerCheckedPut(
    PutSession put, FederatedNode node, NetworkScope scope, NetworkOwners.Usage before)
    implements PutSession {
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
    return put.finish().compose(this::withTakenNames).compose(this::withAdjustments);
  }

  private Future<PutOutcome> withTakenNames(PutOutcome outcome) {
    // A put of station records has no extent, so it may concern any network.
    PutExtent extent = outcome.findings().extent();
    Set<String> networks = extent == null ? Set.of() : extent.rows().namedNetworks();
    NetworkOwners.Usage now = node.federation().owners().usage();
    boolean mayTakeName =
        networks.isEmpty()
            || networks.stream().anyMatch(name -> before.isVacant(name) || now.isVacant(name));
    if (outcome.commit() == 0 || !mayTakeName) {
      return Future.succeededFuture(outcome);
    }
    Predicate<String> isOfPut = name -> networks.isEmpty() || networks.contains(name);
    return node.federation()
        .refreshOwners()
        .map(after -> warned(outcome, after.takenSince(before).stream().filter(isOfPut).toList()));
  }

  private PutOutcome warned(PutOutcome outcome, List<String> taken) {
    Predicate<String> visible = node.visible(scope);
    PutFindings findings = outcome.findings();
    for (String name : taken) {
      List<String> hidden = node.federation().owners().namesakes(name, visible, false);
      if (visible.test(name) && !hidden.isEmpty()) {
        findings =
            findings.withWarning(
                "network '%1$s' now exists in this cluster, so requests for '%1$s' no longer read a partner's network; to read that, name %2$s"
                    .formatted(name, String.join(" or ", hidden)));
      }
    }
    return outcome.with(findings);
  }

  private Future<PutOutcome> withAdjustments(PutOutcome outcome) {
    PutExtent extent = outcome.findings().extent();
    if (extent == null
        || extent.rows().range().fromMicros()
            > System.currentTimeMillis() * 1_000 - PutExtent.FRESH_MICROS) {
      return Future.succeededFuture(outcome);
    }
    NodeApi federated = node.reaching(new Reach(Scope.AUTO, System.nanoTime() + TIMEOUT_NANOS));
    return Future.succeededFuture(extent.rows())
        .compose(node::mayHavePeerEdits)
        .compose(needsPeers ->
            needsPeers
                ? PeerRules.adjustments(federated, extent.rows())
                : Future.succeededFuture(List.<Edit>of()))
        .map(edits ->
            edits.stream()
                .filter(edit ->
                    extent.columns().stream()
                        .anyMatch(
                            edit.change() instanceof Change.Rule rule
                                ? Target.of(rule)::covers
                                : Target::isCounter))
                .findFirst()
                .map(Overlaps::putWarning))
        .timeout(TIMEOUT_NANOS, TimeUnit.NANOSECONDS)
        .otherwise(failure -> Optional.of(Notice.warning(PeerRules.notCompared(failure))))
        .map(warning -> warning.map(outcome.findings()::with).map(outcome::with).orElse(outcome));
  }
}
