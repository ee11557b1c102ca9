package org.mesohub.cli.export;

import java.util.HashSet;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.mesohub.cli.export.dataset.ExportException;
import org.mesohub.observation.Column;
import org.mesohub.observation.ColumnVector;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.proto.v1.LicensedNetworks;
import org.mesohub.proto.v1.QueryEnd;
import org.mesohub.storage.scan.AnswerSources;
import org.mesohub.storage.scan.AnswerSources.Source;

/** The stations, columns, sources and licences of the exported rows. Rows may be added again. */
final class ExportContents {
  /** A range of this length is not divided further to find its sources. */
  private static final long DIVIDED_MICROS_MIN = 3_600_000_000L;

  /** The times of each station's rows; only their extremes are meaningful. */
  final SortedMap<StationKey, LongSummaryStatistics> stations = new TreeMap<>();

  /** Those with a value. */
  final Set<Column> columns = new HashSet<>();

  /** By network; the empty text stands for rows that were put without one. */
  final SortedMap<String, SortedSet<String>> licences = new TreeMap<>();

  final SortedSet<Source> sources = new TreeSet<>();

  /** If false, {@link #sources} is an arbitrary part of them. */
  boolean hasAllSources = true;

  void add(ObservationBatch batch) {
    var times = new LongSummaryStatistics();
    for (int row = 0; row < batch.rows(); row++) {
      if (row == 0 || batch.station()[row] != batch.station()[row - 1]) {
        times = stations.computeIfAbsent(batch.stationAt(row), key -> new LongSummaryStatistics());
      }
      times.accept(batch.timeMicros()[row]);
    }
    for (ColumnVector cells : batch.columns()) {
      if (!columns.contains(cells.column())
          && IntStream.range(0, batch.rows()).anyMatch(cells::isPresent)) {
        columns.add(cells.column());
      }
    }
  }

  /**
   * Adds the sources and licences of a range. A read lists only so many sources, so a range with
   * more is read again in halves.
   *
   * @param read returns the end of a read of a range
   */
  void credit(TimeRange range, QueryEnd end, Function<TimeRange, QueryEnd> read) {
    if (end.getLicencesList().stream().mapToInt(LicensedNetworks::getNetworksCount).sum()
        >= AnswerSources.NETWORKS_MAX) {
      throw new ExportException(
          "the rows are of too many networks to list their licences; select some with --network");
    }
    for (LicensedNetworks licensed : end.getLicencesList()) {
      for (String network : licensed.getNetworksList()) {
        licences.computeIfAbsent(network, id -> new TreeSet<>()).add(licensed.getLicence());
      }
    }
    end.getSourcesList()
        .forEach(
            one -> sources.add(new Source(one.getCluster(), one.getSource(), one.getLicence())));
    if (!end.getMoreSources()) {
      return;
    }
    long length = range.toMicros() - range.fromMicros();
    hasAllSources &= length > DIVIDED_MICROS_MIN;
    long middle = range.fromMicros() + length / 2;
    for (TimeRange half :
        new TimeRange[] {
          new TimeRange(range.fromMicros(), middle), new TimeRange(middle, range.toMicros())
        }) {
      if (hasAllSources) {
        credit(half, read.apply(half), read);
      }
    }
  }
}
