package org.mesohub.http.wire.pages;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.mesohub.http.wire.table.Cells;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.Timestamps;

/**
 * The time zones of the stations in a file for people, and its columns of times: local ones, their
 * zone unless the headings name it, and the same in UTC, which tells a repeated hour apart.
 */
public final class FileZones {
  private static final long SECOND = 1_000_000;

  private final Map<StationKey, ZoneId> zones;

  /** Null if the stations differ. */
  private final @Nullable ZoneId common;

  public FileZones(ZoneId all) {
    this.zones = Map.of();
    this.common = all;
  }

  public FileZones(Map<StationKey, ZoneId> zones) {
    Set<ZoneId> distinct = Set.copyOf(zones.values());
    this.zones = zones;
    this.common = distinct.size() > 1 ? null : distinct.stream().findAny().orElse(ZoneOffset.UTC);
  }

  ZoneId of(StationKey station) {
    return common != null ? common : zones.getOrDefault(station, ZoneOffset.UTC);
  }

  /** The zone in the headings, which is all of this that statistics depend on. */
  public String heading() {
    return common == null ? "local" : name(common);
  }

  private static String name(ZoneId zone) {
    return zone.normalized().getId().replaceFirst("^Z$|^(?=[+-])", "UTC");
  }

  private boolean isUtc() {
    return heading().equals("UTC");
  }

  /** Adds the headings of the {@link #cells} of some times, such as {@code Start}. */
  void addHeadings(ReadableFile file, List<String> times) {
    times.forEach(time -> file.addClock(time + " (" + heading() + ")"));
    if (common == null) {
      file.add("Time zone");
    }
    if (!isUtc()) {
      times.forEach(time -> file.addClock(time + " (UTC)"));
    }
  }

  /**
   * @param zoneOfRow applies unless all stations have one zone
   */
  List<Cells> cells(int rows, IntFunction<ZoneId> zoneOfRow, List<long[]> times) {
    ZoneId all = common;
    IntFunction<ZoneId> zone = all == null ? zoneOfRow : row -> all;
    var cells = new ArrayList<Cells>();
    times.forEach(
        micros -> cells.add(Cells.texts(rows, row -> clock(micros[row], zone.apply(row)))));
    if (all == null) {
      var names = new HashMap<ZoneId, String>();
      cells.add(Cells.texts(rows, row -> names.computeIfAbsent(zone.apply(row), FileZones::name)));
    }
    if (!isUtc()) {
      times.forEach(
          micros -> cells.add(Cells.texts(rows, row -> clock(micros[row], ZoneOffset.UTC))));
    }
    return cells;
  }

  /** {@code 2026-11-01 01:00}, with seconds and their fraction if there are any. */
  private static String clock(long micros, ZoneId zone) {
    Instant instant = Instant.ofEpochSecond(Math.floorDiv(micros, SECOND));
    long wall = micros + zone.getRules().getOffset(instant).getTotalSeconds() * SECOND;
    String text = Timestamps.formatPlain(wall);
    return wall % (60 * SECOND) == 0 ? text.substring(0, "yyyy-MM-dd HH:mm".length()) : text;
  }
}
