package org.mesohub.analysis;

import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead;
import org.mesohub.hash.Sha256;
import org.mesohub.observation.Column;
import org.mesohub.query.AnswerBatch;
import org.mesohub.query.AnswerHeader;
import org.mesohub.query.BatchConsumer;
import org.mesohub.query.derived.Derivation;

/**
 * A read whose result also depends on a station list, and which may derive variables.
 *
 * @param variant everything beside the rows that the result depends on
 * @param listPeers the outcomes of the clusters that were asked for stations
 * @param derivation made from the columns of the rows; null to pass them on unchanged
 */
record DependentRead(
    PreparedRead rows,
    String variant,
    List<PeerOutcome> listPeers,
    @Nullable Function<List<Column>, Derivation> derivation)
    implements PreparedRead {

  private static final String NO_INTERVALS =
      " did not list its stations, so statistics ignore their recorded intervals and zones; try again";

  /** For a failed list that was needed only for recorded intervals: the result gets a warning. */
  static PeerOutcome withoutIntervals(PeerOutcome peer) {
    return new PeerOutcome(peer.cluster(), PeerOutcome.State.OK, 0, "")
        .withWarning("cluster " + peer.cluster() + NO_INTERVALS);
  }

  private static boolean hasFailed(PeerOutcome list) {
    return list.isIncomplete() || list.warning().endsWith(NO_INTERVALS);
  }

  static String hash(Stream<?> parts) {
    MessageDigest digest = Sha256.newDigest();
    parts.forEach(part -> digest.update((part + "\n").getBytes(StandardCharsets.UTF_8)));
    return HexFormat.of().formatHex(digest.digest());
  }

  @Override
  public long commit() {
    return rows.commit();
  }

  @Override
  public @Nullable AnswerName name() {
    AnswerName name = rows.name();
    return name == null || listPeers.stream().anyMatch(DependentRead::hasFailed)
        ? null
        : new AnswerName(
            name.text() + " " + variant, name.lasting(), name.deadlineNanos(), name.validator());
  }

  @Override
  public Future<AnswerStream> begin() {
    return rows.begin()
        .map(
            answer -> {
              try {
                return new Result(
                    answer,
                    derivation == null ? null : derivation.apply(answer.header().columns()));
              } catch (RuntimeException e) {
                answer.close();
                throw e;
              }
            });
  }

  @Override
  public void close() {
    rows.close();
  }

  private final class Result extends ForwardingResult {
    private final @Nullable Derivation derivation;

    Result(AnswerStream input, @Nullable Derivation derivation) {
      super(input);
      this.derivation = derivation;
    }

    @Override
    public AnswerHeader header() {
      return derivation == null
          ? delegate.header()
          : new AnswerHeader(delegate.header().commit(), derivation.columns());
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {
      Derivation derive = derivation;
      if (derive == null) {
        return delegate.next(encode);
      }
      return delegate.next(
          encode instanceof BatchConsumer<T> consumer
              ? consumer.after(derive::select)
              : batch -> encode.apply(derive.select(batch)));
    }

    @Override
    public List<PeerOutcome> peers() {
      var peers = new LinkedHashMap<String, PeerOutcome>();
      delegate.peers().forEach(peer -> peers.put(peer.cluster(), peer));
      for (PeerOutcome list : listPeers) {
        PeerOutcome read = peers.get(list.cluster());
        if (list.isIncomplete()) {
          peers.put(list.cluster(), list);
        } else if (hasFailed(list)
            && read != null
            && !read.isIncomplete()
            && read.copyMicros() == 0) {
          peers.put(list.cluster(), read.withWarning(list.warning()));
        }
      }
      return List.copyOf(peers.values());
    }
  }
}
