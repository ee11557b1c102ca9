package org.mesohub.cli.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.GivenColumns;
import org.mesohub.api.PutOptions;
import org.mesohub.api.config.Units;
import org.mesohub.cli.Console;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.proto.v1.PutHeader;
import org.mesohub.proto.v1.PutResponse;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options of a put, shared by all files of one invocation. */
final class PutOptionsGroup {
  private List<String> doubts = List.of();

  @Option(
      names = "--source",
      paramLabel = "NAME",
      description = "Source name (default: the file's name).")
  String source = "";

  @Option(
      names = "--licence",
      paramLabel = "TEXT",
      description = "Licence of the rows, preferably an SPDX id.")
  String licence = "";

  @Option(
      names = "--network",
      paramLabel = "ID",
      description = "Network for rows without one (default: that of the node or format).")
  String network = "";

  @Option(
      names = "--station",
      paramLabel = "ID",
      description = "Station for rows without one, or the name for a logger's station.")
  String station = "";

  @Option(
      names = "--time-format",
      paramLabel = "PATTERN",
      description = "Pattern of a table's timestamps, such as 'M/d/yyyy H:mm' (default: detected).")
  String timeFormat = "";

  @Option(
      names = "--decimal",
      paramLabel = "MARK",
      description = "Decimal mark of a table: . or , (default: detected).")
  String decimal = "";

  @Option(
      names = "--encoding",
      paramLabel = "NAME",
      description = "Character encoding of a text, such as windows-1250 (default: detected).")
  String encoding = "";

  @Option(
      names = "--table-interval",
      paramLabel = "DURATION",
      description =
          "Interval of a logger table's averages and totals, such as 10m (default: detected).")
  String interval = "";

  @Option(
      names = "--sheet",
      paramLabel = "NAME",
      description = "Read this sheet of a workbook; may be repeated (default: all visible sheets).")
  List<String> sheets = new ArrayList<>();

  @Option(
      names = "--format",
      paramLabel = "NAME",
      description =
          "Require this format, or read by this profile; see 'mesohub formats' (default: detected).")
  String format = "";

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description =
          "Time zone for timestamps without one: UTC, -07:00, America/Denver. Formats that need"
              + " it fail without it.")
  String zone = "";

  @Option(
      names = "--date",
      paramLabel = "TIME",
      description =
          "A day within the period of METAR reports, which have no month or year"
              + " (default: from the file's name, else now).")
  @Nullable String date;

  @Option(
      names = "--mapping",
      paramLabel = "FILE",
      description = "Column mapping for an arbitrary table; see docs/formats/mappings.md.")
  @Nullable Path mapping;

  @Option(
      names = "--units",
      paramLabel = "LIST",
      description =
          "Units of a table's columns that state none: metric, english, or such as degF,km/h,mm.")
  String units = "";

  @Option(
      names = "--column",
      paramLabel = "HEADING=MEANING",
      description =
          "What a column means, such as ff=km/h, 'tx=tmax degC' or rssi=ignore; may be repeated.")
  List<String> columns = new ArrayList<>();

  @Option(
      names = "--replace",
      description =
          "Also remove what earlier puts of this file stored and it now lacks."
              + " Needs the delete right; try it with put --dry-run.")
  boolean replace;

  @Option(
      names = "--replace-all",
      description =
          "Like --replace, but also remove what other files with this source name stored, in any"
              + " network.")
  boolean replaceAll;

  @Option(
      names = "--accept",
      description = "Take the proposed meaning of each unclear column instead of asking.")
  boolean accept;

  @Option(
      names = "--remember",
      description =
          "Keep the answers for all stations of this network with the same headings, in place of their records.")
  boolean remember;

  @Spec(Spec.Target.MIXEE)
  @Nullable CommandSpec command;

  /**
   * @param fileName used as source when none was given
   */
  PutHeader.Builder header(String fileName) {
    if ((replace || replaceAll) && (command == null || !command.name().equals("put"))) {
      throw CliException.usage("--replace works only with put, which reads whole files");
    }

    PutHeader.Builder header =
        PutHeader.newBuilder()
            .setSource(source.isEmpty() ? fileName : source)
            .setReplace(replace || replaceAll)
            .setReplaceAll(replaceAll)
            .setKeepDeletions(command != null && command.name().equals("watch"))
            .setLicence(licence)
            .setDefaultNetwork(network)
            .setFormat(format)
            .setAccept(accept)
            .setRemember(remember)
            .setSheet(String.join("/", sheets))
            .setZone(zone)
            .setStation(station)
            .setTimeFormat(timeFormat)
            .setDecimal(decimal)
            .setEncoding(encoding)
            .setIntervalS(intervalSeconds())
            .setAboutUs(
                date == null
                    ? 0
                    : PutOptions.aboutField(
                        TimeArgument.parse("--date", date, SelectionOptions.nowMicros())))
            .setMapping(mapping == null ? "" : text(mapping));
    try {
      return GivenColumns.addTo(header, columns, units);
    } catch (IllegalArgumentException e) {
      throw CliException.usage("--" + e.getMessage());
    }
  }

  private int intervalSeconds() {
    if (interval.isEmpty()) {
      return 0;
    }
    return Units.duration(interval)
        .map(Duration::toSeconds)
        .filter(seconds -> seconds > 0 && seconds <= Integer.MAX_VALUE)
        .map(Long::intValue)
        .orElseThrow(() ->
            CliException.usage(
                "--table-interval "
                    + interval
                    + ": expected a duration such as 30s, 10m, 1h or 1d"));
  }

  /** Omits the node's warnings that repeat those of {@link #tellDoubts}. */
  PutResponse.Builder withoutDoubts(PutResponse done) {
    List<String> causes = doubts.stream().map(one -> one.replaceFirst(", so .*", "")).toList();
    return done.toBuilder()
        .clearWarnings()
        .addAllWarnings(
            done.getWarningsList().stream()
                .filter(one -> causes.stream().noneMatch(one::contains))
                .toList());
  }

  /** Tells what of the mapping may be misspelled. */
  void tellDoubts(Console console) {
    if (mapping != null) {
      doubts = MappingWarnings.of(text(mapping));
      doubts.forEach(note -> console.message(mapping + ": " + note));
    }
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw CliException.usage("--mapping " + file + ": cannot be read as UTF-8 text: " + e);
    }
  }
}
