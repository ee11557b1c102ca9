/** The Ratis adapter: batched proposals, ReadIndex and the {@link StateMachineAdapter}. */
@NullMarked
package org.mesohub.cluster.raft.ratis;

import org.jspecify.annotations.NullMarked;
