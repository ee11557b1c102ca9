package org.mesohub.http.body;

import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.http.Completeness;
import org.mesohub.query.AnswerBatch;

/** A read whose peers' failures are checked when it begins and before every batch is returned. */
public record CheckedRead(PreparedRead read, Completeness completeness) implements PreparedRead {
  @Override
  public long commit() {
    return read.commit();
  }

  @Override
  public @Nullable AnswerName name() {
    return read.name();
  }

  @Override
  public Future<AnswerStream> begin() {
    return read.begin()
        .map(
            answer -> {
              var checked = new Checked(answer);
              checked.check();
              return checked;
            });
  }

  @Override
  public void close() {
    read.close();
  }

  private final class Checked extends ForwardingResult {
    Checked(AnswerStream result) {
      super(result);
    }

    void check() {
      try {
        completeness.check(delegate.peers());
      } catch (ApiException e) {
        delegate.close();
        throw e;
      }
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      Future<@Nullable T> next = delegate.next(encode);
      return next.compose(
          batch -> {
            check();
            return next;
          });
    }

    /** Includes clusters that failed earlier in the same response, as for its station list. */
    @Override
    public List<PeerOutcome> peers() {
      var peers = new LinkedHashMap<String, PeerOutcome>();
      delegate.peers().forEach(peer -> peers.put(peer.cluster(), peer));
      completeness.missing().forEach(peer -> peers.put(peer.cluster(), peer));
      return List.copyOf(peers.values());
    }
  }
}
