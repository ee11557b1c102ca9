package org.mesohub.export;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Map;
import java.util.SortedMap;

/**
 * What an export recorded about its data set.
 *
 * @param complete false while files are being replaced; the partitions then include the old and the
 *     new months
 * @param columns the type of each column by name
 * @param days the version of each day of the cluster
 */
public record Manifest(
    boolean complete,
    String cluster,
    long commit,
    Map<String, String> columns,
    SortedMap<YearMonth, Partition> partitions,
    SortedMap<LocalDate, Long> days) {

  /**
   * A month. Without rows it has no file, and is recorded so that it is not read again.
   *
   * @param basis see {@link Snapshot#basis}
   */
  public record Partition(String basis, long rows, long bytes, long modifiedMillis, String sha256) {
    public boolean hasFile() {
      return rows > 0;
    }

    /** The same file for another basis. */
    public Partition withBasis(String other) {
      return new Partition(other, rows, bytes, modifiedMillis, sha256);
    }
  }
}
