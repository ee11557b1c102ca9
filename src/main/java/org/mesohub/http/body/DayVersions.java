package org.mesohub.http.body;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import org.mesohub.api.NodeApi;
import org.mesohub.api.access.NetworkView;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.catalog.DayEntry;

/**
 * Hashes the versions of the days in a range and their rules, for entity tags. Long ranges are
 * memoized until the data changes, and rules until an edit. Thread-safe.
 */
public final class DayVersions {
  /** Shorter ranges are cheap to hash, and not memoized. */
  private static final int SHORT_DAYS = 64;

  private static final int RANGES_MAX = 256;

  private record Key(NetworkView view, Object version, Day first, Day last) {
    TimeRange range() {
      return new TimeRange(first.startMicros(), last.endMicros());
    }
  }

  private final Cache<Key, Long> hashes =
      Caffeine.newBuilder().maximumSize(RANGES_MAX).executor(Runnable::run).build();

  private final Cache<Key, String> digests =
      Caffeine.newBuilder().maximumSize(RANGES_MAX).executor(Runnable::run).build();

  /** Networks outside the view do not count: a tag would reveal their changes. */
  Future<String> of(ReadContext context, TimeRange range) {
    NetworkView view = context.view();
    TimeRange valid = range.intersect(TimeRange.ALL);
    if (valid.isEmpty()) {
      return Future.succeededFuture("");
    }
    Day first = valid.firstDay();
    Day last = valid.lastDay();

    Future<NodeApi.Version> version = context.version();
    Future<Long> days =
        last.epochDay() - first.epochDay() < SHORT_DAYS
            ? context.days(range).map(DayVersions::hash)
            : version.compose(now -> days(context, new Key(view, now.epoch(), first, last)));
    Future<String> rules =
        version.compose(now ->
            now.lists().equals(List.of())
                ? Future.succeededFuture("")
                : rules(context, new Key(view, now.lists(), first, last)));
    return Future.all(days, rules).map(both -> both.list().toString());
  }

  private Future<Long> days(ReadContext context, Key key) {
    Long cached = hashes.getIfPresent(key);
    return cached != null
        ? Future.succeededFuture(cached)
        : context.days(key.range()).map(days -> hashes.get(key, absent -> hash(days)));
  }

  private Future<String> rules(ReadContext context, Key key) {
    String cached = digests.getIfPresent(key);
    return cached != null
        ? Future.succeededFuture(cached)
        : context.rulesDigest(key.range()).onSuccess(digest -> digests.put(key, digest));
  }

  private static long hash(List<Map.Entry<Day, DayEntry>> days) {
    long versions = 17;
    for (Map.Entry<Day, DayEntry> day : days) {
      if (day.getValue().networks().isEmpty()) {
        continue;
      }
      versions = versions * 31 + day.getKey().epochDay();
      versions = versions * 1_000_003 + day.getValue().version();
    }
    return versions;
  }
}
