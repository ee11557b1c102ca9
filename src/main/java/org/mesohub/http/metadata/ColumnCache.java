package org.mesohub.http.metadata;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.vertx.core.Future;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.api.AnswerStream;
import org.mesohub.api.ApiException;
import org.mesohub.api.NodeApi;
import org.mesohub.api.PeerOutcome;
import org.mesohub.api.PreparedRead.AnswerName;
import org.mesohub.http.body.Exchange;
import org.mesohub.http.metadata.StationCache.Known;
import org.mesohub.observation.Column;
import org.mesohub.observation.Day;
import org.mesohub.observation.TimeRange;
import org.mesohub.query.Query;
import org.mesohub.query.Selection;
import org.mesohub.routing.Scope;
import org.mesohub.web.erddap.Dataset;
import org.mesohub.web.table.TableColumns;

/** Caches the columns of a network over all its days, here and at other clusters. Thread-safe. */
public final class ColumnCache {
  /** Networks that are cached. */
  private static final int NETWORKS_MAX = 10_000;

  private final NodeApi node;
  private final Cache<Set<String>, VersionedMemo<Header>> local = cache();
  private final Cache<Set<String>, Merged> merged = cache();
  private final Cache<Set<String>, PeriodColumns> periods = cache();

  private record Header(List<Column> columns, List<PeerOutcome> peers) {
    Header and(Header other) {
      return new Header(
          TableColumns.union(columns, other.columns),
          Stream.concat(peers.stream(), other.peers.stream()).toList());
    }
  }

  /**
   * @param stations name of the station list that they are as recent as
   */
  private record Merged(AnswerName stations, List<Column> columns) {}

  public ColumnCache(NodeApi node) {
    this.node = node;
  }

  private static <T> Cache<Set<String>, T> cache() {
    return Caffeine.newBuilder().maximumSize(NETWORKS_MAX).executor(Runnable::run).build();
  }

  /**
   * Those of this cluster. May lag under continuous writes, see {@link VersionedMemo}.
   *
   * @param networks none for all
   */
  public Future<List<Column>> columns(Set<String> networks) {
    return node.version()
        .compose(now -> kept(networks).get(now.epoch(), () -> readLocal(networks)))
        .map(Header::columns);
  }

  /** The same with those last seen at other clusters; asks nobody, so some may be missing. */
  public Future<List<Column>> cached(Set<String> networks, Scope scope) {
    Merged seen = scope == Scope.LOCAL ? null : merged.getIfPresent(networks);
    return columns(networks).map(own -> seen == null ? own : TableColumns.union(own, seen.columns));
  }

  /**
   * All that a dataset has in the clusters of a confirmed station list. Failures of peers go to
   * {@link Exchange#require}.
   */
  public Future<List<Column>> confirmed(
      Exchange exchange, Scope scope, Known known, Dataset dataset) {
    Set<String> networks = dataset.networks();
    if (known.peers().isEmpty()) {
      return node.version()
          .compose(now -> kept(networks).current(now.epoch(), () -> readLocal(networks)))
          .map(Header::columns);
    }
    Merged seen = merged.getIfPresent(networks);
    if (seen != null && seen.stations.equals(known.name())) {
      return Future.succeededFuture(seen.columns);
    }
    var span = new TimeRange(dataset.firstMicros(), dataset.lastMicros() + 1);
    return read(exchange.node(scope), networks, span)
        .map(
            header -> {
              exchange.require(header.peers);
              if (exchange.missing().isEmpty()) {
                merged.put(networks, new Merged(known.name(), header.columns));
              }
              return header.columns;
            });
  }

  private VersionedMemo<Header> kept(Set<String> networks) {
    return local.get(networks, any -> new VersionedMemo<>());
  }

  private Future<Header> readLocal(Set<String> networks) {
    PeriodColumns known = periods.get(networks, any -> new PeriodColumns());
    return node.days(TimeRange.ALL)
        .compose(days -> known.of(days, range -> plan(node, networks, range).map(Header::columns)))
        .map(columns -> new Header(columns, List.of()))
        .recover(
            failure ->
                ApiException.isCorrupt(failure)
                    ? halves(node, networks, TimeRange.ALL)
                    : Future.failedFuture(failure));
  }

  /** Skips days whose manifest is lost, found by bisection; a query of those fails by itself. */
  private static Future<Header> read(NodeApi from, Set<String> networks, TimeRange range) {
    return plan(from, networks, range)
        .recover(
            failure ->
                ApiException.isCorrupt(failure)
                    ? halves(from, networks, range)
                    : Future.failedFuture(failure));
  }

  private static Future<Header> plan(NodeApi from, Set<String> networks, TimeRange range) {
    var selection = new Selection(range, List.of(), networks, null, List.of());
    return from.query(new Query(selection, List.of(), "source", 0, false, 1))
        .map(ColumnCache::header);
  }

  private static Future<Header> halves(NodeApi from, Set<String> networks, TimeRange range) {
    int days = range.lastDay().epochDay() - range.firstDay().epochDay() + 1;
    if (days == 1) {
      return Future.succeededFuture(new Header(List.of(), List.of()));
    }
    long middle = new Day(range.firstDay().epochDay() + days / 2).startMicros();
    return read(from, networks, new TimeRange(range.fromMicros(), middle))
        .compose(
            early -> read(from, networks, new TimeRange(middle, range.toMicros())).map(early::and));
  }

  private static Header header(AnswerStream answer) {
    var header =
        new Header(TableColumns.union(answer.header().columns(), List.of()), answer.peers());
    answer.close();
    return header;
  }
}
