/** The Synoptic (MesoWest) API v2: parses a {@link MesonetRequest} and renders its JSON. */
@NullMarked
package org.mesohub.web.mesonet;

import org.jspecify.annotations.NullMarked;
