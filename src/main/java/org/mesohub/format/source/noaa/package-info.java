/** The columns, codes and flags of NOAA's ISD, GHCNh, LCD, NDBC and USCRN. See {@link Decoder}. */
@NullMarked
package org.mesohub.format.source.noaa;

import org.jspecify.annotations.NullMarked;
