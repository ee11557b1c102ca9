/** Downloads the input of {@code put URL} over HTTP and HTTPS. See {@link Fetcher}. */
@NullMarked
package org.mesohub.input.feed.fetch;

import org.jspecify.annotations.NullMarked;
