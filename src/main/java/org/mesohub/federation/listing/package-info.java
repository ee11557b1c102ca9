/** Scatter-gather of station and day lists. See {@link ListFanOut}. */
@NullMarked
package org.mesohub.federation.listing;

import org.jspecify.annotations.NullMarked;
