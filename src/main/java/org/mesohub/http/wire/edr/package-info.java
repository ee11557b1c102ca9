/** OGC API EDR 1.1: requests, collection metadata, and results as CoverageJSON and GeoJSON. */
@NullMarked
package org.mesohub.http.wire.edr;

import org.jspecify.annotations.NullMarked;
