package org.mesohub.http.wire.erddap;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.table.Rankings;
import org.mesohub.http.wire.table.RowFunctions;
import org.mesohub.http.wire.table.TableColumn;
import org.mesohub.http.wire.table.TableColumn.Source;
import org.mesohub.observation.Compass;
import org.mesohub.storage.scan.Ranking;
import org.mesohub.storage.scan.ScanHint;

/**
 * Derives from a request's constraints and first functions how much freedom the scan has.
 *
 * <p>The hints {@code Best}, {@code Distinct} and {@code Sums} apply only if the scan can test
 * every constraint.
 */
final class ScanHints {
  private static final Set<String> AGGREGATES = Set.of("orderByMean", "orderBySum", "orderByCount");

  private ScanHints() {}

  /** Null if the table must see single rows: to filter, fill in, derive or compare their values. */
  static ScanHint.@Nullable Sums partialSums(TableRequest request) {
    if (!takesScannedRows(request)
        || !RainSum.of(request).isEmpty()
        || request.columns().stream().anyMatch(request.places()::fills)) {
      return null;
    }
    Functions.Call call = request.calls().get(0);
    return AGGREGATES.contains(call.name())
        ? RowFunctions.partialSums(call.name(), request.columns(), call.arguments())
        : null;
  }

  /** Whether a first function gets exactly the rows that a scan finds, with their values. */
  private static boolean takesScannedRows(TableRequest request) {
    return !request.calls().isEmpty()
        && !request.derives()
        && ScanTests.areComplete(request)
        && CalmFilter.of(request).isEmpty();
  }

  /** For a result of rows. */
  static ScanHint of(TableRequest request) {
    if (request.isLatest()) {
      return ScanHint.NONE;
    }
    ScanHint reduced = takesScannedRows(request) ? reduced(request) : null;
    return ScanTests.filtering(request, reduced == null ? order(request) : reduced);
  }

  private static ScanHint order(TableRequest request) {
    if (request.calls().isEmpty()) {
      return ScanHint.NONE;
    }
    Functions.Call call = request.calls().get(0);
    // Only the sums of directions depend on the order of their terms.
    boolean anyOrder =
        call.name().equals("distinct")
            || (AGGREGATES.contains(call.name())
                && request.columns().stream()
                    .map(TableColumn::quantity)
                    .noneMatch(quantity -> quantity != null && Compass.isDirection(quantity)));
    return anyOrder || call.arguments().contains("station") ? ScanHint.BY_STATION : ScanHint.NONE;
  }

  /** Null if the first function needs all rows. */
  private static @Nullable ScanHint reduced(TableRequest request) {
    List<TableColumn> columns = request.columns();
    Functions.Call call = request.calls().get(0);
    if (call.name().equals("distinct")) {
      boolean placed = request.needed().stream().anyMatch(request.places()::fills);
      // The hint keeps a row of each source, but not all sources of each row.
      return request.dropsRows() || columns.stream().anyMatch(one -> one.source() == Source.TIME)
          ? null
          : new ScanHint.Distinct(
              placed || request.names().contains("station"),
              placed ? request.places().movesMicros() : List.of());
    }
    Ranking ranking =
        Rankings.of(
            call.name(),
            columns,
            call.arguments(),
            request.limitAfter(0),
            column -> measure(request, column, call.name().equals("orderByDescending")));
    return ranking == null ? null : new ScanHint.Best(ranking);
  }

  /** Null for a column whose values come from station lists too. */
  private static Ranking.@Nullable Value measure(
      TableRequest request, TableColumn column, boolean missingIsBest) {
    boolean mayLack =
        request.rest().stream()
            .filter(one -> one.column().name().equals(column.name()))
            .allMatch(one -> one.accepts(Double.NaN));
    return request.places().fills(column)
        ? null
        : new Ranking.Value(Objects.requireNonNull(column.quantity()), missingIsBest && mayLack);
  }
}
