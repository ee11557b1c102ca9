package org.mesohub.format;

import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/**
 * What the sender says of a file that does not say it itself.
 *
 * @param name name of the file; empty when unknown
 * @param aboutMicros an instant near the observations, for formats that tell no month; microseconds
 *     since 1970; null: by the name of the file, else {@code arrivalMicros}
 * @param arrivalMicros when the file came, microseconds since 1970
 * @param zone zone of times that name none; null when not told
 * @param mapping what the columns of a table mean, in the form of {@code ColumnMapping}; empty for
 *     none
 * @param networkGiven whether the default network is the sender's choice rather than the node's
 * @param settings the sender's other settings
 * @param isArrivalKnown false if the file may have come much later than {@code arrivalMicros}
 */
public record SourceHints(
    String name,
    @Nullable Long aboutMicros,
    long arrivalMicros,
    @Nullable ZoneId zone,
    String mapping,
    boolean networkGiven,
    ReadSettings settings,
    boolean isArrivalKnown) {
  /** Nothing is known, and the file came in 1970. */
  public static final SourceHints NONE = new SourceHints("", null, 0, null, "");

  public SourceHints {}

  /** With a known time of arrival. */
  public SourceHints(
      String name,
      @Nullable Long aboutMicros,
      long arrivalMicros,
      @Nullable ZoneId zone,
      String mapping,
      boolean networkGiven,
      ReadSettings settings) {
    this(name, aboutMicros, arrivalMicros, zone, mapping, networkGiven, settings, true);
  }

  /** Without further settings. */
  public SourceHints(
      String name,
      @Nullable Long aboutMicros,
      long arrivalMicros,
      @Nullable ZoneId zone,
      String mapping) {
    this(name, aboutMicros, arrivalMicros, zone, mapping, false, ReadSettings.NONE);
  }

  public SourceHints withName(String newName) {
    return new SourceHints(
        newName, aboutMicros, arrivalMicros, zone, mapping, networkGiven, settings, isArrivalKnown);
  }

  public SourceHints withAbout(long micros) {
    return new SourceHints(
        name, micros, arrivalMicros, zone, mapping, networkGiven, settings, isArrivalKnown);
  }

  public SourceHints withArrival(long micros) {
    return new SourceHints(
        name, aboutMicros, micros, zone, mapping, networkGiven, settings, isArrivalKnown);
  }

  public SourceHints withZone(ZoneId newZone) {
    return new SourceHints(
        name, aboutMicros, arrivalMicros, newZone, mapping, networkGiven, settings, isArrivalKnown);
  }

  public SourceHints withMapping(String newMapping) {
    return new SourceHints(
        name, aboutMicros, arrivalMicros, zone, newMapping, networkGiven, settings, isArrivalKnown);
  }

  public SourceHints withSettings(ReadSettings newSettings) {
    return new SourceHints(
        name, aboutMicros, arrivalMicros, zone, mapping, networkGiven, newSettings, isArrivalKnown);
  }
}
