package org.mesohub.input.mqtt;

import io.vertx.core.Future;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.TimeRange;
import org.mesohub.support.hash.Sha256;
import org.slf4j.event.Level;

/**
 * By topic and station, the replicated span of the times that were stored. A broker replays its
 * retained messages at each subscription, which would undo corrections and deletions. It does not
 * mark them at their first delivery, so all messages count. Confined to one context.
 *
 * <p>Backups omit the spans, and a session with another URL, user or client id starts without them.
 */
final class StoredSpans {
  static final String SUFFIX = "/spans";

  /** Fits a register. */
  private static final int ENTRIES_MAX = 2_560;

  /** Recent changes have their own register, which keeps most writes small. */
  private static final int RECENT_MAX = 128;

  private static final int ENTRY_BYTES = 3 * Long.BYTES;

  /** The key of the span that applies to all topics, because its own are not known. */
  private static final long ANY = 0;

  /** Times further ahead of their arrival have a separate span, under the inverted key. */
  private static final long AHEAD_MICROS = 60_000_000;

  private final SessionStore store;
  private final String name;
  private final Map<Long, TimeRange> all = new HashMap<>();
  private final Map<Long, TimeRange> recent = new HashMap<>();
  private final BrokerLog log;

  StoredSpans(SessionStore store, String name, BrokerLog log) {
    this.log = log;
    this.store = store;
    this.name = name;
  }

  /**
   * @param unrecorded what may have been stored, if the session has no spans yet
   */
  Future<Void> load(TimeRange unrecorded) {
    return store
        .read(name + "/recent")
        .compose(changes -> {
          decode(changes, recent);
          decode(changes, all);
          return store.read(name);
        })
        .compose(stored -> {
          decode(stored, all);
          all.putIfAbsent(ANY, unrecorded);
          return stored.length == 0 ? write(name, all) : Future.succeededFuture();
        });
  }

  /** Removes the spans of all other sessions. One that resumes takes earlier times for stored. */
  static Future<?> retainOnly(SessionStore store, List<String> prefixes) {
    return store
        .names(BrokerSession.PREFIX)
        .compose(names ->
            Future.join(
                names.stream()
                    .filter(name ->
                        name.contains(SUFFIX) && prefixes.stream().noneMatch(name::startsWith))
                    .map(name -> store.write(name, new byte[0]))
                    .toList()));
  }

  /** Removes the rows of retained messages that were stored, or occur earlier in this list. */
  List<Decoded> withoutReplays(List<Decoded> messages) {
    Map<Long, TimeRange> earlier = new HashMap<>();
    for (Decoded one : messages) {
      if (one.message.isRetained()) {
        removeReplays(one, all);
        removeReplays(one, earlier);
      }
      add(one, earlier);
    }
    return messages;
  }

  /** New messages may lie between future times, so that span counts only for one at its ends. */
  private static void removeReplays(Decoded one, Map<Long, TimeRange> spans) {
    boolean wasAhead =
        one.rows.stream().anyMatch(row -> isEnd(spans.get(~key(one, row, 0)), row.timeMicros()[0]));
    one.rows.removeIf(row -> {
      long key = key(one, row, 0);
      return Stream.of(spans.get(ANY), spans.get(key), wasAhead ? spans.get(~key) : null)
          .anyMatch(span -> span != null && span.contains(row.timeMicros()[0]));
    });
  }

  private static boolean isEnd(@Nullable TimeRange span, long time) {
    return span != null && (time == span.fromMicros() || time == span.toMicros() - 1);
  }

  /** Records messages after their commit, and before their acknowledgement. */
  Future<Void> record(List<Decoded> messages) {
    Map<Long, TimeRange> before = Map.copyOf(recent);
    messages.forEach(one -> add(one, recent));
    if (recent.equals(before)) {
      return Future.succeededFuture();
    }
    recent.forEach((key, span) -> all.merge(key, span, TimeRange::span));
    if (recent.size() <= RECENT_MAX) {
      return write(name + "/recent", recent);
    }
    recent.clear();
    long now = messages.get(0).message.arrivalMicros();
    all.entrySet().stream()
        .filter(entry -> entry.getKey() != ANY)
        .sorted(Comparator.comparingLong(entry -> entry.getValue().toMicros()))
        .limit(Math.max(0, all.size() - ENTRIES_MAX))
        .map(Map.Entry::getKey)
        .toList()
        .forEach(oldest -> all.merge(ANY, all.remove(oldest), TimeRange::span));
    all.computeIfPresent(
        ANY, (key, span) -> span.intersect(new TimeRange(TimeRange.TIME_MIN_MICROS, now)));
    return write(name, all);
  }

  /** A failure, as of full registers, must not stop the feed; a later write has these spans too. */
  private Future<Void> write(String register, Map<Long, TimeRange> spans) {
    return store
        .write(register, encode(spans))
        .onFailure(e ->
            log.similar(
                Level.WARN,
                "retained messages may be stored again after a restart: " + e.getMessage()))
        .otherwiseEmpty();
  }

  private static void add(Decoded one, Map<Long, TimeRange> to) {
    for (ObservationBatch rows : one.usesArrival ? List.<ObservationBatch>of() : one.rows) {
      for (int row = 0; row < rows.rows(); row++) {
        long time = rows.timeMicros()[row];
        long key = key(one, rows, row);
        boolean isAhead = time > one.message.arrivalMicros() + AHEAD_MICROS;
        to.merge(isAhead ? ~key : key, new TimeRange(time, time + 1), TimeRange::span);
      }
    }
  }

  /** Depends only on what was sent, so it survives the renaming of a network or station. */
  private static long key(Decoded one, ObservationBatch rows, int row) {
    String stored = rows.stationAt(row).station();
    String sent = one.sentIds.getOrDefault(stored, stored);
    return ByteBuffer.wrap(Sha256.of(one.message.topic() + "\n" + sent)).getLong();
  }

  private static void decode(byte[] encoded, Map<Long, TimeRange> to) {
    for (ByteBuffer in = ByteBuffer.wrap(encoded); in.remaining() >= ENTRY_BYTES; ) {
      to.merge(in.getLong(), new TimeRange(in.getLong(), in.getLong()), TimeRange::span);
    }
  }

  private static byte[] encode(Map<Long, TimeRange> spans) {
    ByteBuffer out = ByteBuffer.allocate(spans.size() * ENTRY_BYTES);
    spans.forEach(
        (key, span) -> out.putLong(key).putLong(span.fromMicros()).putLong(span.toMicros()));
    return out.array();
  }
}
