/** gRPC clients and services, where those of Vert.x need mending. */
@NullMarked
package org.mesohub.support.rpc;

import org.jspecify.annotations.NullMarked;
