/** Reads METAR and SPECI reports. See {@link MetarReader}. */
@NullMarked
package org.mesohub.format.metar;

import org.jspecify.annotations.NullMarked;
