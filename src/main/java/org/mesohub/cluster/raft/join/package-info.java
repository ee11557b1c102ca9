/** Keeps a node that lost its log or its vote from voting. See {@link JoinHandshake}. */
@NullMarked
package org.mesohub.cluster.raft.join;

import org.jspecify.annotations.NullMarked;
