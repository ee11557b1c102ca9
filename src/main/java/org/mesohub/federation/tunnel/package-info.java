/** Reverse tunnels to clusters behind NAT: {@link TunnelClient} dials {@link TunnelServer}. */
@NullMarked
package org.mesohub.federation.tunnel;

import org.jspecify.annotations.NullMarked;
