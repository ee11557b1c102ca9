package org.mesohub.api;

import org.jspecify.annotations.Nullable;
import org.mesohub.api.routing.Ticket;
import org.mesohub.storage.segment.ChunkId;

/**
 * A request for an object, forwarded from one cluster to another.
 *
 * @param hash tree hash that the object must have; null for any
 * @param firstBlock index of the first 1 MiB block to read
 * @param endBlock exclusive; 0 for the metadata only
 * @param patienceMillis the caller's timeout for each message; 0 if unspecified
 */
public record RelayedObject(
    Ticket ticket,
    String id,
    @Nullable ChunkId hash,
    long firstBlock,
    long endBlock,
    long patienceMillis) {}
