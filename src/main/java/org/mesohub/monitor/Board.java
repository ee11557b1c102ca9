package org.mesohub.monitor;

import java.util.List;
import org.mesohub.overview.Status;

/**
 * The stations of one snapshot, retired ones included.
 *
 * @param stations in key order
 * @param timeMicros the clock by which their days were chosen
 */
record Board(List<Status> stations, long timeMicros) {}
