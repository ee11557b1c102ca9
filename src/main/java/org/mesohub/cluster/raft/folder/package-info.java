/** The log on disk: frames, segments, snapshots and hard state. See {@link RaftFolder}. */
@NullMarked
package org.mesohub.cluster.raft.folder;

import org.jspecify.annotations.NullMarked;
