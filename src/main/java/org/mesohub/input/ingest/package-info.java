/**
 * The write path: bytes → column batches → sorted runs → chunks → store → catalogue →
 * acknowledgement. See {@link Ingest}.
 */
@NullMarked
package org.mesohub.input.ingest;

import org.jspecify.annotations.NullMarked;
