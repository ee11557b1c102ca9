package org.mesohub.node.coordination;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.mesohub.grpc.PeerNode;
import org.mesohub.proto.internal.v1.ProbeResponse;
import org.mesohub.support.tls.TlsDiagnosis;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has a member and every responding voter probe each other's ports. Thread-safe. */
final class MemberCheck {
  private static final Logger LOG = LoggerFactory.getLogger(MemberCheck.class);
  private static final long RETRY_MS = 500;

  /** How long a pass is valid: it must last until the member's next request to join. */
  private static final long PASSED_MS = 15_000;

  private final Vertx vertx;
  private final Map<String, Future<ProbeResponse>> checks = new ConcurrentHashMap<>();
  private final Map<String, String> logged = new ConcurrentHashMap<>();

  MemberCheck(Vertx vertx) {
    this.vertx = vertx;
  }

  /**
   * Starts a check, or returns the running or recent one for this epoch of the roster. Never fails.
   *
   * @param voters by id; each is probed from the member only after all have reached the member
   */
  synchronized Future<ProbeResponse> of(
      String id, long epoch, PeerNode member, Map<String, PeerNode> voters) {
    String key = id + " " + epoch;
    Future<ProbeResponse> check = checks.get(key);
    if (check != null) {
      return check;
    }
    check = Future.succeededFuture(ProbeResponse.getDefaultInstance());
    for (var voter : voters.entrySet()) {
      check = check.compose(found -> next(found, voter.getKey(), voter.getValue(), id));
    }
    for (String voter : voters.keySet()) {
      check = check.compose(found -> next(found, id, member, voter));
    }
    checks.put(key, check);
    return check.onSuccess(found -> {
      String obstacle = found.getObstacle();
      if (!obstacle.equals(logged.put(id, obstacle)) && !obstacle.isEmpty()) {
        LOG.warn("the check of member {} failed: {}", id, obstacle);
      }
      vertx.setTimer(obstacle.isEmpty() ? PASSED_MS : RETRY_MS, timer -> checks.remove(key));
    });
  }

  private static Future<ProbeResponse> next(
      ProbeResponse found, String fromId, PeerNode from, String toId) {
    if (!found.getObstacle().isEmpty()) {
      return Future.succeededFuture(found);
    }
    String failed = fromId + " does not respond on its internal port (see its log): ";
    return from.probe(toId)
        .map(result -> result.toBuilder().mergeFrom(found))
        .otherwise(e -> found.toBuilder().setObstacle(failed + TlsDiagnosis.MEMBER.cause(e)))
        .map(ProbeResponse.Builder::build);
  }
}
