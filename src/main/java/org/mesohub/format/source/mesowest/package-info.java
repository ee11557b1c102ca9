/** Reads MesoWest records, CSV and station lists. See {@link MesoWestOrCsvReader}. */
@NullMarked
package org.mesohub.format.source.mesowest;

import org.jspecify.annotations.NullMarked;
