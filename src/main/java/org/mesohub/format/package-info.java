/**
 * Readers and writers of file formats: pushed bytes to observation batches, and back. Pure, and
 * bounded in memory for any input. See {@link FormatReader} and {@link BatchWriter}.
 */
@NullMarked
package org.mesohub.format;

import org.jspecify.annotations.NullMarked;
