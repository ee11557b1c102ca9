/** What the CF conventions say about a variable, for netCDF and NCCSV. See {@link CfColumns}. */
@NullMarked
package org.mesohub.format.binary.cf;

import org.jspecify.annotations.NullMarked;
