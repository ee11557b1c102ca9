/** Tables of observations in classic netCDF, which are read as delimited text. */
@NullMarked
package org.mesohub.format.netcdf;

import org.jspecify.annotations.NullMarked;
