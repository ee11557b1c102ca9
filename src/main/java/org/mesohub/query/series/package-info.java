/** Builds station-major tiles from chunks, and answers queries over many days from them. */
@NullMarked
package org.mesohub.query.series;

import org.jspecify.annotations.NullMarked;
