/** Serves the calls of other clusters. See {@link FederationService}. */
@NullMarked
package org.mesohub.grpc.peer;

import org.jspecify.annotations.NullMarked;
