/** Caches encoded responses and coalesces identical requests. See {@link ResultCache}. */
@NullMarked
package org.mesohub.query.cache;

import org.jspecify.annotations.NullMarked;
