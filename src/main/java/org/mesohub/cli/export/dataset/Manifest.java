package org.mesohub.cli.export.dataset;

import java.time.LocalDate;
import java.time.YearMonth;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What an export recorded about its data set.
 *
 * @param complete false while files are being replaced; the partitions then include the old and the
 *     new months
 * @param columns the type of each column by name
 * @param days the version of each day of the cluster
 * @param packageFiles names of the files of a data package beside the months; empty without one
 */
public record Manifest(
    boolean complete,
    String cluster,
    long commit,
    Map<String, String> columns,
    SortedMap<YearMonth, Partition> partitions,
    SortedMap<LocalDate, Long> days,
    Set<String> packageFiles) {
  public Manifest {}

  /** Without a data package. */
  public Manifest(
      boolean complete,
      String cluster,
      long commit,
      Map<String, String> columns,
      SortedMap<YearMonth, Partition> partitions,
      SortedMap<LocalDate, Long> days) {
    this(complete, cluster, commit, columns, partitions, days, Set.of());
  }

  /**
   * This manifest without what depends on the clock or on later commits: bases, modification times,
   * empty months and versions of days. The next run then compares the files by their hashes.
   */
  public Manifest reproducible() {
    var files = new TreeMap<>(partitions);
    files.values().removeIf(month -> !month.hasFile());
    files.replaceAll((month, one) -> new Partition("", one.rows, one.bytes, 0, one.sha256));
    return new Manifest(complete, cluster, commit, columns, files, new TreeMap<>(), packageFiles);
  }

  public Manifest withPackageFiles(Set<String> names) {
    return new Manifest(complete, cluster, commit, columns, partitions, days, names);
  }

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
