package org.mesohub.api;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.query.Query;
import org.mesohub.query.SumGrid;
import org.mesohub.routing.DaysPart;
import org.mesohub.routing.Ticket;

/**
 * A query forwarded from one cluster to another.
 *
 * @param latest the latest row of each station instead of all rows
 * @param parts what of it is asked for, in the order of days, which do not overlap; none:
 *     everything
 * @param patienceMillis that the caller waits for rows, all waits together; 0: not told
 * @param alone whether nobody else is asked for any of it, so that stamps on its rows are not
 *     needed
 * @param sums what the response may have instead of single rows; null for nothing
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

  /** For single rows. */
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
