/** The {@code /v2} routes of the Synoptic API; {@code http.wire.mesonet} parses and renders. */
@NullMarked
package org.mesohub.http.mesonet;

import org.jspecify.annotations.NullMarked;
