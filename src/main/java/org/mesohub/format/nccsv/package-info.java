/** Reads NCCSV, ERDDAP's CSV with netCDF metadata. See {@link NccsvReader}. */
@NullMarked
package org.mesohub.format.nccsv;

import org.jspecify.annotations.NullMarked;
