package org.mesohub.storage.scan.oracle;

/** An id within a network. */
public record Station(String network, String id) {}
