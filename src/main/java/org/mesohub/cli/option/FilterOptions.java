package org.mesohub.cli.option;

import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.Selection;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Which rows, by key and value, and which of their columns; mixed into the commands that read rows.
 */
public final class FilterOptions {
  @Mixin public SelectionOptions keys;

  @Option(
      names = "--bbox",
      paramLabel = "W,S,E,N",
      description = "Bounding box, in degrees; west > east crosses the date line.")
  @Nullable String bbox;

  @Option(
      names = {"--where", "-w"},
      paramLabel = "CONDITION",
      description =
          "Condition, such as 'TMPF>80' or 'air_temperature <= 0 Cel'. Repeatable: all must"
              + " match.")
  List<String> where = new ArrayList<>();

  @Mixin public UnitsOption units;
  @Mixin SharedOption<List<String>> variables;
  @Mixin SharedOption<Way> qc;

  @Option(
      names = "--derive",
      description =
          "Compute dew point, humidity, wet bulb, heat index, wind chill, pressures and wind"
              + " components where they were not observed: the requested ones, or all.")
  public boolean derive;

  @Option(
      names = "--raw",
      description =
          "Use the values as they were put: without flags, adjustments and, unless --qc says otherwise, checks.")
  public boolean raw;

  @Mixin public AsOfOption past = new AsOfOption();

  private final ReadDefaults.Qc qcUse;

  public FilterOptions(ReadDefaults defaults) {
    keys = new SelectionOptions(new ZoneOption(defaults.zoneUse(), defaults.zone()));
    units = new UnitsOption(defaults.unitChoice(), defaults.units());
    variables =
        new SharedOption<>(
            SharedOption.of(List.class, "NAME", defaults.variables(), "--var", "-v")
                .auxiliaryTypes(String.class)
                .splitRegex(","));
    qcUse = defaults.qc();
    String help =
        SharedOption.help(
            "Values that are out of range, or flagged by their source or as bad",
            qcUse.canMark ? "keep, mark in a separate column, or remove" : "keep or remove",
            qcUse.byDefault);
    qc = new SharedOption<>(SharedOption.of(Way.class, "WAY", help, "--qc"));
  }

  /** What becomes of values that fail a check, as it is typed. */
  enum Way {
    keep,
    mark,
    remove
  }

  /** Whether every row is meant, with all it has. */
  public boolean isEmpty() {
    return keys.isEmpty() && bbox == null && where.isEmpty() && variables().isEmpty();
  }

  public List<String> variables() {
    return Objects.requireNonNullElse(variables.value(), List.of());
  }

  /** See {@link AsOfOption#commit}. */
  public long asOf() {
    return past.commit();
  }

  /**
   * @param copies whether the result carries data to another store, and so keeps everything by
   *     default
   */
  public Quality quality(boolean copies) {
    Way way = qc.value();
    if (way == null) {
      return Quality.valueOf(
          "QUALITY_"
              + org.mesohub.storage.scan.Quality.byDefault(
                  raw || copies || qcUse == ReadDefaults.Qc.CHECK));
    }
    if (way == Way.mark && !qcUse.canMark) {
      throw CliException.usage(
          "--qc mark does not apply: the result has no single values to mark; use keep or remove");
    }
    return switch (way) {
      case keep -> Quality.QUALITY_KEEP;
      case mark -> Quality.QUALITY_MARK;
      case remove -> Quality.QUALITY_REMOVE;
    };
  }

  /**
   * @param zone of the range
   */
  public Selection selection(ZoneId zone) {
    return filtered(keys.selection(zone, SelectionOptions.nowMicros()));
  }

  public Selection selectionOfAllTimes() {
    return filtered(keys.stations.selection());
  }

  private Selection filtered(Selection.Builder selection) {
    if (bbox != null) {
      selection.setBbox(BboxArgument.parse(bbox));
    }
    where.forEach(text -> selection.addWhere(WhereArgument.parse(text)));
    return selection.build();
  }
}
