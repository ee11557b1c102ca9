/** Streams JSON input in bounded parts. See {@link JsonParts}. */
@NullMarked
package org.mesohub.format.json;

import org.jspecify.annotations.NullMarked;
