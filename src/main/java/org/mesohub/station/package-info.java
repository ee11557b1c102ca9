/** The description of a station: its fields, and how they are validated and merged. Pure. */
@NullMarked
package org.mesohub.station;

import org.jspecify.annotations.NullMarked;
