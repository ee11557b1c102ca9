package org.mesohub.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;

/**
 * The settings for stations that send directly.
 *
 * @param listen the address of the listener for consoles; null if it is off
 * @param stationTag the tags that name the station of an InfluxDB line
 */
public record SenderSettings(@Nullable HostPort listen, List<Console> consoles, String stationTag) {
  public static final SenderSettings NONE = new SenderSettings(null, List.of(), "station");

  /** A secret and the one station that it writes. */
  public record Console(StationKey station, String key) {
    /** Keeps the secret out of logs. */
    @Override
    public String toString() {
      return "Console[station=" + station + "]";
    }
  }
}
