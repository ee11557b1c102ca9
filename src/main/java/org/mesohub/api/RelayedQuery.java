package org.mesohub.api;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Ticket;
import org.mesohub.storage.scan.Query;
import org.mesohub.storage.scan.SumGrid;

/**
 * A query forwarded from one cluster to another.
 *
 * @param latest whether to read the latest row of each station instead of all rows
 * @param parts the requested parts, disjoint and in day order; empty for the whole query
 * @param patienceMillis the caller's cumulative timeout for rows; 0 if unspecified
 * @param alone whether no other cluster is queried for these rows, so that they need no stamps
 * @param sums the partial sums that may replace single rows; null for none
 */
public record RelayedQuery(
    Ticket ticket,
    Query query,
    boolean latest,
    List<DaysPart> parts,
    long patienceMillis,
    boolean alone,
    @Nullable SumGrid sums) {
  public RelayedQuery {
    parts = List.copyOf(parts);
  }

  /** Without partial sums. */
  public RelayedQuery(
      Ticket ticket,
      Query query,
      boolean latest,
      List<DaysPart> parts,
      long patienceMillis,
      boolean alone) {
    this(ticket, query, latest, parts, patienceMillis, alone, null);
  }
}
