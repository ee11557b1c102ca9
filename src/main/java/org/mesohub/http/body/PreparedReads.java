package org.mesohub.http.body;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.Validator;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Query;
import org.mesohub.support.concurrent.Futures;

/**
 * The prepared reads behind one response body. Their snapshots are fixed before any row is read, so
 * that bodies of the same rows have the same cache key.
 */
public record PreparedReads(List<PreparedRead> list) {

  /** A read that is prepared when it begins, and has no name. */
  public static PreparedRead deferred(Supplier<Future<PreparedRead>> prepare) {
    return PreparedRead.unnamed(
        () -> prepare.get().compose(read -> read.begin().andThen(begun -> read.close())));
  }

  /**
   * Prepares a read that may be begun several times. Never throws, so that {@link #all} can close
   * the reads that were prepared before.
   */
  public static Future<PreparedRead> prepare(ReadContext context, Query query, boolean latest) {
    return restartable(() -> context.prepare(query, latest));
  }

  /** As {@link #prepare}, for any read. */
  public static Future<PreparedRead> restartable(Supplier<Future<PreparedRead>> prepare) {
    return Futures.attempt(() -> RestartableRead.of(prepare));
  }

  /** A single read, which is prepared again if it must restart. */
  public static Future<PreparedReads> of(Supplier<Future<PreparedRead>> prepare) {
    return all(List.of(RestartableRead.of(prepare)));
  }

  public static Future<PreparedReads> all(List<Future<PreparedRead>> prepared) {
    return Future.join(prepared)
        .map(all -> new PreparedReads(all.list()))
        .onFailure(failed -> prepared.forEach(read -> read.onSuccess(PreparedRead::close)));
  }

  /** The name that all reads of the same rows share; null if one of the reads has none. */
  @Nullable AnswerName name() {
    if (list.isEmpty()) {
      return null;
    }
    var text = new StringBuilder();
    var validators = new ArrayList<Validator>();
    boolean validated = true;
    boolean lasting = true;
    long deadlineNanos = Long.MAX_VALUE;
    for (PreparedRead read : list) {
      AnswerName name = read.name();
      if (name == null) {
        return null;
      }
      text.append(name.text()).append('\n');
      lasting &= name.lasting();
      if (name.validator() != null) {
        validators.add(name.validator());
      } else {
        validated &= name.lasting();
      }
      deadlineNanos = Math.min(deadlineNanos, name.deadlineNanos());
    }
    return new AnswerName(
        text.toString(),
        lasting,
        deadlineNanos,
        validated && !lasting ? new All(validators) : null);
  }

  private record All(List<Validator> validators) implements Validator {
    @Override
    public Future<String> tag(boolean confirm) {
      return Validator.join(validators.stream().map(one -> one.tag(confirm)).toList());
    }

    @Override
    public boolean isStorable() {
      return validators.stream().allMatch(Validator::isStorable);
    }

    @Override
    public void discard() {
      validators.forEach(Validator::discard);
    }
  }

  void close() {
    list.forEach(PreparedRead::close);
  }
}
