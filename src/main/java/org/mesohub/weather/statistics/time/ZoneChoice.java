package org.mesohub.weather.statistics.time;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeExpression;
import org.mesohub.observation.notice.Notice;
import org.mesohub.observation.notice.Severity;
import org.mesohub.observation.station.Described;
import org.mesohub.observation.station.ImpliedZones;
import org.mesohub.storage.scan.InvalidQueryException;
import org.mesohub.storage.scan.Suggestions;

/**
 * Which time zone a station's periods are in: the first of these that it has.
 *
 * @param listed its own: the recorded one, else that of its files
 * @param site that of its owner's site
 * @param solar the whole hours nearest to its longitude
 */
public record ZoneChoice(boolean listed, boolean site, boolean solar, @Nullable ZoneId fixed) {
  public static final ZoneChoice UTC = new ZoneChoice(false, false, false, ZoneId.of("UTC"));

  /** The option {@code zone} that gives each station its days, from every source in turn. */
  public static final String OWN = "station";

  /**
   * Parses {@code station}, {@code solar} and a zone, or several in this order. An empty text is
   * {@link #OWN}.
   */
  public static ZoneChoice parse(String text) {
    if (text.equals("UTC")) {
      return UTC;
    }
    if (text.isEmpty() || text.strip().equals(OWN)) {
      return new ZoneChoice(true, true, true, UTC.fixed);
    }
    var parts = new ArrayDeque<>(List.of(text.strip().split(" *, *", -1)));
    boolean listed = "station".equals(parts.peek()) && parts.remove("station");
    boolean solar = "solar".equals(parts.peek()) && parts.remove("solar");
    return new ZoneChoice(
        listed, false, solar, parts.isEmpty() ? null : zone(String.join(",", parts)));
  }

  /** Parses one zone for all stations. */
  public static ZoneId parseFixed(String name) {
    return TimeExpression.zone(name).orElseThrow(() -> unknown(name, " or UTC"));
  }

  private static ZoneId zone(String name) {
    return TimeExpression.zone(name).orElseThrow(() -> unknown(name, ", UTC, station or solar"));
  }

  private static InvalidQueryException unknown(String name, String otherValues) {
    List<String> known = ZoneId.getAvailableZoneIds().stream().sorted().toList();
    String city = "/" + name.toLowerCase(Locale.ROOT).replace(' ', '_');
    String nearest =
        known.stream()
            .filter(id -> id.toLowerCase(Locale.ROOT).endsWith(city))
            .findFirst()
            .orElseGet(() ->
                name.contains("/") ? Suggestions.nearest(name, known).get(0) : "America/Denver");
    return new InvalidQueryException(
        "zone: '%s' is not a time zone; use a name such as %s, an offset such as -07:00%s"
            .formatted(name, nearest, otherValues));
  }

  /** Whether a text begins with {@code station} or {@code solar}; it may still be invalid. */
  public static boolean dependsOnStation(String text) {
    return text.strip().matches("(station|solar)( *,.*)?");
  }

  public boolean dependsOnStation() {
    return listed || solar;
  }

  /**
   * The zone that a station has by name, for {@link #of}; empty for none. Under a fixed zone it is
   * the recorded one, in which daily counters reset.
   */
  public String named(Described station) {
    if (!listed || valid(station.timeZone()) != null) {
      return station.timeZone();
    }
    ImpliedZones implied = station.description().implied();
    return valid(implied.ofFiles()) != null ? implied.ofFiles() : site ? implied.ofSite() : "";
  }

  /**
   * Throws {@link InvalidQueryException} if none applies.
   *
   * @param listedZone from {@link #named}
   * @param longitude NaN if unknown
   */
  public ZoneId of(StationKey station, String listedZone, double longitude) {
    ZoneId own = listed ? valid(listedZone) : null;
    if (own != null) {
      return own;
    }
    if (solar && Math.abs(longitude) <= 180) {
      return ZoneOffset.ofHours((int) Math.round(longitude / 15));
    }
    if (fixed == null) {
      String text =
          "station %s has no %s; put a station list that has it, or use station alone, or add a fallback as in station,America/Denver"
              .formatted(station, solar ? "longitude" : "time zone");
      throw new InvalidQueryException(Notice.plain(Severity.ERROR, text).at("zone"));
    }
    return fixed;
  }

  /** Whether {@link #of} gives the fixed zone because the station has none of its own. */
  public boolean fallsBack(String listedZone, double longitude) {
    return dependsOnStation()
        && !(listed && valid(listedZone) != null)
        && !(solar && Math.abs(longitude) <= 180);
  }

  /** Null for an empty or invalid name. */
  public static @Nullable ZoneId valid(String name) {
    return name.isEmpty() ? null : TimeExpression.zone(name).orElse(null);
  }
}
