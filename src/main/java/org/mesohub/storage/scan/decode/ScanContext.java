package org.mesohub.storage.scan.decode;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.filter.RowPredicate;
import org.mesohub.storage.scan.plan.ChunkSlice;
import org.mesohub.storage.scan.plan.KeyScope;
import org.mesohub.storage.scan.plan.OpenSlice;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.HistoryTrim;
import org.mesohub.storage.segment.VersionRank;

/**
 * The state that all scan tasks of one query share. Thread-safe.
 *
 * @param trim leaves out of a history what is not kept
 * @param columns columns to decode when versions are merged: what conditions look at and what is
 *     returned
 * @param history whether versions are returned as they are
 * @param stamped whether folded rows tell the origins of their newest versions
 * @param unfolded whether the versions that may show in a fold are returned
 * @param keeps whether what is decoded is kept for later readers
 */
public record ScanContext(
    ChunkSource source,
    KeyScope scope,
    RowPredicate predicate,
    VisibilityFilter existence,
    Fold fold,
    HistoryTrim trim,
    List<Column> columns,
    boolean history,
    boolean stamped,
    boolean unfolded,
    boolean keeps) {

  public ScanContext withScope(KeyScope other) {
    return new ScanContext(
        source, other, predicate, existence, fold, trim, columns, history, stamped, unfolded,
        keeps);
  }

  public ScanContext withPredicate(RowPredicate other) {
    return new ScanContext(
        source, scope, other, existence, fold, trim, columns, history, stamped, unfolded, keeps);
  }

  public ScanContext withHistory(boolean versions) {
    return new ScanContext(
        source, scope, predicate, existence, fold, trim, columns, versions, stamped, unfolded,
        keeps);
  }

  public ScanContext keeping(boolean decoded) {
    return new ScanContext(
        source, scope, predicate, existence, fold, trim, columns, history, stamped, unfolded,
        decoded);
  }

  /** For versions that have passed {@link #fold} and {@link #trim} under their stored keys. */
  public ScanContext ofExisting(VersionRank rank) {
    var plain = new Fold(Long.MAX_VALUE, List.of(), rank);
    var none = new HistoryTrim(0, rank);
    return new ScanContext(
        source, scope, predicate, existence, plain, none, columns, history, stamped, unfolded,
        keeps);
  }

  /** Returns rows in the form that a query asks for. */
  public ScanContext returning(Query query) {
    return new ScanContext(
        source,
        scope,
        predicate,
        existence,
        fold,
        trim,
        columns,
        history,
        query.stamped(),
        query.versions() != null,
        keeps);
  }

  /** The fold that all versions go through; null when they are returned as they are. */
  @Nullable Fold foldOfAnswer() {
    return history ? null : fold;
  }

  /** Opens a slice; null when it has nothing asked for. */
  public @Nullable OpenSlice open(ChunkSlice slice) {
    if (!scope.mayMatch(slice.part().summary(), slice.range())) {
      return null;
    }
    return history || existence.mayUncover(slice)
        ? new OpenSlice(slice, source, scope, keeps)
        : new OpenSlice(slice, source, scope, keeps, existence.asOfCommit());
  }
}
