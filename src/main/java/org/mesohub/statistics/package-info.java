/** Statistics of each station's series by period: requests, aggregation and result rows. */
@NullMarked
package org.mesohub.statistics;

import org.jspecify.annotations.NullMarked;
