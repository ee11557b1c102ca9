package org.mesohub.federation.query;

import io.vertx.core.Future;
import java.util.List;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.PeerOutcome;

/** A local result that refers the client to the other clusters in {@code peers}. */
public final class RedirectedResult extends ForwardingResult {
  private final List<PeerOutcome> peers;

  public RedirectedResult(AnswerStream result, List<PeerOutcome> peers) {
    super(result);
    this.peers = peers;
  }

  @Override
  public List<PeerOutcome> peers() {
    return peers;
  }

  @Override
  public Future<Long> count() {
    return Future.succeededFuture(0L);
  }
}
