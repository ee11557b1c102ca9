/** The {@code /stats} routes; {@code http.wire.statistics} parses and renders for them. */
@NullMarked
package org.mesohub.http.statistics;

import org.jspecify.annotations.NullMarked;
