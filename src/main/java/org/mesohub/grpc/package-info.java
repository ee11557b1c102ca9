/**
 * The gRPC servers of the public and internal ports, which serve {@code mesohub.v1} and the 2018
 * contract over {@link org.mesohub.api.NodeApi}. See {@link GrpcServerVerticle}.
 */
@NullMarked
package org.mesohub.grpc;

import org.jspecify.annotations.NullMarked;
