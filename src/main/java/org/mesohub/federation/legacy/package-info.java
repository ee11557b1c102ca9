/** Queries and pushes to peers that speak only the 2018 contract. See {@link LegacyRows}. */
@NullMarked
package org.mesohub.federation.legacy;

import org.jspecify.annotations.NullMarked;
