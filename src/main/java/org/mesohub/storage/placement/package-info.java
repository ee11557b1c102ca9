/** Cluster membership, and which members hold a chunk ({@link Placement}). Pure. */
@NullMarked
package org.mesohub.storage.placement;

import org.jspecify.annotations.NullMarked;
