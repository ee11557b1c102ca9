package org.mesohub.api;

import java.util.List;
import org.mesohub.observation.Day;
import org.mesohub.storage.catalog.Restorations;

/**
 * The content fingerprints of the days in one snapshot of a cluster.
 *
 * @param days ascending, including those whose rows were deleted
 */
public record DayFingerprints(
    String cluster, long commit, List<Entry> days, Restorations restorations) {
  public DayFingerprints {}

  /**
   * @param version commit of the last change
   * @param fingerprint equal only for equal rows; compaction changes it too
   */
  public record Entry(Day day, long rows, long version, String fingerprint) {}
}
