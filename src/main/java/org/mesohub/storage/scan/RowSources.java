package org.mesohub.storage.scan;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.mesohub.Internal;
import org.mesohub.observation.Column;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.storage.scan.AnswerSources.Source;
import org.mesohub.storage.scan.result.SelectionVector;
import org.mesohub.storage.segment.Fold;
import org.mesohub.storage.segment.Origin;
import org.mesohub.storage.segment.VersionBatch;

/**
 * The sources of each row of a batch: those of the versions that its returned cells come from. They
 * travel with the rows, so that whoever drops rows last can credit exactly the rest.
 *
 * @param sets sets of sources; some may belong to no row
 * @param index per row a position in {@code sets}; null when all rows have the first
 */
@SuppressWarnings("ArrayRecordComponent")
public record RowSources(List<List<Source>> sets, int @Nullable [] index) {
  /** The position of a row's set. */
  public int indexOf(int row) {
    return index == null ? 0 : index[row];
  }

  public List<Source> of(int row) {
    return sets.get(indexOf(row));
  }

  /** With a name for the cluster that sent the rows, whose own sources have none. */
  public RowSources named(String sender) {
    return new RowSources(
        sets.stream()
            .map(set ->
                set.stream()
                    .map(s ->
                        s.cluster().isEmpty() ? new Source(sender, s.source(), s.licence()) : s)
                    .toList())
            .toList(),
        index);
  }

  /** All rows have one origin. */
  @Internal
  public static RowSources all(Origin origin) {
    return new RowSources(List.of(List.of(Source.of(origin))), null);
  }

  /** Each row is one version. */
  @Internal
  public static RowSources ofVersions(List<Origin> origins, int[] origin, int rows) {
    var table = new Table(origins);
    var index = new int[rows];
    for (int row = 0; row < rows; row++) {
      index[row] = table.ofOrigin(origin[row]);
    }
    return table.with(index);
  }

  /** Each row is the fold of the versions of a key, of which some columns are returned. */
  @Internal
  public static RowSources ofFolded(VersionBatch all, Fold fold, Set<Column> returned) {
    VersionBatch versions = fold.filter(all);
    ObservationBatch rows = versions.rows();
    RowSources each = ofVersions(versions.origins(), versions.origin(), rows.rows());
    boolean[] shown = each.index == null ? null : fold.shown(versions, returned);
    if (shown == null) {
      return each;
    }
    var table = new Table(versions.origins());
    var index = new int[rows.rows()];
    int key = -1;
    for (int row = 0; row < rows.rows(); row++) {
      if (row == 0
          || rows.timeMicros()[row] != rows.timeMicros()[row - 1]
          || rows.station()[row] != rows.station()[row - 1]) {
        index[++key] = -1;
      }
      if (shown[row]) {
        index[key] = table.union(index[key], table.ofOrigin(versions.origin()[row]));
      }
    }
    return table.with(index);
  }

  /** Of some rows; null picks all. */
  @Internal
  public RowSources gather(int @Nullable [] picks) {
    return index == null || picks == null
        ? this
        : new RowSources(sets, SelectionVector.gather(index, picks));
  }

  /** Of several parts end to end; the rows of a part without sources get an empty set. */
  @Internal
  public static <T> @Nullable RowSources concat(
      List<T> parts, Function<T, @Nullable RowSources> sources, ToIntFunction<T> rows) {
    var table = new Table(List.of());
    var index = new int[parts.stream().mapToInt(rows).sum()];
    boolean any = false;
    int at = 0;
    for (T part : parts) {
      RowSources own = sources.apply(part);
      any |= own != null;
      own = own == null ? new RowSources(List.of(List.of()), null) : own;
      int[] positions = own.sets.stream().mapToInt(table::position).toArray();
      for (int row = 0, count = rows.applyAsInt(part); row < count; row++) {
        index[at++] = positions[own.indexOf(row)];
      }
    }
    return any ? table.with(index) : null;
  }

  /** Numbers distinct sets. */
  private static final class Table {
    private final List<List<Source>> sets = new ArrayList<>();
    private final Map<List<Source>, Integer> positions = new HashMap<>();
    private final List<Origin> origins;

    /** By origin its position plus one; 0 until it is used. */
    private final int[] byOrigin;

    Table(List<Origin> origins) {
      this.origins = origins;
      this.byOrigin = new int[origins.size()];
    }

    int position(List<Source> set) {
      return positions.computeIfAbsent(
          set,
          added -> {
            sets.add(added);
            return sets.size() - 1;
          });
    }

    int ofOrigin(int origin) {
      if (byOrigin[origin] == 0) {
        byOrigin[origin] = 1 + position(List.of(Source.of(origins.get(origin))));
      }
      return byOrigin[origin] - 1;
    }

    /**
     * @param one -1 for the empty set
     */
    int union(int one, int other) {
      return one < 0 || one == other
          ? other
          : position(
              Stream.concat(sets.get(one).stream(), sets.get(other).stream())
                  .distinct()
                  .sorted()
                  .toList());
    }

    RowSources with(int[] index) {
      return new RowSources(sets, sets.size() == 1 ? null : index);
    }
  }
}
