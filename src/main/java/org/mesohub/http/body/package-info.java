/** One HTTP {@link Exchange}: its reads, back-pressure, compression and caching. */
@NullMarked
package org.mesohub.http.body;

import org.jspecify.annotations.NullMarked;
