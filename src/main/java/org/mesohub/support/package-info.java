/** Mechanisms that know nothing of weather: hashes, memory, concurrency, files, TLS and proxies. */
@NullMarked
package org.mesohub.support;

import org.jspecify.annotations.NullMarked;
