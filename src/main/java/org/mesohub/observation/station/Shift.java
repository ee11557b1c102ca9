package org.mesohub.observation.station;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.Wording;

/**
 * Records that the rows of a period were moved, because their clock was wrong. It is stored as the
 * note {@code [shifted] -3600s}, in the commit that moves them. Its period has their former times.
 */
public record Shift(Edit edit, long seconds) {
  /** No two times that can be stored are further apart. */
  public static final long SECONDS_MAX = 400 * 366 * 86_400L;

  private static final Pattern NOTE = Pattern.compile("\\[shifted] (-?[1-9][0-9]{0,10})s");
  private static final long SECOND = 1_000_000;
  private static final long DAY_SECONDS = 86_400;

  public static Change.Note note(long seconds) {
    return new Change.Note("[shifted] " + seconds + "s");
  }

  /** Empty for any other edit, and for the notes of station lists. */
  public static Optional<Shift> of(Edit edit) {
    if (!(edit.change() instanceof Change.Note(String text)) || edit.stamp().isOfList()) {
      return Optional.empty();
    }
    Matcher note = NOTE.matcher(text);
    return note.matches()
        ? Optional.of(new Shift(edit, Long.parseLong(note.group(1))))
        : Optional.empty();
  }

  public TimeRange period() {
    return edit.period();
  }

  public long micros() {
    return seconds * SECOND;
  }

  /** The present times of rows that had those of a range. */
  public TimeRange moved(TimeRange range) {
    return new TimeRange(range.fromMicros() + micros(), range.toMicros() + micros());
  }

  /** {@code -1 h}, {@code +90 min}, {@code +365 d} */
  public String amount() {
    long size = Math.abs(seconds);
    return (seconds < 0 ? "-" : "+")
        + (size % DAY_SECONDS == 0
            ? size / DAY_SECONDS + " d"
            : size > Integer.MAX_VALUE ? size + " s" : Wording.interval((int) size));
  }
}
