package org.mesohub.format.binary.netcdf;

import org.jspecify.annotations.Nullable;
import org.mesohub.format.binary.netcdf.Header.Dimension;
import org.mesohub.format.binary.netcdf.Header.Variable;

/**
 * The data of a netCDF file, classic or netCDF-4. Damage surfaces as a {@code FormatException}.
 *
 * <p>{@code outer} is the dimension whose index changes least often while a variable is read.
 */
interface Storage {
  /** The raw values of a variable, by their row-major index in {@link Variable#shape}. */
  interface Elements {
    double number(long index);

    String text(long index);
  }

  /** The most data that a file of this length can hold, bytes. */
  double capacityBytes();

  /** The memory that {@link #open} needs, bytes. */
  double heldBytes(Variable variable, @Nullable Dimension outer);

  Elements open(Variable variable, @Nullable Dimension outer);
}
