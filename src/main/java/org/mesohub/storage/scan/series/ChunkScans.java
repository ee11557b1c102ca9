package org.mesohub.storage.scan.series;

import java.util.List;
import java.util.Set;
import org.mesohub.observation.Column;
import org.mesohub.observation.TimeRange;
import org.mesohub.storage.catalog.CatalogueState;
import org.mesohub.storage.scan.decode.ScanTask;

/** What tiles need of the query engine: the rows in chunks, and a hash that identifies them. */
public interface ChunkScans {
  /** Changes whenever a current row of the range may have changed, as with other owners. */
  String fingerprint(CatalogueState at, TimeRange range);

  /** All current rows of a range, in key order, with at least the given columns. */
  List<ScanTask> currentRows(CatalogueState at, TimeRange range, Set<Column> columns);
}
