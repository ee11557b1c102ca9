/** Domain-independent concurrency: {@link AsyncSemaphore} and {@link Optimistic} retries. */
@NullMarked
package org.mesohub.support.concurrent;

import org.jspecify.annotations.NullMarked;
