package org.mesohub.query.question;

import io.vertx.core.Future;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.PreparedRead;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.AnswerBatch;
import org.mesohub.storage.scan.AnswerHeader;
import org.mesohub.storage.scan.BatchConsumer;
import org.mesohub.storage.scan.derived.Derivation;
import org.mesohub.support.hash.Sha256;

/**
 * A read whose result also depends on a station list, and which may derive variables.
 *
 * @param variant everything beside the rows that the result depends on
 * @param derivation made from the columns of the rows; null to pass them on unchanged
 */
record DependentRead(
    PreparedRead rows, String variant, @Nullable Function<List<Column>, Derivation> derivation)
    implements PreparedRead {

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
    return name == null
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
  }
}
