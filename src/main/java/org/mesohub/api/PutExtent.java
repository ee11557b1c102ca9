package org.mesohub.api;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.mesohub.observation.Column;
import org.mesohub.storage.scan.Selection;

/**
 * Bounds on the rows of a put that may be a download from another cluster.
 *
 * @param rows names only networks if the put is large
 */
public record PutExtent(Selection rows, Set<Column> columns) {
  /** Younger rows are taken for those of a feed. */
  public static final long FRESH_MICROS = TimeUnit.HOURS.toMicros(1);
}
