/** The {@code /edr} routes; {@code web.edr} parses and renders for them. */
@NullMarked
package org.mesohub.http.edr;

import org.jspecify.annotations.NullMarked;
