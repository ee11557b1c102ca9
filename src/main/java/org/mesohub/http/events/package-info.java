/** Streams new observations as server-sent events. See {@link EventStreamBody}. */
@NullMarked
package org.mesohub.http.events;

import org.jspecify.annotations.NullMarked;
