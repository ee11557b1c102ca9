/** Cluster membership, and which members hold a chunk ({@link Placement}). Pure. */
@NullMarked
package org.mesohub.placement;

import org.jspecify.annotations.NullMarked;
