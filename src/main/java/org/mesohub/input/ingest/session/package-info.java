/** A put in progress, from admission to commit. See {@link StreamingPutSession}. */
@NullMarked
package org.mesohub.input.ingest.session;

import org.jspecify.annotations.NullMarked;
