/** Lists the sensors of stations, changes their meanings, and moves their stored values. */
@NullMarked
package org.mesohub.input.ingest.sensor;

import org.jspecify.annotations.NullMarked;
