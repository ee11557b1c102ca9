package org.mesohub.http.wire.mesonet;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.mesohub.format.ByteBuilder;
import org.mesohub.format.DecimalText;
import org.mesohub.http.wire.Site;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.station.Period;
import org.mesohub.storage.scan.InvalidQueryException;

/** Writes the series of one station as {@code output=csv}: notes, names, units, a line per time. */
record StationTable(MesonetRequest request) {
  private static final Pattern PLAIN = Pattern.compile("[^\",\\r\\n]*");

  /** Fails when the requested id has observations in several networks. */
  static void requireOne(Set<StationKey> stations) {
    if (stations.size() > 1) {
      throw new InvalidQueryException(
          "output: csv is for one station, and several networks have this stid; select one by"
              + " network, or as stid="
              + stations.stream()
                  .sorted()
                  .map(StationKey::toString)
                  .collect(Collectors.joining(" or stid=")));
    }
  }

  /**
   * @param told positions of the sensors that have something
   */
  void append(Site site, StationColumns series, List<Integer> told, ByteBuilder out) {
    note(out, "STATION", site.key().station());
    note(out, "STATION NAME", StationAttributes.name(site));
    note(out, "LATITUDE", site.latitude());
    note(out, "LONGITUDE", site.longitude());
    note(out, "ELEVATION [ft]", StationAttributes.feet(site.elevation()));
    note(out, "STATE", site.state());
    for (Period siting : Sitings.changes(site)) {
      note(
          out,
          "SITING",
          Sitings.members(siting, site, request.times()).entrySet().stream()
              .map(member -> member.getKey() + "=" + member.getValue())
              .collect(Collectors.joining(" ")));
    }
    told.stream()
        .filter(series::hasUnadjustable)
        .forEach(sensor -> note(out, "UNADJUSTABLE", series.sensors.get(sensor).series()));
    out.append("Station_ID,Date_Time");
    told.forEach(sensor -> out.append("," + quoted(series.sensors.get(sensor).series())));
    out.append("\n,");
    told.forEach(sensor -> out.append("," + quoted(series.sensors.get(sensor).unitLabel())));
    out.append('\n');
    byte[] station = quoted(site.key().station()).getBytes(StandardCharsets.UTF_8);
    int[] sensors = told.stream().mapToInt(Integer::intValue).toArray();
    TimeText times = request.times();
    for (int row = 0; row < series.rows; row++) {
      out.append(station);
      out.append(',');
      if (times.isIso()) {
        times.appendIso(out, series.time[row], site);
      } else {
        out.append(quoted(times.text(series.time[row], site)));
      }
      for (int sensor : sensors) {
        out.append(',');
        value(series, sensor, row, out);
      }
      out.append('\n');
    }
  }

  private void value(StationColumns series, int sensor, int row, ByteBuilder out) {
    if (series.states[sensor][row] < 0) {
      return;
    }
    @Nullable String[] texts = series.texts[sensor];
    String text = texts == null ? null : texts[row];
    if (request.isMarked(series, sensor, row)) {
      out.append("False");
    } else if (text != null) {
      out.append(quoted(text));
    } else {
      DecimalText.appendTrimmed(out, series.unscaled[sensor][row], series.states[sensor][row], 1);
    }
  }

  private void note(ByteBuilder out, String name, String text) {
    // A spreadsheet starts a cell after each comma, in notes too.
    String[] cells = text.replaceAll("\\R", " ").split(",", -1);
    for (int i = 1; i < cells.length; i++) {
      cells[i] = quoted(cells[i]);
    }
    out.append("# " + name + ": " + String.join(",", cells) + "\n");
  }

  private String quoted(String raw) {
    String text = request.options().formulaGuard().apply(raw);
    return PLAIN.matcher(text).matches() ? text : '"' + text.replace("\"", "\"\"") + '"';
  }
}
