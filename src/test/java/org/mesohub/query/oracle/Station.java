package org.mesohub.query.oracle;

/** An id within a network. */
public record Station(String network, String id) {}
