/** Serves the 2018 contract. See {@link LegacyService}. */
@NullMarked
package org.mesohub.grpc.legacy;

import org.jspecify.annotations.NullMarked;
