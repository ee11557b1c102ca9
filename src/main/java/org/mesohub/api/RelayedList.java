package org.mesohub.api;

import org.mesohub.api.routing.Ticket;
import org.mesohub.storage.scan.Selection;

/**
 * A request for stations or days, forwarded from one cluster to another.
 *
 * @param selection filters stations by id, network and box, and days by time only
 * @param patienceMillis the caller's timeout; 0 if unspecified
 */
public record RelayedList(Ticket ticket, Selection selection, long patienceMillis) {}
