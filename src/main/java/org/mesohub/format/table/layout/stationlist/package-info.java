/** Tables that describe stations instead of observations. */
@NullMarked
package org.mesohub.format.table.layout.stationlist;

import org.jspecify.annotations.NullMarked;
