package org.mesohub.input.ingest.sensor;

import java.util.List;
import org.mesohub.api.settings.RecordedTable;
import org.mesohub.format.SensorRecord;
import org.mesohub.observation.TimeRange;

/**
 * A new meaning of one heading or field.
 *
 * @param table its records before the change
 * @param overruled the periods for which later changes say what the heading means
 */
record Correction(RecordedTable table, SensorRecord next, List<TimeRange> overruled) {}
