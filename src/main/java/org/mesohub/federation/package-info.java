/**
 * Federation: exchanges digests with other clusters, forwards queries to them as {@code routing}
 * plans, merges the results and replicates rows. See {@link ForwardingVerticle}.
 */
@NullMarked
package org.mesohub.federation;

import org.jspecify.annotations.NullMarked;
