/** Tails growing files by whole lines, across restarts and rotation. See {@link Follower}. */
@NullMarked
package org.mesohub.input.feed.follow;

import org.jspecify.annotations.NullMarked;
