package org.mesohub.observation.station;

import org.mesohub.observation.TimeRange;

/**
 * Periods in which a station is being worked on. Each is a note with the text {@link #NOTE} and an
 * end. Notes of station lists do not count, since putting a list needs no right to curate.
 */
public final class Maintenance {
  public static final Change.Note NOTE = new Change.Note("[maintenance]");

  private Maintenance() {}

  public static boolean is(Edit edit) {
    return edit.change().equals(NOTE)
        && edit.period().toMicros() < TimeRange.TIME_END_MICROS
        && !edit.stamp().isOfList();
  }

  /**
   * The end of the maintenance at a time, else of the last one before it; Long.MIN_VALUE for none.
   * Periods that touch are one.
   */
  public static long endMicros(RecordHistory history, long timeMicros) {
    long end = Long.MIN_VALUE;
    for (Edit note : history.notes()) {
      if (is(note) && note.period().fromMicros() <= Math.max(timeMicros, end)) {
        end = Math.max(end, note.period().toMicros());
      }
    }
    return end;
  }
}
