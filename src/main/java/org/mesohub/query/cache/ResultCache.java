package org.mesohub.query.cache;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.ApiException;
import org.mesohub.api.PreparedRead;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.Validator;
import org.mesohub.query.cache.ComputedResponse.Position;
import org.mesohub.support.hash.Sha256;
import org.mesohub.support.heap.HeapPlan;

/**
 * Answers as messages. One that is asked for by many at the same time is made once; one that was
 * made is kept under its name, and as names tell content nothing is ever invalidated:
 *
 * <pre>
 *   read ─► same answer on its way? ─ yes ─► joined
 *             │ no
 *             ▼
 *           kept? ─ yes ─► its parts, the next one fetched while one is read
 *             │ no
 *             ▼
 *           made, and kept while it passes
 * </pre>
 *
 * Thread-safe.
 */
public final class ResultCache {
  /** Questions whose number is remembered, to tell frequent ones. */
  private static final int QUESTIONS_MAX = 20_000;

  private static final Duration QUESTIONS_KEPT = Duration.ofHours(1);

  /** From so many times on a question is frequent. */
  private static final int FREQUENT = 2;

  /** In place of the bytes held for an answer that nobody reads any more. */
  private static final long DONE = -1;

  private static final long SHARED_BYTES_MIN = 1 << 20;
  private static final long SHARED_BYTES_MAX = 8 << 20;

  private final Vertx vertx;
  private final Settings settings;
  private final @Nullable PartStore store;
  private final LongSupplier clockNanos;
  private final CacheCounts counts = new CacheCounts();
  private final ConcurrentHashMap<String, SingleFlight> flights = new ConcurrentHashMap<>();

  /** Held of kept answers for those who read them now, about. */
  private final AtomicLong keptBytes = new AtomicLong();

  /** Held of computed results that have ended, for readers that are behind. */
  private final AtomicLong retainedBytes = new AtomicLong();

  private final Cache<String, Integer> asked =
      Caffeine.newBuilder().maximumSize(QUESTIONS_MAX).expireAfterWrite(QUESTIONS_KEPT).build();

  /** Kept answers of which a part was gone, to be kept anew. */
  private final Cache<String, Boolean> broken =
      Caffeine.newBuilder().maximumSize(QUESTIONS_MAX).expireAfterWrite(QUESTIONS_KEPT).build();

  /**
   * What does not change while a node runs.
   *
   * @param software what made the messages: others may make other ones of the same rows
   * @param answerBytesMax longest answer that is kept
   * @param sharedBytesMax what is held of one answer on its way for those who read more slowly
   * @param keptBytesMax what is held of kept answers for those who read them now, all together;
   *     beyond it answers are made, for which there are places
   */
  public record Settings(
      String software, long answerBytesMax, long sharedBytesMax, long keptBytesMax) {}

  /**
   * What became of reads since the node started.
   *
   * @param hits answered from what was kept
   * @param misses computed
   * @param shared answered by what somebody else was being answered
   * @param bytes sent of what was kept
   * @param savedMillis that making the kept answers had taken
   * @param held what the store holds
   */
  public record Counts(
      long hits, long misses, long shared, long bytes, long savedMillis, PartStore.Held held) {}

  /**
   * @param store null: nothing is kept
   */
  public ResultCache(Vertx vertx, Settings settings, @Nullable PartStore store) {
    this(vertx, settings, store, System::nanoTime);
  }

  /** With the clock that decides whether requests are concurrent. */
  public ResultCache(
      Vertx vertx, Settings settings, @Nullable PartStore store, LongSupplier clockNanos) {
    this.clockNanos = clockNanos;
    this.vertx = vertx;
    this.settings = settings;
    this.store = store;
  }

  /** The heap of complete results that clients are still reading. */
  public long heldBytes() {
    return keptBytes.get() + retainedBytes.get();
  }

  /** A cache that shares answers on their way and keeps none. */
  public static ResultCache keepingNone(Vertx vertx) {
    return new ResultCache(vertx, new Settings("", 0, SHARED_BYTES_MIN, 0), null);
  }

  /** What may be held of one answer on its way, of a heap that so many answers share. */
  public static long sharedBytesMax(long heapBytes, int answers) {
    return Math.max(
        SHARED_BYTES_MIN,
        Math.min(SHARED_BYTES_MAX, HeapPlan.SHARED_RESULTS.of(heapBytes) / answers));
  }

  /** Lets go of what is kept. */
  public void close() {
    if (store != null) {
      store.close();
    }
  }

  /** A line for each memcached that is down. */
  public List<String> problems() {
    return store == null ? List.of() : store.problems();
  }

  /** What became of reads. */
  public Counts counts() {
    return new Counts(
        counts.hits().sum(),
        counts.misses().sum(),
        counts.shared().sum(),
        counts.bytes().sum(),
        counts.savedNanos().sum() / 1_000_000,
        store == null ? new PartStore.Held(0, 0, 0) : store.held());
  }

  /** The answer of a read, which is closed with it. */
  public Pages open(PreparedRead read, Form.Kind form) {
    AnswerName name = read.name();
    if (name == null) {
      return alone(read, form);
    }
    return open(name, form.name(), new RefCountedRead(read, form), name.lasting(), true);
  }

  /**
   * Something else that is made of reads. Who goes on alone gets it again from its first page on.
   *
   * @param name of all rows in it
   * @param form whatever else the pages depend on
   * @param make may be called several times, and gives the same pages every time if the name lasts
   * @param close called once, when nobody needs it any more
   */
  public Pages open(AnswerName name, String form, Supplier<Pages> make, Runnable close) {
    var held = new RefCountedRead(from -> Future.succeededFuture(make.get()), close);
    return open(name, form, held, true, true);
  }

  /** The same without request coalescing, for a name that is not lasting: it never restarts. */
  public Pages openUnshared(AnswerName name, String form, Supplier<Pages> make, Runnable close) {
    var held = new RefCountedRead(from -> Future.succeededFuture(make.get()), close);
    return open(name, form, held, false, false);
  }

  private Pages open(
      AnswerName name, String form, RefCountedRead held, boolean resumable, boolean joins) {
    String key = key(name, form);
    asked.asMap().merge(key, 1, Integer::sum);
    var place = new AtomicReference<@Nullable Pages>();
    long now = clockNanos.getAsLong();
    String flight = name.lasting() ? key : key + patienceSeconds(now, name.deadlineNanos());
    flights.compute(
        flight,
        (same, flying) -> {
          if (joins
              && flying != null
              && (name.lasting() || flying.isOfNow(now, name.deadlineNanos()))) {
            place.set(flying.join(held, resumable));
          }
          if (place.get() != null) {
            counts.shared().increment();
            return flying;
          }
          RefCountedRead own = held.hold();
          var taken = new AtomicLong();
          var retained = new AtomicLong();
          SingleFlight begun =
              new SingleFlight(
                  vertx.getOrCreateContext(),
                  name.lasting()
                      ? () -> find(key, own, taken)
                      : () -> findValidated(key, name.validator(), own, taken),
                  settings.sharedBytesMax(),
                  now,
                  name.deadlineNanos(),
                  bytes -> taken.get() > 0 || retain(bytes, retained),
                  gone -> flights.remove(flight, gone),
                  () -> {
                    keptBytes.addAndGet(-Math.max(0, taken.getAndSet(DONE)));
                    retainedBytes.addAndGet(-retained.get());
                    own.release();
                  });
          place.set(begun.join(held, resumable));
          return begun;
        });
    return Objects.requireNonNull(place.get(), "an answer that begins can be joined");
  }

  /** Counts pages that stay for slow readers, if there is room; {@code own} records how much. */
  private boolean retain(long bytes, AtomicLong own) {
    long max = Math.max(settings.keptBytesMax(), 2 * settings.sharedBytesMax());
    if (retainedBytes.addAndGet(bytes) > max) {
      retainedBytes.addAndGet(-bytes);
      return false;
    }
    own.set(bytes);
    return true;
  }

  /** Who waits longer for other clusters than somebody else may get more of them. */
  private static long patienceSeconds(long now, long deadlineNanos) {
    return deadlineNanos == Long.MAX_VALUE
        ? Long.MAX_VALUE
        : Math.round((deadlineNanos - now) / 1e9);
  }

  /** The answer of a read for nobody else, neither found nor kept; the read is closed with it. */
  public Pages alone(PreparedRead read, Form.Kind form) {
    var held = new RefCountedRead(read, form);
    var flight =
        new SingleFlight(
            vertx.getOrCreateContext(),
            () -> make(held),
            0,
            0,
            Long.MAX_VALUE,
            bytes -> true,
            gone -> {},
            () -> {});
    return Objects.requireNonNull(flight.join(held, false), "an answer that begins can be joined");
  }

  private Future<Pages> make(RefCountedRead read) {
    counts.misses().increment();
    return read.compute(Position.START);
  }

  /**
   * @param taken what is held of kept answers for this one; {@link #DONE} when nobody wants it
   */
  private Future<Pages> find(String key, RefCountedRead read, AtomicLong taken) {
    PartStore parts = store;
    if (parts == null) {
      return make(read);
    }
    long begunNanos = System.nanoTime();
    return parts
        .get(CachingResponse.key(key, 0))
        .compose(part -> {
          if (taken.get() == DONE) {
            return Future.failedFuture(ApiException.unavailable("the request was cancelled"));
          }
          boolean isBroken = broken.asMap().remove(key) != null;
          if (part == null || isBroken) {
            return make(read)
                .map(pages ->
                    new CachingResponse(
                        pages, parts, key, settings.answerBytesMax(), () -> isFrequent(key), null));
          }
          CachePart first = CachePart.decode(part);
          long bytes = first.last() ? part.length : 2L * PartStore.PART_BYTES_MAX;
          return take(bytes, taken)
              ? replay(
                  key,
                  first,
                  number -> parts.get(CachingResponse.key(key, number)),
                  read,
                  begunNanos)
              : make(read); // in turn with all others that are made
        });
  }

  /** As {@link #find}, for a result of peers. */
  private Future<Pages> findValidated(
      String key, @Nullable Validator validator, RefCountedRead read, AtomicLong taken) {
    PartStore parts = store;
    if (parts == null || validator == null) {
      return make(read);
    }
    long begunNanos = System.nanoTime();
    return new ValidatedLookup(
            parts, validator, tag -> key(AnswerName.lasting(tag), key), bytes -> take(bytes, taken))
        .find()
        .compose(found -> {
          if (taken.get() == DONE) {
            return Future.failedFuture(ApiException.unavailable("the request was cancelled"));
          }
          List<byte[]> all = found.parts();
          if (!all.isEmpty()) {
            return replay(
                key,
                CachePart.decode(all.get(0)),
                number -> Future.succeededFuture(all.get((int) number)),
                read,
                begunNanos);
          }
          giveBack(taken);
          return found.key().isEmpty()
              ? make(read)
              : make(read)
                  .map(pages ->
                      new CachingResponse(
                          pages,
                          parts,
                          found.key(),
                          settings.answerBytesMax(),
                          () -> isFrequent(key),
                          validator));
        });
  }

  /** Charges cached bytes to one response; without room, releases all that it has taken. */
  private boolean take(long bytes, AtomicLong taken) {
    boolean fits =
        taken.getAndUpdate(held -> held == DONE ? DONE : held + bytes) != DONE
            && keptBytes.addAndGet(bytes) <= settings.keptBytesMax();
    if (!fits) {
      giveBack(taken);
    }
    return fits;
  }

  private void giveBack(AtomicLong taken) {
    keptBytes.addAndGet(-Math.max(0, taken.getAndUpdate(held -> held == DONE ? DONE : 0)));
  }

  private Future<Pages> replay(
      String key,
      CachePart first,
      LongFunction<Future<byte @Nullable []>> parts,
      RefCountedRead read,
      long begunNanos) {
    counts.hits().increment();
    counts.savedNanos().add(Math.max(0, first.nanos() - (System.nanoTime() - begunNanos)));
    return Future.succeededFuture(
        new CachedResponse(first, parts, read::compute, () -> broken.put(key, true), counts));
  }

  private boolean isFrequent(String key) {
    Integer times = asked.getIfPresent(key);
    return times != null && times >= FREQUENT;
  }

  /** Long names are cut to their hash, which is what memcached takes as well. */
  private String key(AnswerName name, String form) {
    MessageDigest digest = Sha256.newDigest();
    for (String part : List.of(settings.software(), form, name.text())) {
      digest.update(part.getBytes(StandardCharsets.UTF_8));
      digest.update((byte) 0);
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(digest.digest());
  }
}
