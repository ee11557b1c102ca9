package org.mesohub.api;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.store.RejectStore.Rejected;

/**
 * What a put did.
 *
 * @param stored new rows
 * @param unchanged rows that were there with equal values
 * @param corrected rows that were there with other values
 * @param rejected rows that could not be read
 * @param future rows stamped later than the commit, counted above too
 * @param commit commit that made the rows visible; 0 when nothing changed
 * @param putId id of the put, for its rejects
 * @param format detected format
 * @param replayed whether this is the remembered answer of an earlier put with the same token
 * @param stations distinct stations in the input
 * @param days distinct UTC days in the input
 * @param firstRejects the first rejects, at most 20
 * @param span first and last of the days; null without rows, and when replayed
 * @param takenBy cluster that has the rows, as there was no room for them here; empty: this one
 * @param withoutPosition rows that do not tell where they are; 0 when replayed
 * @param findings rejected cells, notes and warnings; when replayed, only the number of cells
 */
public record PutOutcome(
    long stored,
    long unchanged,
    long corrected,
    long rejected,
    long future,
    long commit,
    String putId,
    String format,
    boolean replayed,
    long stations,
    long days,
    List<Rejected> firstRejects,
    @Nullable Span span,
    String takenBy,
    long withoutPosition,
    PutFindings findings) {
  /** From one day to another, both included. */
  public record Span(Day first, Day last) {}

  /** Without findings. */
  public PutOutcome(
      long stored,
      long unchanged,
      long corrected,
      long rejected,
      long future,
      long commit,
      String putId,
      String format,
      boolean replayed,
      long stations,
      long days,
      List<Rejected> firstRejects,
      @Nullable Span span,
      String takenBy,
      long withoutPosition) {
    this(
        stored,
        unchanged,
        corrected,
        rejected,
        future,
        commit,
        putId,
        format,
        replayed,
        stations,
        days,
        firstRejects,
        span,
        takenBy,
        withoutPosition,
        PutFindings.NONE);
  }

  /** Of rows that are here. */
  public PutOutcome(
      long stored,
      long unchanged,
      long corrected,
      long rejected,
      long future,
      long commit,
      String putId,
      String format,
      boolean replayed,
      long stations,
      long days,
      List<Rejected> firstRejects,
      @Nullable Span span) {
    this(
        stored,
        unchanged,
        corrected,
        rejected,
        future,
        commit,
        putId,
        format,
        replayed,
        stations,
        days,
        firstRejects,
        span,
        "",
        0);
  }

  /** Without the days' span. */
  public PutOutcome(
      long stored,
      long unchanged,
      long corrected,
      long rejected,
      long future,
      long commit,
      String putId,
      String format,
      boolean replayed,
      long stations,
      long days,
      List<Rejected> firstRejects) {
    this(
        stored,
        unchanged,
        corrected,
        rejected,
        future,
        commit,
        putId,
        format,
        replayed,
        stations,
        days,
        firstRejects,
        null);
  }
}
