package org.mesohub.federation.digest;

import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.api.routing.DayFilter;
import org.mesohub.api.routing.Digest;
import org.mesohub.api.routing.RenamedFilter;

/**
 * Combines the digests that describe one cluster by two routes, each with other networks.
 * Thread-safe.
 */
final class DigestUnion {
  /** By the instances of both filters, since an unchanged digest must keep its instance. */
  private final Map<DayFilter, Map<DayFilter, Digest>> unions = byInstance();

  private static <V> Map<DayFilter, V> byInstance() {
    return Caffeine.newBuilder().weakKeys().executor(Runnable::run).<DayFilter, V>build().asMap();
  }

  /** The union, which is as old as the older digest. */
  Digest of(Digest one, Digest other) {
    return unions
        .computeIfAbsent(one.filter(), filter -> byInstance())
        .computeIfAbsent(other.filter(), filter -> build(one, other))
        .at(Math.min(one.version(), other.version()));
  }

  private static Digest build(Digest one, Digest other) {
    var networks = new TreeSet<>(one.networks());
    networks.addAll(other.networks());
    List<Digest> withRows =
        Stream.of(one, other).filter(digest -> digest.firstDay() <= digest.lastDay()).toList();
    return new Digest(
        one.cluster(),
        Math.max(one.generation(), other.generation()),
        one.version(),
        Math.max(one.completeToMicros(), other.completeToMicros()),
        withRows.stream().mapToInt(Digest::firstDay).min().orElse(one.firstDay()),
        withRows.stream().mapToInt(Digest::lastDay).max().orElse(one.lastDay()),
        networks,
        RenamedFilter.union(List.of(unchanged(one), unchanged(other))),
        one.objects() || other.objects());
  }

  private static RenamedFilter unchanged(Digest digest) {
    var names = digest.networks().stream().collect(Collectors.toMap(name -> name, name -> name));
    return new RenamedFilter(
        digest.filter(), digest.firstDay(), digest.lastDay(), digest.objects(), names);
  }
}
