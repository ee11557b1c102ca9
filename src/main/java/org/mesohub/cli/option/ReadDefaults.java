package org.mesohub.cli.option;

import org.mesohub.weather.statistics.StationZones;

/**
 * What the shared options of a read of rows mean for each command.
 *
 * @param variables the help of {@code --var}
 */
public record ReadDefaults(
    ZoneOption.Use zoneUse,
    String zone,
    UnitsOption.Choice unitChoice,
    String units,
    Qc qc,
    Formats formats,
    String variables) {
  private static final String NAMES =
      "Variables, by source name (TMPF), dictionary id or common name";

  public static final ReadDefaults ROWS = ofRows("source", Qc.ROWS, Formats.ROWS, "all");
  public static final ReadDefaults EXPORT = ofRows("source", Qc.EXPORT, Formats.DATA_SET, "all");
  public static final ReadDefaults CHECK =
      ofRows("dictionary", Qc.CHECK, Formats.TABLES, "all that have checks");

  public static final ReadDefaults STATS =
      new ReadDefaults(
          ZoneOption.Use.EACH,
          StationZones.OWN,
          UnitsOption.Choice.ANY,
          "source",
          Qc.STATISTICS,
          Formats.TABLES,
          NAMES
              + "; also wind, daily_temperature, and a day's ID.max, ID.min or ID.mean (required).");

  public static final ReadDefaults INDICES =
      new ReadDefaults(
          ZoneOption.Use.EACH,
          StationZones.OWN,
          UnitsOption.Choice.SYSTEM,
          "metric",
          Qc.STATISTICS,
          Formats.TABLES,
          NAMES + ".");

  /** Whether a result has single values that {@code --qc} can mark, and the default. */
  enum Qc {
    ROWS(true, "remove, or keep with --raw, --history or --format mesowest"),
    EXPORT(true, "keep, or remove with --package and without --raw"),
    CHECK(false, "keep"),
    STATISTICS(false, "remove, or keep with --raw");

    final boolean canMark;

    /** For the help. */
    final String byDefault;

    Qc(boolean canMark, String byDefault) {
      this.canMark = canMark;
      this.byDefault = byDefault;
    }
  }

  private static ReadDefaults ofRows(String units, Qc qc, Formats formats, String variables) {
    return new ReadDefaults(
        ZoneOption.Use.COMMON,
        "UTC",
        UnitsOption.Choice.ANY,
        units,
        qc,
        formats,
        NAMES + " (default: " + variables + ").");
  }
}
