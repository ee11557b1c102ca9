/** Converts domain values to and from protobuf. See {@link BatchEncoder} for rows. */
@NullMarked
package org.mesohub.grpc.wire;

import org.jspecify.annotations.NullMarked;
