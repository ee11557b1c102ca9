package org.mesohub.federation.query;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.Validator;

/**
 * A prepared read that queries other clusters on top of a local read. Closing it before they begin
 * to respond cancels the sub-queries.
 */
final class FederatedRead implements PreparedRead {
  private final PreparedRead local;
  private final @Nullable AnswerName name;
  private final Function<Consumer<Runnable>, Future<AnswerStream>> begin;

  // Guarded by this.
  private final List<Runnable> cancellations = new ArrayList<>();
  private boolean begun;
  private boolean closed;

  /**
   * @param subqueries identifies the peers and their sub-queries; equal for equal plans
   * @param deadlineNanos when waiting for peers ends, by {@link System#nanoTime}
   * @param validator null if the result cannot be cached
   * @param begin starts the read, given a cancellation hook as in {@link org.mesohub.api.Reach}
   */
  FederatedRead(
      PreparedRead local,
      String subqueries,
      long deadlineNanos,
      @Nullable Validator validator,
      Function<Consumer<Runnable>, Future<AnswerStream>> begin) {
    this.local = local;
    AnswerName localName = local.name();
    this.name =
        localName == null
            ? null
            : new AnswerName(localName.text() + " " + subqueries, false, deadlineNanos, validator);
    this.begin = begin;
  }

  @Override
  public long commit() {
    return local.commit();
  }

  @Override
  public @Nullable AnswerName name() {
    return name;
  }

  @Override
  public Future<AnswerStream> begin() {
    Context context = Vertx.currentContext();
    return begin
        .apply(action ->
            onCancel(context == null ? action : () -> context.runOnContext(v -> action.run())))
        .andThen(result -> {
          synchronized (this) {
            begun = true;
            cancellations.clear();
          }
        });
  }

  private void onCancel(Runnable action) {
    synchronized (this) {
      if (!closed) {
        if (!begun) {
          cancellations.add(action);
        }
        return;
      }
    }
    action.run();
  }

  @Override
  public void close() {
    List<Runnable> actions;
    synchronized (this) {
      closed = !begun;
      actions = List.copyOf(cancellations);
      cancellations.clear();
    }
    actions.forEach(Runnable::run);
    local.close();
  }
}
