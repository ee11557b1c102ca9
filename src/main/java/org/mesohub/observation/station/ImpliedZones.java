package org.mesohub.observation.station;

/**
 * The zones that the settings of a station's owner give it. They are never stored with the station,
 * and apply where it has no recorded zone.
 *
 * @param ofFiles the local zone in which its files were read; empty for none
 * @param ofSite the zone of its owner's site; empty for none
 */
public record ImpliedZones(String ofFiles, String ofSite) {
  public static final ImpliedZones NONE = new ImpliedZones("", "");

  /** Combines what two clusters say of a station, with the same result in either order. */
  public ImpliedZones and(ImpliedZones other) {
    return equals(other)
        ? this
        : new ImpliedZones(either(ofFiles, other.ofFiles), either(ofSite, other.ofSite));
  }

  /** Chooses one of two zones by their names: any before none, and a region before an offset. */
  public static String either(String zone, String other) {
    return zone.compareTo(other) >= 0 ? zone : other;
  }
}
