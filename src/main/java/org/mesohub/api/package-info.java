/** The protocol-neutral interface that the gRPC and HTTP adapters call. See {@link NodeApi}. */
@NullMarked
package org.mesohub.api;

import org.jspecify.annotations.NullMarked;
