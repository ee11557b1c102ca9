/** Finds the files of a feed, and detects that the store has lost its puts. */
@NullMarked
package org.mesohub.input.feed;

import org.jspecify.annotations.NullMarked;
