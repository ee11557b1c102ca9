package org.mesohub.api.routing;

/** The federation-wide id of a query: 128 random bits. */
public record RequestId(long high, long low) {}
