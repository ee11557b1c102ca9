/** Proxies gRPC and HTTP requests from a follower to the leader. See {@link LeaderProxy}. */
@NullMarked
package org.mesohub.grpc.proxy;

import org.jspecify.annotations.NullMarked;
