/** What makes several nodes one: the bus, the Raft log and the replication of chunks. */
@NullMarked
package org.mesohub.cluster;

import org.jspecify.annotations.NullMarked;
