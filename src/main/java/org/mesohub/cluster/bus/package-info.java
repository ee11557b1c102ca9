/**
 * Raft's transport over the clustered Vert.x event bus. Membership comes from the configuration;
 * Hazelcast only clusters the bus. See {@link BusEndpoint}.
 */
@NullMarked
package org.mesohub.cluster.bus;

import org.jspecify.annotations.NullMarked;
