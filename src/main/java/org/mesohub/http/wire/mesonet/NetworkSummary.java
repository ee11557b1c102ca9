package org.mesohub.http.wire.mesonet;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.ZoneOffset;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;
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

  void write(JsonGenerator json, TimeText times) throws IOException {
    json.writeStringField("ID", ApiIds.network(id));
    json.writeStringField("SHORTNAME", shortName);
    json.writeStringField("LONGNAME", name());
    json.writeNullField("URL");
    json.writeNullField("CATEGORY");
    JsonValues.periodOfRecord(json, time(firstMicros, times), time(lastMicros, times));
    json.writeStringField("LAST_OBSERVATION", time(lastMicros, times));
    json.writeNumberField("PERIOD_CHECKED", PERIOD_MINUTES);
    json.writeNumberField("TOTAL_STATIONS", stations);
    json.writeNumberField("ACTIVE_STATIONS", active);
    json.writeNumberField("REPORTING_STATIONS", reporting);
    json.writeNumberField("TOTAL_RESTRICTED", 0);
    json.writeNumberField("ACTIVE_RESTRICTED", 0);
    json.writeNumberField("PERCENT_ACTIVE", percent(active, stations));
    json.writeNumberField("PERCENT_REPORTING", percent(reporting, active));
  }

  private @Nullable String time(long micros, TimeText times) {
    return firstMicros > lastMicros ? null : times.text(micros, ZoneOffset.UTC);
  }

  private static double percent(int part, int all) {
    return all == 0 ? 0 : Math.round(10_000.0 * part / all) / 100.0;
  }
}
