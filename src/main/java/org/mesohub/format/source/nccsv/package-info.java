/** Reads NCCSV, ERDDAP's CSV with netCDF metadata. See {@link NccsvReader}. */
@NullMarked
package org.mesohub.format.source.nccsv;

import org.jspecify.annotations.NullMarked;
