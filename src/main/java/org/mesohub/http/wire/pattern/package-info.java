/** Clients' regular expressions, in Java's dialect at bounded cost. See {@link TextPattern}. */
@NullMarked
package org.mesohub.http.wire.pattern;

import org.jspecify.annotations.NullMarked;
