/** Reads NCCSV, ERDDAP's CSV with netCDF metadata. */
@NullMarked
package org.mesohub.format.nccsv;

import org.jspecify.annotations.NullMarked;
