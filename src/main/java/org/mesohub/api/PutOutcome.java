package org.mesohub.api;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.Day;
import org.mesohub.storage.store.RejectStore.Rejected;

/**
 * The outcome of a put.
 *
 * @param stored new rows
 * @param unchanged rows that were already stored with equal values
 * @param corrected rows that were already stored with other values
 * @param rejected rows that could not be read
 * @param future rows with a time after the commit's; also counted above
 * @param commit commit that made the rows visible; 0 if nothing changed
 * @param putId identifies the put and its rejects
 * @param format detected format
 * @param replayed whether this is the recorded outcome of an earlier put with the same token
 * @param stations distinct stations in the input
 * @param days distinct UTC days in the input
 * @param firstRejects at most 20
 * @param span first and last day; null without rows or if replayed
 * @param takenBy the peer that stored the rows because this cluster was full; otherwise empty
 * @param withoutPosition rows without coordinates; 0 if replayed
 * @param findings rejected cells, notes and warnings; if replayed, only the number of cells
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
  /** An inclusive range of days. */
  public record Span(Day first, Day last) {}

  public PutOutcome with(PutFindings other) {
    return new PutOutcome(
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
        other);
  }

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

  /** For rows stored in this cluster. */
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
