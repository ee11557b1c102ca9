/** The description of a station, the edits that change it, and the history they make. Pure. */
@NullMarked
package org.mesohub.observation.station;

import org.jspecify.annotations.NullMarked;
