/** Background compaction, garbage collection and retention, scheduled by {@link Upkeep}. */
@NullMarked
package org.mesohub.node.upkeep;

import org.jspecify.annotations.NullMarked;
