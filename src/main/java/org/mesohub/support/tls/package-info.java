/**
 * Certificates, trust and a small certificate authority: {@link PeerTls} between members, {@link
 * PublicTls} for clients and other clusters.
 */
@NullMarked
package org.mesohub.support.tls;

import org.jspecify.annotations.NullMarked;
