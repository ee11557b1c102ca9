package org.mesohub.cli.admin;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.mesohub.api.RangeCodec;
import org.mesohub.cli.option.SelectionOptions;
import org.mesohub.cli.option.StationOptions;
import org.mesohub.cli.option.TimeArgument;
import org.mesohub.cli.option.WhereArgument;
import org.mesohub.cli.terminal.CliException;
import org.mesohub.proto.v1.Delivery;
import org.mesohub.proto.v1.DeliveryDestination;
import org.mesohub.proto.v1.Selection;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code deliver set}. The node checks their values. */
final class DeliveryOptions {
  private static final int KEY_BYTES_MAX = 16 << 10;

  @Mixin StationOptions stations = new StationOptions();

  @Option(
      names = "--to",
      required = true,
      paramLabel = "URL",
      description = "file:/FOLDER, https://HOST/PATH, sftp://USER@HOST/FOLDER or mailto:ADDRESS.")
  String to = "";

  @Option(
      names = "--every",
      required = true,
      paramLabel = "INTERVAL",
      description = "A duration such as 5min, 1h or 1d; with --report, month or year.")
  String every = "";

  @Option(
      names = {"--format", "-f"},
      paramLabel = "FORMAT",
      description = "One of get (default: csv); with --report, html (the default), xlsx or json.")
  String format = "";

  @Option(
      names = "--from",
      paramLabel = "TIME",
      description =
          "Also send the stored rows from this time on, and never earlier ones (default: what is put or corrected from now on).")
  @Nullable String from;

  @Option(
      names = "--report",
      description = "Send the climate report of each station instead of rows.")
  boolean report;

  @Option(
      names = {"--var", "-v"},
      paramLabel = "NAME",
      split = ",",
      description = "Variables, named as in get (default: all).")
  List<String> variables = new ArrayList<>();

  @Option(
      names = "--column",
      paramLabel = "NAME=SOURCE",
      split = ",",
      description =
          "The recipient's columns, in order. A source is network, station, time or a variable. Repeatable or comma-separated.")
  List<String> columns = new ArrayList<>();

  @Option(
      names = "--station-ids",
      paramLabel = "SCHEME",
      description =
          "Send the stations that have an identifier of this scheme, under that id; see: station set --id.")
  String stationIds = "";

  @Option(
      names = {"--where", "-w"},
      paramLabel = "CONDITION",
      description = "Condition, as in get. Repeatable: all must match.")
  List<String> where = new ArrayList<>();

  @Option(
      names = "--units",
      paramLabel = "UNITS",
      description = "As in get, such as metric, us or metric,air_temperature=K.")
  String units = "";

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description = "Zone of --from and of the times sent (default: UTC).")
  String zone = "";

  @Option(
      names = "--derive",
      description = "Compute the variables that were not observed, as in get.")
  boolean derive;

  @Option(
      names = "--host-key",
      paramLabel = "FINGERPRINT",
      description = "For sftp: the server's key, as SHA256:….")
  String hostKey = "";

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "For sftp: the private key to log in with. The cluster stores it.")
  @Nullable Path key;

  @Option(
      names = "--header",
      paramLabel = "'NAME: VALUE'",
      description = "For HTTP, such as 'Authorization: Bearer …'. Repeatable.")
  List<String> headers = new ArrayList<>();

  Delivery delivery(String name) {
    Selection.Builder selection = stations.selection();
    where.forEach(text -> selection.addWhere(WhereArgument.parse(text)));
    if (from != null) {
      ZoneId in = TimeArgument.zone(zone.isEmpty() ? "UTC" : zone);
      RangeCodec.write(TimeArgument.range(from, null, in, SelectionOptions.nowMicros()), selection);
    }
    return Delivery.newBuilder()
        .setName(name)
        .setSelection(selection)
        .addAllVariables(variables)
        .setUnits(units)
        .setDerive(derive)
        .setReport(report)
        .setEvery(every)
        .setFormat(format)
        .setZone(zone)
        .addAllColumns(columns)
        .setStationIds(stationIds)
        .setDestination(
            DeliveryDestination.newBuilder()
                .setUrl(to)
                .setHostKey(hostKey)
                .setPrivateKey(privateKey())
                .addAllHeaders(headers))
        .build();
  }

  private String privateKey() {
    if (key == null) {
      return "";
    }
    try (InputStream in = Files.newInputStream(key)) {
      return new String(in.readNBytes(KEY_BYTES_MAX), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw CliException.usage("--key: cannot read " + key + "; check its path and permissions");
    }
  }
}
