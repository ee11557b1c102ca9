package org.mesohub.grpc.call;

import com.google.protobuf.MessageLite;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.query.cache.Page;
import org.mesohub.query.cache.Pages;
import org.mesohub.support.concurrent.Futures;

/**
 * Writes a response stream with back-pressure: requests further messages only when the client has
 * read the previous ones.
 */
public final class Outbound {
  private final Call call;
  private final Supplier<Future<@Nullable Page>> next;
  private final Supplier<@Nullable MessageLite> end;
  private final Consumer<Throwable> failed;
  private boolean running;
  private boolean rerun;

  /** Whether a page is being produced, so that the drain handler must not request another. */
  private boolean pending;

  private Outbound(
      Call call,
      Supplier<Future<@Nullable Page>> next,
      Supplier<@Nullable MessageLite> end,
      Consumer<Throwable> failed) {
    this.failed = failed;
    this.call = call;
    this.next = next;
    this.end = end;
  }

  /**
   * Writes encoded pages and ends the call. The pages are closed however the call ends.
   *
   * @param failed receives a failure of the pages, and must end the call
   */
  public static void pump(Call call, Pages pages, Consumer<Throwable> failed) {
    call.cleanup(pages::close);
    new Outbound(call, pages::next, () -> null, failed).run();
  }

  /**
   * Writes messages on demand until the supplier returns null.
   *
   * @param end supplies the final message, or null for none
   */
  public static void pump(
      Call call, Supplier<@Nullable Buffer> messages, Supplier<@Nullable MessageLite> end) {
    pumpLater(call, () -> Future.succeededFuture(messages.get()), end);
  }

  /** Writes pages made on demand, until null, and then a last message. */
  public static void pumpPages(
      Call call, Supplier<Future<@Nullable Page>> pages, Supplier<@Nullable MessageLite> end) {
    new Outbound(call, pages, end, call::fail).run();
  }

  /** Writes one message for each item until the supplier yields null. */
  public static <T> void pumpEach(
      Call call, Supplier<Future<@Nullable T>> items, Function<T, MessageLite> encode) {
    Function<@Nullable T, @Nullable Buffer> message =
        item -> item == null ? null : Buffer.buffer(encode.apply(item).toByteArray());
    pumpLater(call, () -> items.get().map(message));
  }

  /** Writes asynchronously produced messages until the supplier yields null. */
  public static void pumpLater(Call call, Supplier<Future<@Nullable Buffer>> messages) {
    pumpLater(call, messages, () -> null);
  }

  /**
   * Writes asynchronously produced messages until null, and then a final message.
   *
   * @param end called after all other messages are written; may return null
   */
  public static void pumpLater(
      Call call, Supplier<Future<@Nullable Buffer>> messages, Supplier<@Nullable MessageLite> end) {
    pumpPages(
        call,
        () -> messages.get().map(message -> message == null ? null : new Page(List.of(message), 0)),
        end);
  }

  /**
   * Runs the write loop as a trampoline, so that futures that are already complete cause no
   * recursion.
   */
  private void run() {
    rerun = true;
    if (running || pending) {
      return;
    }
    running = true;
    while (rerun && !call.isDone()) {
      rerun = false;
      if (call.isFull()) {
        call.onDrain(this::run);
      } else {
        pending = true;
        Futures.attempt(next)
            .onComplete(page -> Inbound.guarded(call, () -> write(page)), failed::accept);
      }
    }
    running = false;
  }

  private void write(@Nullable Page page) {
    pending = false;
    if (page == null) {
      MessageLite last = end.get();
      if (last != null && !call.isDone()) {
        call.write(last);
      }
      call.end();
      return;
    }
    call.write(page.messages());
    call.metrics().rowsRead(page.rows());
    run();
  }
}
