package org.mesohub.query.question;

import org.mesohub.api.ApiException;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.support.heap.HeapPlan;
import org.mesohub.support.heap.HeapPool;

/**
 * The heap of one check. Its parts are limited together, so that a check that could not fit alone
 * is refused as too large, and not told to retry. One thread charges it; any may close it.
 */
final class CheckMemory {
  /** The sites of a station, with their neighbours and their places in the groups. */
  private static final long LISTED_BYTES = 500;

  /** The least that is reported of a station that is checked. */
  private static final long SELECTED_BYTES = 600;

  /** Left for the scans and the statistics of the check, which charge themselves. */
  private static final long READS_BYTES = HeapPlan.CHECKS.bytes() / 2;

  private final HeapPool.Reservation work = HeapPool.PROCESS.reservation();
  private final HeapPool.Reservation outcomes = HeapPool.PROCESS.reservation();
  private long stationBytes;
  private long seriesBytes;
  private long outcomeBytes;

  /**
   * Charges what follows from the number of stations, before any is checked.
   *
   * @param listed the possible neighbours
   */
  void holdStations(int listed, int selected) {
    stationBytes = LISTED_BYTES * listed;
    holdOutcomes(SELECTED_BYTES * selected);
  }

  /**
   * How much a group of stations should take: half of the room that is left, since the outcomes
   * grow too. Much smaller groups would read the same neighbours again and again.
   */
  long groupBytes() {
    long left = HeapPool.PROCESS.requestBytesMax() - stationBytes - outcomeBytes - READS_BYTES;
    long most = HeapPlan.CHECKS.bytes();
    return Math.max(most / 4, Math.min(most, left / 2));
  }

  /** Charges the series of a group of stations. */
  void holdSeries(long bytes) {
    if (bytes > seriesBytes) {
      seriesBytes = bytes;
      charge();
    }
  }

  /** Charges the outcomes until the client has read them. */
  void holdOutcomes(long bytes) {
    outcomeBytes = Math.max(outcomeBytes, bytes);
    charge();
  }

  private void charge() {
    long workBytes = stationBytes + seriesBytes;
    if (workBytes + outcomeBytes + READS_BYTES > HeapPool.PROCESS.requestBytesMax()) {
      throw InvalidQueryException.tooLarge(
          HeapPool.PROCESS.exceededBy("this check", CheckQuery.TOO_LARGE));
    }
    if (!work.growTo(workBytes) || !outcomes.growTo(outcomeBytes)) {
      throw ApiException.overloaded(
          "other requests hold the memory that this check needs; try again later");
    }
  }

  /** Releases all but the outcomes. */
  void endWork() {
    work.close();
  }

  /** Releases the outcomes. */
  void close() {
    outcomes.close();
  }
}
