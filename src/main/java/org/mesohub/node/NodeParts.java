package org.mesohub.node;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.mesohub.api.NodeApi;
import org.mesohub.api.config.NodeConfig;
import org.mesohub.cluster.raft.CatalogueLog;
import org.mesohub.format.Answers;
import org.mesohub.format.profile.Profiles;

/**
 * What the leader's background services use of a node.
 *
 * @param config the one that the node started with
 * @param api as clients get it: it serves only views that name their caller
 */
record NodeParts(
    Vertx vertx,
    NodeConfig config,
    String clusterId,
    NodeApi api,
    CatalogueLog catalogue,
    Profiles profiles,
    Answers answers,
    BooleanSupplier isLeader,
    MeterRegistry registry,
    LongSupplier clockMicros) {}
