/** The {@code mesohub.v1} client services, health and reflection. See {@link ObservationApi}. */
@NullMarked
package org.mesohub.grpc.service;

import org.jspecify.annotations.NullMarked;
