/** Decides from peers' digests which clusters a query needs. Pure. See {@link Forwarding}. */
@NullMarked
package org.mesohub.api.routing;

import org.jspecify.annotations.NullMarked;
