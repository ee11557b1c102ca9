package org.mesohub.grpc.legacy;

import io.vertx.core.Future;
import java.util.List;
import java.util.stream.Collectors;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;

/**
 * Turns partial results into failures: legacy (2018) clients read no trailers, so the call itself
 * must fail.
 */
public final class LegacyPartialResults {
  /** Keeps the status message below the 8 KiB of metadata that gRPC clients accept. */
  private static final int CAUSE_CHARS_MAX = 1_500;

  private LegacyPartialResults() {}

  /**
   * Fails if any peer's part may be missing.
   *
   * @param localOnly how to request this cluster's part alone
   */
  public static Future<Void> check(List<PeerOutcome> peers, String localOnly) {
    String causes =
        peers.stream()
            .filter(PeerOutcome::isIncomplete)
            .map(peer -> "cluster %s %s (%s)".formatted(peer.cluster(), peer.state(), peer.text()))
            .collect(Collectors.joining(", "));
    return causes.isEmpty() ? Future.succeededFuture() : failure(causes, localOnly);
  }

  static Future<Void> failure(String cause, String localOnly) {
    return Future.failedFuture(
        ApiException.unavailable(
            "INCOMPLETE: %s; retry later, or %s to read this cluster only"
                .formatted(
                    cause.substring(0, Math.min(cause.length(), CAUSE_CHARS_MAX)), localOnly)));
  }
}
