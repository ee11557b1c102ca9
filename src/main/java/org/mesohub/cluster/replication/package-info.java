/** Quorum writes, read repair, repair and scrub of chunks. See {@link ReplicatedChunkStore}. */
@NullMarked
package org.mesohub.cluster.replication;

import org.jspecify.annotations.NullMarked;
