package org.mesohub.input.ingest.commit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.mesohub.observation.Day;
import org.mesohub.observation.ObservationBatch;
import org.mesohub.proto.internal.v1.CommitRecord;
import org.mesohub.proto.internal.v1.RecordedPut;
import org.mesohub.storage.segment.RowKey;

/**
 * Records which put of a shared commit wrote which of its rows, so that one can be reverted.
 *
 * <p>The principal and the put are not part of a version's origin, because that would need a new
 * chunk format, and would send principals to peers.
 */
public final class PutShares {
  private final RecordedPut.Builder[] puts;

  /** Per put, the position after its last row. */
  private final int[] ends;

  private PutShares(int count) {
    this.puts = new RecordedPut.Builder[count];
    Arrays.setAll(puts, put -> RecordedPut.newBuilder());
    this.ends = new int[count];
  }

  /**
   * @param incoming the rows of all puts, in key order
   * @param written one row for each key that changes, in key order
   * @param networks the networks of the written rows, ascending
   */
  static CommitRecord of(
      ObservationBatch incoming,
      int[] putOf,
      List<PutTally> tallies,
      ObservationBatch written,
      List<String> networks) {
    if (tallies.stream().filter(PutTally::changes).count() < 2) {
      return CommitRecord.getDefaultInstance();
    }
    var shares = new PutShares(tallies.size());
    if (written.rows() == incoming.rows()) {
      shares.addAll(written, putOf, networks);
    } else {
      shares.addWritten(incoming, putOf, tallies, written, networks);
    }
    var record = CommitRecord.newBuilder().setRows(written.rows());
    Arrays.stream(shares.puts).forEach(record::addPuts);
    return record.build();
  }

  /** Assigns rows to their puts when all keys are distinct and all rows are written. */
  private void addAll(ObservationBatch rows, int[] putOf, List<String> networks) {
    for (int from = 0; from < rows.rows(); ) {
      int to = endOfRun(rows, putOf, from);
      int network = Collections.binarySearch(networks, rows.stationAt(from).network());
      add(putOf[from], from, to - from, network);
      from = to;
    }
  }

  /** The end of the rows with the same put and station. */
  private static int endOfRun(ObservationBatch rows, int[] putOf, int from) {
    int[] station = rows.station();
    int to = from + 1;
    while (to < rows.rows() && putOf[to] == putOf[from] && station[to] == station[from]) {
      to++;
    }
    return to;
  }

  private void addWritten(
      ObservationBatch incoming,
      int[] putOf,
      List<PutTally> tallies,
      ObservationBatch written,
      List<String> networks) {
    int row = 0;
    for (int position = 0; position < written.rows(); position++) {
      RowKey key = RowKey.of(written, position);
      while (!RowKey.of(incoming, row).equals(key)) {
        row++;
      }
      int network = Collections.binarySearch(networks, key.station().network());
      int previous = -1;
      for (; row < incoming.rows() && RowKey.of(incoming, row).equals(key); row++) {
        int put = putOf[row];
        if (put != previous && tallies.get(put).changes()) {
          add(put, position, 1, network);
          if (previous >= 0) {
            puts[previous].setOverlaps(true);
            puts[put].setOverlaps(true);
          }
          previous = put;
        }
      }
    }
  }

  private void add(int put, int position, int rows, int network) {
    RecordedPut.Builder share = puts[put];
    int last = share.getRowRunsCount() - 1;
    if (last >= 0 && ends[put] == position) {
      share.setRowRuns(last, share.getRowRuns(last) + rows);
    } else {
      share.addRowRuns(position - ends[put]).addRowRuns(rows);
    }
    ends[put] = position + rows;
    int known = share.getNetworksCount() - 1;
    while (known >= 0 && share.getNetworks(known) != network) {
      known--;
    }
    if (known < 0) {
      share.addNetworks(network);
    }
  }

  /** The positions of a put's rows among those of its shared commit. */
  public static BitSet rows(RecordedPut put) {
    var rows = new BitSet();
    for (int i = 0; i < put.getRowRunsCount(); i += 2) {
      int from = rows.length() + put.getRowRuns(i);
      rows.set(from, from + put.getRowRuns(i + 1));
    }
    return rows;
  }

  /** A put's keys among the ascending ones of its commit, whose order a rename may have changed. */
  public static Set<RowKey> keys(CommitRecord commit, RecordedPut put, List<RowKey> all) {
    var asCommitted = new ArrayList<>(all);
    asCommitted.sort(
        Comparator.<RowKey>comparingInt(key -> Day.epochDayOf(key.timeMicros()))
            .thenComparingInt(key -> commit.getNetworksList().indexOf(key.station().network())));
    return rows(put).stream().mapToObj(asCommitted::get).collect(Collectors.toSet());
  }

  /** The networks that a put changed; those of its commit if they are not recorded. */
  public static List<String> networks(CommitRecord commit, RecordedPut put) {
    return put.getNetworksCount() == 0
        ? commit.getNetworksList().stream().sorted().toList()
        : put.getNetworksList().stream().map(commit::getNetworks).sorted().toList();
  }
}
