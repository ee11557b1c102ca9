/** InfluxDB's line protocol. */
@NullMarked
package org.mesohub.format.influx;

import org.jspecify.annotations.NullMarked;
