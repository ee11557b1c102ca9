/** A node's machine: {@link NodeIdentity}, disk space, permissions, certificate expiry, clock. */
@NullMarked
package org.mesohub.node.host;

import org.jspecify.annotations.NullMarked;
