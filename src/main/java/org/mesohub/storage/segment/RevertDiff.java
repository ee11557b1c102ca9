package org.mesohub.storage.segment;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.segment.merge.Visibility;
import org.mesohub.storage.segment.vector.KeyGroups;

/**
 * Computes what a revert must hide and write. A list of tombstones defines a view of the stored
 * versions. The <i>logical</i> view has the puts and deletions that are not reverted, and none of
 * the versions that reverts wrote. The <i>physical</i> view is what readers see. Both must fold to
 * the same rows, but for the missing cells that reverts have left to estimates. Batches have
 * complete keys, all columns and resolved origins. For one thread.
 */
public final class RevertDiff {
  /**
   * The effect on some rows.
   *
   * @param corrected rows that stay, with other cells
   * @param changedLater rows that keep a later version
   */
  public record Counts(long removed, long restored, long corrected, long changedLater) {
    public static final Counts NONE = new Counts(0, 0, 0, 0);

    public Counts plus(Counts other) {
      return new Counts(
          removed + other.removed,
          restored + other.restored,
          corrected + other.corrected,
          changedLater + other.changedLater);
    }
  }

  /**
   * The effect on a batch.
   *
   * @param written the new versions, in key order; null for none
   * @param hides whether readers lose a version
   * @param networks those that have rows afterwards
   * @param addedKeys the change in stored keys, of which a row under two ids has two
   */
  public record Result(
      @Nullable VersionBatch written,
      boolean hides,
      Counts counts,
      Set<String> networks,
      long addedKeys) {
    public Result {}

    public Result(
        @Nullable VersionBatch written, boolean hides, Counts counts, Set<String> networks) {
      this(written, hides, counts, networks, counts.restored - counts.removed);
    }
  }

  /** Takes a cell that readers will see from another version, or no longer. */
  public interface ChangedCells {
    void accept(ObservationBatch rows, int row, Column column);
  }

  private final NeededCells needed;
  private final List<Tombstone> physical;
  private final List<Tombstone> before;
  private final List<Tombstone> after;
  private final VersionRank rank;
  private final RenamedRows.@Nullable Source renamed;
  private final Function<RowKey, List<RepeatedCells.Repeat>> repeats;

  /**
   * Keeps the cells that puts repeated; {@code repeats} gives those of a key, oldest first.
   *
   * @param after equal to {@code before} to correct only the precedence between joined ids
   * @param renamed null if no station is renamed
   */
  public RevertDiff(
      List<Tombstone> physical,
      List<Tombstone> before,
      List<Tombstone> after,
      VersionRank rank,
      Function<RowKey, List<RepeatedCells.Repeat>> repeats,
      RenamedRows.@Nullable Source renamed,
      NeededCells needed) {
    this.needed = needed;
    this.repeats = repeats;
    this.renamed = renamed;
    this.physical = physical;
    this.before = before;
    this.after = after;
    this.rank = rank;
  }

  /** The versions that a view has. */
  public static BitSet visible(VersionBatch batch, List<Tombstone> view) {
    int[] rows = new Visibility(Long.MAX_VALUE, view).rows(batch);
    var visible = new BitSet(batch.rows().rows());
    if (rows == null) {
      visible.set(0, batch.rows().rows());
    } else {
      Arrays.stream(rows).forEach(visible::set);
    }
    return visible;
  }

  /** The versions that some tombstones hide. */
  public static BitSet hidden(VersionBatch batch, List<Tombstone> tombstones) {
    BitSet rows = visible(batch, tombstones);
    rows.flip(0, batch.rows().rows());
    return rows;
  }

  /** All versions of the keys whose logical versions change. */
  public BitSet affected(VersionBatch batch) {
    RepeatedCells views = views(batch);
    return views.stored(affected(views, shared(batch)));
  }

  private RenamedRows shared(VersionBatch batch) {
    VersionBatch all = renamed == null ? null : renamed.versions(batch.rows());
    return renamed == null || all == null
        ? RenamedRows.NONE
        : new RenamedRows(views(all), renamed, rank, before.equals(after));
  }

  private RepeatedCells views(VersionBatch batch) {
    return new RepeatedCells(batch, physical, before, after, rank, repeats);
  }

  private static BitSet affected(RepeatedCells views, RenamedRows shared) {
    var changed = (BitSet) views.before.clone();
    changed.xor(views.after);
    changed.or(shared.changed(views.batch.rows()));
    return wholeKeys(views.batch, changed);
  }

  /** The versions to hide: the reverted ones, and what earlier reverts wrote to affected keys. */
  public BitSet obsolete(VersionBatch batch) {
    BitSet obsolete = affected(batch);
    obsolete.and(visible(batch, physical));
    obsolete.andNot(visible(batch, after));
    return obsolete;
  }

  /** For each row that keeps repeated cells, passes the sources of those puts to {@code kept}. */
  public Result apply(
      VersionBatch stored,
      List<Tombstone> added,
      Consumer<Set<String>> kept,
      ChangedCells changed) {
    RepeatedCells views = views(stored);
    VersionBatch batch = views.batch;
    Set<String> networks = new HashSet<>();
    views.after.stream().forEach(row -> networks.add(batch.rows().stationAt(row).network()));
    BitSet touched = hidden(batch, added);
    touched.and(views.physical);
    views.physical.stream()
        .filter(row -> !touched.get(row) && batch.originAt(row).isOfEstimates())
        .forEach(row -> networks.add(batch.rows().stationAt(row).network()));
    boolean hides = !touched.isEmpty();
    RenamedRows shared = shared(stored);
    touched.or(affected(views, shared));
    int[] picks = wholeKeys(batch, touched).stream().toArray();
    if (picks.length == 0) {
      return new Result(null, false, Counts.NONE, networks);
    }
    VersionBatch gathered = Batches.gather(batch, picks, picks.length);
    // Implied versions refer to their stored cells by the position of the column.
    VersionBatch some = views.hasImplied() ? gathered : Batches.withoutEmptyColumns(gathered);
    KeyGroups keys = KeyGroups.of(some.rows());
    var was = new VersionView(some, keys, picked(views.before, picks), rank);
    var wanted = new VersionView(some, keys, picked(views.after, picks), rank);
    var shown = new VersionView(some, keys, picked(views.physical, picks), rank);
    var restored = new RestoredCells(some, wanted, shown, rank);
    // A missing cell under one id would hide the value under another.
    NeededCells neededHere =
        (rows, row, column) ->
            needed.has(rows, row, column) && !shared.isShownElsewhere(rows, row, column);
    Counts counts = Counts.NONE;
    long addedKeys = 0;
    for (int key = 0; key < keys.count(); key++) {
      boolean same = true;
      Set<String> sources = new HashSet<>();
      for (int c = 0; c < some.rows().columns().size(); c++) {
        int old = was.winner(c, key);
        int now = wanted.winner(c, key);
        boolean stays =
            old == now
                || (old != VersionView.NONE
                    && now != VersionView.NONE
                    && views.storedCell(c, picks[old]) == views.storedCell(c, picks[now]));
        same &= stays;
        if (!stays) {
          changed.accept(
              some.rows(),
              old == VersionView.NONE ? now : old,
              some.rows().columns().get(c).column());
        }
        if (stays && old != now && views.isImplied(picks[now]) && !views.after.get(picks[old])) {
          sources.add(some.originAt(now).source());
        }
      }
      if (!sources.isEmpty()) {
        kept.accept(sources);
      }
      Counts own = count(was, wanted, key, same);
      counts = shared.isCounted(some.rows(), keys.start(key)) ? counts.plus(own) : counts;
      restored.add(key, shared.shown(some.rows(), keys.start(key)));
      boolean isNeeded = restored.addMissing(key, neededHere);
      if (isNeeded) {
        networks.add(some.rows().stationAt(keys.start(key)).network());
      }
      addedKeys += (wanted.has(key) || isNeeded ? 1 : 0) - (was.has(key) || shown.has(key) ? 1 : 0);
    }
    return new Result(restored.build(), hides, counts, networks, addedKeys);
  }

  private static BitSet picked(BitSet rows, int[] picks) {
    var picked = new BitSet();
    IntStream.range(0, picks.length).filter(i -> rows.get(picks[i])).forEach(picked::set);
    return picked;
  }

  private static Counts count(VersionView was, VersionView wanted, int key, boolean same) {
    if (was.has(key) && wanted.has(key)) {
      return new Counts(0, 0, same ? 0 : 1, was.sharesLaterVersion(wanted, key) ? 1 : 0);
    }
    return new Counts(was.has(key) ? 1 : 0, wanted.has(key) ? 1 : 0, 0, 0);
  }

  private static BitSet wholeKeys(VersionBatch batch, BitSet rows) {
    var whole = new BitSet();
    KeyGroups keys = KeyGroups.of(batch.rows());
    int key = 0;
    for (int row = rows.nextSetBit(0); row >= 0; row = rows.nextSetBit(keys.end(key))) {
      while (keys.end(key) <= row) {
        key++;
      }
      whole.set(keys.start(key), keys.end(key));
    }
    return whole;
  }
}
