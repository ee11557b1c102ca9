package org.mesohub.api;

import org.mesohub.api.routing.Ticket;

/**
 * A request for a list of objects, forwarded from one cluster to another.
 *
 * @param patienceMillis the caller's timeout for each message; 0 if unspecified
 */
public record RelayedObjects(Ticket ticket, ObjectApi.Filter filter, long patienceMillis) {}
