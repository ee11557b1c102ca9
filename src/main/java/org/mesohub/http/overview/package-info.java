/** The {@code /overview} routes; {@code http.wire.overview} parses and renders for them. */
@NullMarked
package org.mesohub.http.overview;

import org.jspecify.annotations.NullMarked;
