package org.mesohub.input.objects;

import io.vertx.core.Vertx;
import java.util.function.LongSupplier;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.input.ingest.Leases;
import org.mesohub.input.ingest.Space;
import org.mesohub.query.local.Pins;
import org.mesohub.storage.scan.ChunkSource;
import org.mesohub.storage.store.ChunkStore;

/**
 * The dependencies of object storage.
 *
 * @param reserve the same store for what has to be written before space can be freed
 * @param pages where pages of manifests and of the index are read, and kept for a while
 * @param clockMicros wall clock, microseconds since 1970
 */
public record ObjectParts(
    Vertx vertx,
    CatalogueLog catalogue,
    ChunkStore store,
    ChunkStore reserve,
    ChunkSource pages,
    Leases leases,
    Pins pins,
    Space space,
    LongSupplier clockMicros) {}
