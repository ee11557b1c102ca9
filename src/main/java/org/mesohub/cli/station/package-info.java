/** The commands that edit and show station records, flags and adjustments. */
@NullMarked
package org.mesohub.cli.station;

import org.jspecify.annotations.NullMarked;
