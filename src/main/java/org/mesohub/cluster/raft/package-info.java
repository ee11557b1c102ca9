/** Consensus: the catalogue's {@link ReplicatedLog}, which {@link RatisLog} implements. */
@NullMarked
package org.mesohub.cluster.raft;

import org.jspecify.annotations.NullMarked;
