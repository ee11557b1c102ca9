package org.mesohub.format.generate;

/**
 * A fault of one station of a {@link Mesonet}. All but a spike last until the end of the data.
 *
 * @param fromMicros the time from which reports are wrong or missing
 */
public record PlantedFault(Kind kind, MesonetStation station, long fromMicros) {
  /** In the order of their stations, from the second one on. */
  public enum Kind {
    LATE("late: no reports since"),
    SILENT("silent: no reports since"),
    STUCK("humidity stuck since"),
    OFFSET("temperature 3 K too high since"),
    BLOCKED("rain gauge blocked since"),
    SPIKE("temperature spike of 18 K at"),
    BATTERY("battery failing since");

    /** Precedes the time. */
    public final String phrase;

    Kind(String phrase) {
      this.phrase = phrase;
    }
  }
}
