/** The log on disk: frames, segments, snapshots and hard state. See {@link RaftFolder}. */
@NullMarked
package org.mesohub.cluster.storage;

import org.jspecify.annotations.NullMarked;
