/** Reads bulletins of METAR, SPECI and SYNOP reports. See {@link MetarReader}. */
@NullMarked
package org.mesohub.format.source.metar;

import org.jspecify.annotations.NullMarked;
