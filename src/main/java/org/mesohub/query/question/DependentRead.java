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
import org.mesohub.api.CountedResult;
import org.mesohub.api.ForwardingResult;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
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
        .map(answer -> {
          try {
            return derivation == null
                ? answer
                : new CountedResult(
                    new Result(answer, derivation.apply(answer.header().columns())));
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

  private static final class Result extends ForwardingResult {
    private final Derivation derivation;

    Result(AnswerStream input, Derivation derivation) {
      super(input);
      this.derivation = derivation;
    }

    @Override
    public AnswerHeader header() {
      return new AnswerHeader(delegate.header().commit(), derivation.columns());
    }

    @Override
    public <T> Future<@Nullable T> next(Function<AnswerBatch, T> encode) {

      return delegate.next(
          encode instanceof BatchConsumer<T> consumer
              ? consumer.after(derivation::select)
              : batch -> encode.apply(derivation.select(batch)));
    }
  }
}
