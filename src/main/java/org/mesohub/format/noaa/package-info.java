/** The columns, codes and quality flags of NOAA's archives: ISD, GHCNh, LCD, NDBC and USCRN. */
@NullMarked
package org.mesohub.format.noaa;

import org.jspecify.annotations.NullMarked;
