/** The pure data model: stations, times, variables, units. See {@link ObservationBatch}. */
@NullMarked
package org.mesohub.observation;

import org.jspecify.annotations.NullMarked;
