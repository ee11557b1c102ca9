package org.mesohub.http.wire.mesonet;

import java.time.ZoneOffset;
import java.util.Comparator;
import org.mesohub.format.JsonText;
import org.mesohub.http.wire.Site;

/** A network in numbers. */
final class NetworkSummary {
  /** Numbers by their value, before everything else. */
  static final Comparator<String> BY_NUMBER =
      Comparator.comparing(
              (String id) -> id.matches("[0-9]{1,9}") ? Integer.parseInt(id) : Integer.MAX_VALUE)
          .thenComparing(Comparator.naturalOrder());

  /** Minutes within which a station that reports has sent something. */
  private static final int PERIOD_MINUTES = 120;

  private final String id;
  private String name = "";
  private String shortName = "";
  private int stations;
  private int active;
  private int reporting;
  private long firstMicros = Long.MAX_VALUE;
  private long lastMicros = Long.MIN_VALUE;

  NetworkSummary(String id) {
    this.id = id;
  }

  void add(Site site, long nowMicros) {
    if (name.isEmpty()) {
      name = site.networkName();
      shortName = ApiIds.shortName(site);
    }
    stations++;
    active += site.status().equalsIgnoreCase("INACTIVE") ? 0 : 1;
    reporting += nowMicros - site.lastMicros() <= PERIOD_MINUTES * 60_000_000L ? 1 : 0;
    if (site.rows() > 0) {
      firstMicros = Math.min(firstMicros, site.firstMicros());
      lastMicros = Math.max(lastMicros, site.lastMicros());
    }
  }

  String name() {
    return name.isEmpty() ? id : name;
  }

  String status() {
    return active > 0 ? "active" : "inactive";
  }

  String json(TimeText times) {
    return ("{\"ID\":%s,\"SHORTNAME\":%s,\"LONGNAME\":%s,\"URL\":null,\"CATEGORY\":null,"
            + "\"PERIOD_OF_RECORD\":{\"start\":%s,\"end\":%s},"
            + "\"LAST_OBSERVATION\":%s,\"PERIOD_CHECKED\":%d,\"TOTAL_STATIONS\":%d,"
            + "\"ACTIVE_STATIONS\":%d,\"REPORTING_STATIONS\":%d,\"TOTAL_RESTRICTED\":0,"
            + "\"ACTIVE_RESTRICTED\":0,\"PERCENT_ACTIVE\":%s,"
            + "\"PERCENT_REPORTING\":%s}")
        .formatted(
            JsonText.quote(ApiIds.network(id)),
            JsonText.quote(shortName),
            JsonText.quote(name()),
            time(firstMicros, times),
            time(lastMicros, times),
            time(lastMicros, times),
            PERIOD_MINUTES,
            stations,
            active,
            reporting,
            percent(active, stations),
            percent(reporting, active));
  }

  private String time(long micros, TimeText times) {
    return firstMicros > lastMicros ? "null" : JsonText.quote(times.text(micros, ZoneOffset.UTC));
  }

  private static double percent(int part, int all) {
    return all == 0 ? 0 : Math.round(10_000.0 * part / all) / 100.0;
  }
}
