package org.mesohub.web.erddap;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Column;
import org.mesohub.query.ScanHint;
import org.mesohub.web.table.RowFunctions;
import org.mesohub.web.table.TableColumn;

/** Derives from a request's first function how much freedom the scan has. */
final class ScanHints {
  /** Their result depends only on the order of rows within each group. */
  private static final Set<String> AGGREGATES = Set.of("orderByMean", "orderBySum", "orderByCount");

  private static final Set<String> EXTREMES = Set.of("orderByMax", "orderByMin", "orderByMinMax");

  private ScanHints() {}

  /** Null if the table must see single rows: to filter, fill in or derive their values. */
  static ScanHint.@Nullable Sums partialSums(TableRequest request) {
    if (request.calls().isEmpty()
        || request.derives()
        || request.needsPlaces()
        || !request.rest().isEmpty()
        || !CalmFilter.of(request).isEmpty()) {
      return null;
    }
    Functions.Call call = request.calls().get(0);
    return AGGREGATES.contains(call.name())
        ? RowFunctions.partialSums(call.name(), request.columns(), call.arguments())
        : null;
  }

  static ScanHint of(TableRequest request) {
    if (request.calls().isEmpty() || request.isLatest()) {
      return ScanHint.NONE;
    }
    Functions.Call call = request.calls().get(0);
    List<String> arguments = call.arguments();
    boolean extreme = EXTREMES.contains(call.name());
    if (!arguments.contains("station") || !(extreme || AGGREGATES.contains(call.name()))) {
      return ScanHint.NONE;
    }
    int last = arguments.size() - 1;
    if (extreme
        && request.rest().isEmpty()
        && TableRequest.STATION.containsAll(arguments.subList(0, last))) {
      for (TableColumn column : request.columns()) {
        Column quantity = column.quantity();
        // Station lists supply positions that no stored column has.
        if (column.name().equals(arguments.get(last)) && quantity != null && !Places.has(column)) {
          return new ScanHint.Extreme(
              quantity, !call.name().equals("orderByMax"), !call.name().equals("orderByMin"));
        }
      }
    }
    return ScanHint.BY_STATION;
  }
}
