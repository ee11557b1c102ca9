/** Pure request parsing and response rendering for {@code http}, a package per interface. */
@NullMarked
package org.mesohub.http.wire;

import org.jspecify.annotations.NullMarked;
