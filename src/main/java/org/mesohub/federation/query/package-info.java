/**
 * Scatter-gather of rows. {@link Forwarder} plans which peers to query, {@link FanOut} runs the
 * sub-queries and merges their results, and {@link ForwardedQueryHandler} serves those of peers.
 */
@NullMarked
package org.mesohub.federation.query;

import org.jspecify.annotations.NullMarked;
