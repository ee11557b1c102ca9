/** The {@link ReadContext} of a request: its caller, one snapshot, its names and its notices. */
@NullMarked
package org.mesohub.query.context;

import org.jspecify.annotations.NullMarked;
