package org.mesohub.query.cache;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.query.cache.ComputedResponse.Position;
import org.mesohub.support.concurrent.Futures;

/**
 * One response computation shared by identical concurrent requests. It advances when the fastest
 * reader wants more and waits only briefly for slower ones, for which a bounded number of bytes is
 * buffered. A reader that falls behind that buffer continues alone. Thread-safe; the source is read
 * on one context.
 */
final class SingleFlight {
  /** How long readers in front wait for those behind, milliseconds. */
  static final long HOLD_MS = 500;

  /** How old an answer of a moment may be that others join, nanoseconds. */
  private static final long MOMENT_NANOS = 1_000_000_000;

  private final ContextInternal context;
  private final Supplier<Future<Pages>> start;
  private final long bytesMax;
  private final LongPredicate mayRetain;
  private final Consumer<SingleFlight> onGone;
  private final Runnable onDone;
  private final long deadlineNanos;
  private final long startedNanos;

  // Guarded by this.
  private final List<Page> pages = new ArrayList<>();
  private final Set<Reader> readers = new HashSet<>();
  private long first;
  private long bytes;
  private @Nullable Pages source;
  private boolean pulling;
  private boolean holding;
  private boolean ended;
  private boolean closed;
  private boolean gone;
  private boolean done;
  private @Nullable Throwable failure;

  /**
   * @param context where the answer is asked
   * @param start begins the answer
   * @param bytesMax bytes kept for those behind
   * @param deadlineNanos until when the answer waits for others; Long.MAX_VALUE: as long as it
   *     takes
   * @param mayRetain asked once, when the source is closed and has given up its query slot: whether
   *     so many bytes may stay for readers that are behind
   * @param onGone called once: the answer failed, was given up, or can be found elsewhere
   * @param onDone called once after that, when nobody reads any more
   */
  SingleFlight(
      Context context,
      Supplier<Future<Pages>> start,
      long bytesMax,
      long startedNanos,
      long deadlineNanos,
      LongPredicate mayRetain,
      Consumer<SingleFlight> onGone,
      Runnable onDone) {
    this.onDone = onDone;
    this.context = (ContextInternal) context;
    this.startedNanos = startedNanos;
    this.deadlineNanos = deadlineNanos;
    this.start = start;
    this.bytesMax = bytesMax;
    this.mayRetain = mayRetain;
    this.onGone = onGone;
  }

  /**
   * Whether the answer, which is of the moment in which it began, is that of a read that begins
   * now.
   *
   * @param deadline until when that one waits for others: not much longer than this answer does
   */
  boolean isOfNow(long now, long deadline) {
    return now - startedNanos < MOMENT_NANOS
        && deadline >= deadlineNanos
        && deadline - deadlineNanos < MOMENT_NANOS;
  }

  /**
   * One more reader from the beginning; null when that is not there any more.
   *
   * @param read of the reader, which is let go of with it
   * @param resumable whether it can go on with that when it falls behind; else it fails
   */
  synchronized @Nullable Pages join(RefCountedRead read, boolean resumable) {
    if (gone || closed || failure != null || first > 0) {
      return null;
    }
    var reader = new Reader(read, resumable, !readers.isEmpty());
    readers.add(reader);
    return reader;
  }

  /** Gets the next page when somebody waits for it and nobody holds it up. */
  private void pull() {
    synchronized (this) {
      if (pulling || ended || closed || failure != null || waiting().isEmpty()) {
        return;
      }
      trim();
      if (bytes > bytesMax) {
        if (!holding) {
          holding = true;
          context.owner().setTimer(HOLD_MS, timer -> leaveBehind());
        }
        return;
      }
      pulling = true;
    }
    if (Vertx.currentContext() == context) {
      ask();
    } else {
      context.runOnContext(turn -> ask());
    }
  }

  private void ask() {
    Pages asked;
    synchronized (this) {
      asked = source;
    }
    Future<@Nullable Page> next =
        Futures.<@Nullable Page>attempt(
            () -> asked == null ? start.get().compose(this::begun) : asked.next());
    next.onComplete(this::arrived, this::failed);
  }

  private Future<@Nullable Page> begun(Pages begun) {
    boolean late;
    synchronized (this) {
      source = begun;
      late = closed;
    }
    if (late) {
      begun.close();
      return Future.succeededFuture(null);
    }
    return begun.next();
  }

  private void arrived(@Nullable Page page) {
    List<Reader> served;
    Pages whole = null;
    synchronized (this) {
      pulling = false;
      if (page == null) {
        ended = true;
        whole = closed ? null : source;
        retainOrDrop();
      } else {
        pages.add(page);
        bytes += page.bytes();
      }
      served = waiting();
    }
    if (whole != null) {
      whole.close();
      whole.stored().onComplete(stored -> go());
    }
    served.forEach(Reader::serve);
    pull();
  }

  private void failed(Throwable cause) {
    List<Reader> told;
    Pages broken;
    synchronized (this) {
      pulling = false;
      failure = cause;
      told = waiting();
      broken = closed ? null : source;
      retainOrDrop();
    }
    if (broken != null) {
      broken.close();
    }
    go();
    told.forEach(Reader::serve);
  }

  /** Nobody can join any more. */
  private void go() {
    synchronized (this) {
      gone = true;
    }
    onGone.accept(this);
    settle();
  }

  private void settle() {
    synchronized (this) {
      if (!gone || done || !readers.isEmpty()) {
        return;
      }
      done = true;
    }
    onDone.run();
  }

  private List<Reader> waiting() {
    return readers.stream().filter(reader -> reader.promise != null).toList();
  }

  /** Drops pages beyond what is kept that everybody has but those that were left behind. */
  private void trim() {
    long slowest =
        readers.stream()
            .mapToLong(reader -> reader.at)
            .filter(at -> at >= first)
            .min()
            .orElse(Long.MAX_VALUE);
    while (bytes > bytesMax && first < slowest) {
      drop();
    }
  }

  /** No query slot bounds the pages any more: without room, readers behind go on alone. */
  private void retainOrDrop() {
    long end = first + pages.size();
    if (readers.stream().anyMatch(reader -> reader.at < end) && !mayRetain.test(bytes)) {
      while (!pages.isEmpty()) {
        drop();
      }
    }
  }

  private void drop() {
    bytes -= pages.remove(0).bytes();
    first++;
  }

  /** Goes on without those that have held the others up. */
  private void leaveBehind() {
    synchronized (this) {
      holding = false;
      trim();
      while (bytes > bytesMax) {
        drop();
      }
    }
    pull();
  }

  private void leave(Reader reader) {
    boolean last;
    Pages stopped = null;
    synchronized (this) {
      last = readers.remove(reader) && readers.isEmpty() && !ended && failure == null;
      if (last) {
        closed = true;
        stopped = source;
      }
    }
    if (stopped != null) {
      Pages left = stopped;
      context.runOnContext(turn -> left.close());
    }
    if (last) {
      go();
    } else {
      settle();
    }
  }

  /** Somebody's place in the answer. */
  private final class Reader implements Pages {
    private final RefCountedRead read;
    private final boolean resumable;

    /** Whether the answer began without this reader, whose own read was never begun. */
    private final boolean guest;

    // Guarded by the flight.
    private long at;
    private long rows;
    private @Nullable Promise<@Nullable Page> promise;
    private boolean done;

    private @Nullable Pages rest;

    Reader(RefCountedRead read, boolean resumable, boolean guest) {
      this.read = read;
      this.resumable = resumable;
      this.guest = guest;
    }

    @Override
    public Future<@Nullable Page> next() {
      if (rest != null) {
        return rest.next();
      }
      Promise<@Nullable Page> asked =
          Vertx.currentContext() instanceof ContextInternal own ? own.promise() : Promise.promise();
      synchronized (SingleFlight.this) {
        promise = asked;
      }
      serve();
      pull();
      return asked.future();
    }

    /** Gives the page that is waited for, if it is there. */
    private void serve() {
      Promise<@Nullable Page> told;
      Page page = null;
      Throwable cause = null;
      boolean alone;
      synchronized (SingleFlight.this) {
        told = promise;
        if (told == null) {
          return;
        }
        alone = !done && (at < first || isTurnedAway());
        if (!alone && !done) {
          if (at < first + pages.size()) {
            page = pages.get((int) (at - first));
            at++;
            rows += page.rows();
          } else if (failure != null) {
            cause = failure;
          } else if (!ended) {
            return;
          }
        }
        promise = null;
      }
      if (alone) {
        goAlone().onComplete(told);
      } else if (cause == null) {
        told.complete(page);
      } else {
        told.fail(cause);
      }
    }

    /** Whether who began had no place among the answers in progress: this reader may have one. */
    private boolean isTurnedAway() {
      return guest
          && at == 0
          && pages.isEmpty()
          && failure instanceof ApiException refused
          && refused.reason() == ApiException.Reason.OVERLOADED;
    }

    private Future<@Nullable Page> goAlone() {
      leave(this);
      if (!resumable && (at > 0 || !guest)) {
        return Future.failedFuture(
            ApiException.unavailable(
                "this client read too slowly and fell behind a response shared with identical"
                    + " requests; try again"));
      }
      return read.compute(new Position(at > 0, rows))
          .compose(computed -> {
            rest = computed;
            if (done) {
              computed.close();
            }
            return computed.next();
          });
    }

    @Override
    public void close() {
      synchronized (SingleFlight.this) {
        if (done) {
          return;
        }
        done = true;
      }
      leave(this);
      serve();
      if (rest != null) {
        rest.close();
      }
      read.release();
    }
  }
}
