package org.mesohub.http.body;

import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.http.Completeness;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.AnswerHeader;
import org.mesohub.query.AnswerSources;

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
              var checked = new Checked(answer, completeness);
              checked.check();
              return checked;
            });
  }

  @Override
  public void close() {
    read.close();
  }

  private record Checked(AnswerStream answer, Completeness completeness) implements AnswerStream {
    void check() {
      try {
        completeness.check(answer.peers());
      } catch (ApiException e) {
        answer.close();
        throw e;
      }
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      Future<@Nullable T> next = answer.next(encode);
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
      answer.peers().forEach(peer -> peers.put(peer.cluster(), peer));
      completeness.missing().forEach(peer -> peers.put(peer.cluster(), peer));
      return List.copyOf(peers.values());
    }

    @Override
    public AnswerHeader header() {
      return answer.header();
    }

    @Override
    public Future<Long> count() {
      return answer.count();
    }

    @Override
    public AnswerSources sources() {
      return answer.sources();
    }

    @Override
    public void close() {
      answer.close();
    }
  }
}
