/** The {@code /edr} routes; {@code http.wire.edr} parses and renders for them. */
@NullMarked
package org.mesohub.http.edr;

import org.jspecify.annotations.NullMarked;
