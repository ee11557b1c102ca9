/** Reads observation tables in classic netCDF. See {@link NetcdfTableReader}. */
@NullMarked
package org.mesohub.format.netcdf;

import org.jspecify.annotations.NullMarked;
