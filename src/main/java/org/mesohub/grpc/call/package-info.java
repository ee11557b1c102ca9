/** One server-side {@link Call}: framing, flow control, authentication and load shedding. */
@NullMarked
package org.mesohub.grpc.call;

import org.jspecify.annotations.NullMarked;
