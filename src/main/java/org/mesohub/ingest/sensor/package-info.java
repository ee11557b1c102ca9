/** Lists the sensors of stations, changes their meanings, and moves their stored values. */
@NullMarked
package org.mesohub.ingest.sensor;

import org.jspecify.annotations.NullMarked;
