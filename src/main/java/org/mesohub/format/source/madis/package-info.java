/** Reads MADIS files in netCDF classic and netCDF-4. See {@link MadisRowParser}. */
@NullMarked
package org.mesohub.format.source.madis;

import org.jspecify.annotations.NullMarked;
