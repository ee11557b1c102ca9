package org.mesohub.http.metadata;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.api.routing.Scope;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.metadata.StationCache.Known;
import org.mesohub.http.wire.erddap.Dataset;
import org.mesohub.http.wire.table.TableColumns;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.context.ReadContext;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.RuleMode;
import org.mesohub.storage.scan.Selection;

/** Caches the columns of a network over all its days, here and at other clusters. Thread-safe. */
public final class ColumnCache {
  /** Most sets of networks that are cached. */
  private static final int NETWORKS_MAX = 10_000;

  private final ReadContext own;
  private final Cache<Set<String>, VersionedMemo<List<Column>>> local = cache();
  private final Cache<Set<String>, Merged> merged = cache();
  private final Cache<Set<String>, PeriodColumns> periods = cache();

  /**
   * @param stations the name of the station list with which the columns were read
   */
  private record Merged(AnswerName stations, List<Column> columns) {}

  public ColumnCache(ReadContext own) {
    this.own = own;
  }

  private static <T> Cache<Set<String>, T> cache() {
    return Caffeine.newBuilder().maximumSize(NETWORKS_MAX).executor(Runnable::run).build();
  }

  /**
   * The columns of this cluster. May lag under continuous writes, see {@link VersionedMemo}.
   *
   * @param networks empty for all
   */
  public Future<List<Column>> columns(Set<String> networks) {
    return own.version().compose(now -> memo(networks).get(now.epoch(), () -> readLocal(networks)));
  }

  /** The local columns and those last seen at peers. Queries no peer, so some may be missing. */
  public Future<List<Column>> cached(Set<String> networks, Scope scope) {
    Merged seen = scope == Scope.LOCAL ? null : merged.getIfPresent(networks);
    return columns(networks)
        .map(stored -> seen == null ? stored : TableColumns.union(stored, seen.columns));
  }

  /** The columns of a dataset in the clusters of a confirmed station list. */
  public Future<List<Column>> confirmed(Exchange exchange, Known known, Dataset dataset) {
    Set<String> networks = dataset.networks();
    if (known.peers().isEmpty()) {
      return own.version()
          .compose(now -> memo(networks).current(now.epoch(), () -> readLocal(networks)));
    }
    Merged seen = merged.getIfPresent(networks);
    if (seen != null && seen.stations.equals(known.name())) {
      return Future.succeededFuture(seen.columns);
    }
    var span = new TimeRange(dataset.firstMicros(), dataset.lastMicros() + 1);
    return read(exchange.context(), networks, span)
        .map(columns -> {
          if (exchange.missing().isEmpty()) {
            merged.put(networks, new Merged(known.name(), columns));
          }
          return columns;
        });
  }

  private VersionedMemo<List<Column>> memo(Set<String> networks) {
    return local.get(networks, any -> new VersionedMemo<>());
  }

  private Future<List<Column>> readLocal(Set<String> networks) {
    PeriodColumns byPeriod = periods.get(networks, any -> new PeriodColumns());
    return own.days(TimeRange.ALL)
        .compose(days -> byPeriod.of(days, range -> plan(own, networks, range)))
        .recover(failure -> bisect(failure, own, networks, TimeRange.ALL));
  }

  /** Skips days whose manifest is lost, found by bisection; a query of those fails by itself. */
  private static Future<List<Column>> read(
      ReadContext from, Set<String> networks, TimeRange range) {
    return plan(from, networks, range).recover(failure -> bisect(failure, from, networks, range));
  }

  private static Future<List<Column>> plan(
      ReadContext from, Set<String> networks, TimeRange range) {
    var selection = Selection.ALL.withRange(range).withNetworks(networks);
    // Raw: the cached columns are the stored ones, which no rule changes.
    return from.query(Query.builder(selection).limit(1).rules(RuleMode.RAW).build())
        .map(ColumnCache::columnsOf);
  }

  private static Future<List<Column>> bisect(
      Throwable failure, ReadContext from, Set<String> networks, TimeRange range) {
    if (!ApiException.isCorrupt(failure)) {
      return Future.failedFuture(failure);
    }

    int days = range.lastDay().epochDay() - range.firstDay().epochDay() + 1;
    if (days == 1) {
      return Future.succeededFuture(List.of());
    }
    long middle = new Day(range.firstDay().epochDay() + days / 2).startMicros();
    return read(from, networks, new TimeRange(range.fromMicros(), middle))
        .compose(early ->
            read(from, networks, new TimeRange(middle, range.toMicros()))
                .map(late -> TableColumns.union(early, late)));
  }

  private static List<Column> columnsOf(AnswerStream result) {
    result.close();
    return TableColumns.union(result.header().columns(), List.of());
  }
}
