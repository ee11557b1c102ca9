/** InfluxDB's line protocol. */
@NullMarked
package org.mesohub.format.source.influx;

import org.jspecify.annotations.NullMarked;
