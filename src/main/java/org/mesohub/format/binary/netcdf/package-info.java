/** Reads observation tables in netCDF, classic or netCDF-4. See {@link NetcdfTable}. */
@NullMarked
package org.mesohub.format.binary.netcdf;

import org.jspecify.annotations.NullMarked;
