/** The state of one variable at one station, while rows arrive and while results are read. */
@NullMarked
package org.mesohub.statistics.series;

import org.jspecify.annotations.NullMarked;
