/** The {@link ReadContext} of a request: its caller, one snapshot, its names and its notices. */
@NullMarked
package org.mesohub.read;

import org.jspecify.annotations.NullMarked;
