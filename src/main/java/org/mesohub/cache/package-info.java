/** Caches encoded responses and coalesces identical requests. See {@link ResultCache}. */
@NullMarked
package org.mesohub.cache;

import org.jspecify.annotations.NullMarked;
