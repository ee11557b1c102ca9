/** A put in progress, from admission to commit. See {@link StreamingPutSession}. */
@NullMarked
package org.mesohub.ingest.session;

import org.jspecify.annotations.NullMarked;
