/** Buffers, sorts, spills and encodes a put in bounded memory. See {@link PutCollector}. */
@NullMarked
package org.mesohub.ingest.buffer;

import org.jspecify.annotations.NullMarked;
