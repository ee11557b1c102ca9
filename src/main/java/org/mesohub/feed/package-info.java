/** Finds the files of a feed, and detects that the store has lost its puts. */
@NullMarked
package org.mesohub.feed;

import org.jspecify.annotations.NullMarked;
