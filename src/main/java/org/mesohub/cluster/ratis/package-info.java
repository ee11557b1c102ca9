/** The Ratis adapter: batched proposals, ReadIndex and the {@link StateMachineAdapter}. */
@NullMarked
package org.mesohub.cluster.ratis;

import org.jspecify.annotations.NullMarked;
