/** Buffers, sorts, spills and encodes a put in bounded memory. See {@link PutCollector}. */
@NullMarked
package org.mesohub.input.ingest.buffer;

import org.jspecify.annotations.NullMarked;
