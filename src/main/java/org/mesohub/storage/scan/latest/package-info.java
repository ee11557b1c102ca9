/** Finds each station's newest row. See {@link LatestScan}. */
@NullMarked
package org.mesohub.storage.scan.latest;

import org.jspecify.annotations.NullMarked;
