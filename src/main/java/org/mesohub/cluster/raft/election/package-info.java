/** An immediate election when the leader's process has exited. See {@link FastFailover}. */
@NullMarked
package org.mesohub.cluster.raft.election;

import org.jspecify.annotations.NullMarked;
