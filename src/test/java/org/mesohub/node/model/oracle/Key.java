package org.mesohub.node.model.oracle;

/** Where a row is stored: the id that it was put with, as {@code NETWORK/ID}, and its slot. */
public record Key(String id, int slot) {}
