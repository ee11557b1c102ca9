/** Finds each station's newest row. See {@link LatestScan}. */
@NullMarked
package org.mesohub.query.latest;

import org.jspecify.annotations.NullMarked;
