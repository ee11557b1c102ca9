package org.mesohub.storage.segment;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.CellState;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.QuantityIndex;
import org.mesohub.storage.segment.diff.StatedCell;

/** What sources have said about one row of a station, under any of its ids. For one thread. */
public final class RowHistory {
  /** Versions with resolved origins, of which several histories take some. */
  public static final class Versions {
    private final VersionBatch batch;
    private final QuantityIndex quantities;
    private final Map<Column, int[]> counterparts = new HashMap<>();

    public Versions(VersionBatch batch) {
      this.batch = batch;
      this.quantities = QuantityIndex.of(batch.rows().columns());
    }
  }

  /**
   * A put that had the stored values of some cells, and so wrote no version of them.
   *
   * @param origin with the commit that the put made or followed
   * @param hasCommit whether the put has changed other cells
   */
  public record Confirmation(Origin origin, boolean hasCommit, Predicate<Column> columns) {}

  private record Version(Versions of, int row, Origin origin, boolean isDeleted) {
    void addCell(ColumnVector cells, List<StatedCell> to) {
      if (cells.states()[row] != CellState.ABSENT) {
        to.add(new StatedCell(origin, cells, row, isDeleted));
      }
    }

    List<ColumnVector> columns() {
      return of.batch.rows().columns();
    }
  }

  private final List<Version> versions = new ArrayList<>();
  private final List<Version> reverted = new ArrayList<>();
  private final List<Confirmation> confirmations = new ArrayList<>();
  private final Comparator<Origin> byRank;

  public RowHistory(VersionRank rank, String network) {
    this.byRank = (a, b) -> rank.compare(a, b, rank.owners(network));
  }

  /** Adds a version that no revert has undone. */
  public void add(Versions of, int row, boolean isDeleted) {
    versions.add(new Version(of, row, of.batch.originAt(row), isDeleted));
  }

  /** Adds a version that counts only as what another put has confirmed. */
  public void addReverted(Versions of, int row, boolean isDeleted) {
    reverted.add(new Version(of, row, of.batch.originAt(row), isDeleted));
  }

  public void add(Confirmation confirmation) {
    confirmations.add(confirmation);
  }

  /**
   * Whether a source could undo anything: the row is deleted, or another source or a curator has
   * changed it.
   */
  public boolean isDisputed(String source) {
    return versions.stream()
        .anyMatch(one ->
            one.isDeleted
                || one.origin.meanings().hasCurated()
                || (versions.size() + reverted.size() > 1 && !one.origin.source().equals(source)));
  }

  /** Whether the row exists, and some source has given it each value of another row. */
  public boolean has(VersionBatch other, int row) {
    return hasAmong(other, row, false);
  }

  /** The same for the versions that a deletion or a shift has hidden. */
  public boolean had(VersionBatch other, int row) {
    return hasAmong(other, row, true);
  }

  private boolean hasAmong(VersionBatch other, int row, boolean deleted) {
    return versions.stream().anyMatch(one -> one.isDeleted == deleted)
        && other.rows().columns().stream()
            .filter(cells -> cells.isPresent(row))
            .map(cells -> new StatedCell(other.originAt(row), cells, row, false))
            .allMatch(cell ->
                stored(cell.column()).stream()
                    .anyMatch(one -> one.isDeleted() == deleted && cell.repeats(one)));
  }

  /**
   * Whether the source of an origin has a version that is not deleted.
   *
   * @param names gives a source the name that its sender gave it
   */
  public boolean hasSource(Origin origin, UnaryOperator<String> names) {
    return hasSource(origin, names, one -> !one.isDeleted);
  }

  /**
   * Whether a commit has moved a version of an origin's source here, where that source had not
   * stored anything itself.
   */
  public boolean hasOnlyMoved(long commit, Origin origin, UnaryOperator<String> names) {
    return hasSource(origin, names, one -> !one.isDeleted && one.origin.commit() == commit)
        && !hasSource(origin, names, one -> one.origin.commit() != commit);
  }

  private boolean hasSource(Origin origin, UnaryOperator<String> names, Predicate<Version> among) {
    String name = names.apply(origin.source());
    return versions.stream()
        .filter(among)
        .map(one -> names.apply(one.origin.source()))
        .anyMatch(own -> own.equals(name) || RepeatRule.isPathOf(own, name));
  }

  /** Whether the row was stored, and all of it is deleted. */
  boolean isDeleted() {
    return !versions.isEmpty() && versions.stream().allMatch(Version::isDeleted);
  }

  boolean outranks(StatedCell one, StatedCell other) {
    return byRank.compare(one.origin(), other.origin()) > 0;
  }

  /** The stored cells of a quantity in any unit, by rising rank. */
  List<StatedCell> stored(Column column) {
    return cells(versions, column);
  }

  /** The cell of a quantity that readers see; null for none. */
  @Nullable StatedCell shown(Column column) {
    return stored(column).stream()
        .filter(one -> !one.isDeleted())
        .reduce((lower, higher) -> higher)
        .orElse(null);
  }

  private List<StatedCell> cells(List<Version> of, Column column) {
    List<StatedCell> found = new ArrayList<>();
    for (Version one : of) {
      List<StatedCell> own = new ArrayList<>();
      for (int at : one.of.counterparts.computeIfAbsent(column, one.of.quantities::counterparts)) {
        one.addCell(one.columns().get(at), own);
      }
      // A value that has moved to another unit leaves a missing mark in its version.
      own.stream()
          .min(
              Comparator.comparing(StatedCell::isMissing)
                  .thenComparing(cell -> !cell.column().equals(column)))
          .ifPresent(found::add);
    }
    return ranked(found);
  }

  /** The same with those that puts have confirmed. */
  List<StatedCell> stated(Column column) {
    List<StatedCell> stored = stored(column);
    List<StatedCell> all = new ArrayList<>(stored);
    for (Confirmation put : confirmations) {
      if (put.columns.test(column)) {
        ranked(
                new ArrayList<>(
                    Stream.concat(stored.stream(), cells(reverted, column).stream()).toList()))
            .stream()
            .filter(cell -> cell.origin().commit() <= put.origin.commit())
            .reduce((lower, higher) -> higher)
            // A file that is put twice does not confirm itself.
            .filter(shown ->
                put.hasCommit
                    ? shown.origin().commit() < put.origin.commit()
                    : !shown.origin().source().equals(put.origin.source()))
            .map(shown ->
                new StatedCell(
                    put.origin.with(shown.origin().meanings()),
                    shown.cells(),
                    shown.row(),
                    shown.isDeleted()))
            .ifPresent(all::add);
      }
    }
    return ranked(all);
  }

  /** The stored cells that come from the heading of a cell, in whichever column, by rising rank. */
  List<StatedCell> ofHeading(StatedCell cell) {
    List<StatedCell> found = new ArrayList<>();
    versions.forEach(one -> one.columns().forEach(cells -> one.addCell(cells, found)));
    found.removeIf(one ->
        one.column().intervalSeconds() != cell.column().intervalSeconds()
            || !one.hasHeadingOf(cell));
    return ranked(found);
  }

  private List<StatedCell> ranked(List<StatedCell> cells) {
    cells.sort(Comparator.comparing(StatedCell::origin, byRank));
    return cells;
  }
}
