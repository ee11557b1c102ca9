/** The state of each station, and the table that shows it. Pure. */
@NullMarked
package org.mesohub.weather.overview;

import org.jspecify.annotations.NullMarked;
