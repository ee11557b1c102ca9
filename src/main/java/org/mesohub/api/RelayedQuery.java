package org.mesohub.api;

import java.util.List;
import org.mesohub.api.routing.DaysPart;
import org.mesohub.api.routing.Ticket;
import org.mesohub.storage.scan.Query;

/**
 * A query forwarded from one cluster to another.
 *
 * @param latest whether to read the latest row of each station instead of all rows
 * @param parts the requested parts, disjoint and in day order; empty for the whole query
 * @param patienceMillis the caller's cumulative timeout for rows; 0 if unspecified
 * @param alone whether no other cluster is queried for these rows, so that they need no stamps
 */
public record RelayedQuery(
    Ticket ticket,
    Query query,
    boolean latest,
    List<DaysPart> parts,
    long patienceMillis,
    boolean alone) {
  public RelayedQuery {
    parts = List.copyOf(parts);
  }
}
