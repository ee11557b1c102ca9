package org.mesohub.cli.export;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.mesohub.cli.client.NodeClient;
import org.mesohub.cli.client.StationCalls;
import org.mesohub.cli.export.dataset.Citation;
import org.mesohub.cli.export.dataset.Manifest;
import org.mesohub.cli.terminal.Csv;
import org.mesohub.observation.Column;
import org.mesohub.observation.StationKey;
import org.mesohub.observation.TimeRange;
import org.mesohub.observation.ValueKind;
import org.mesohub.observation.VariableDictionary;
import org.mesohub.observation.station.Licences;
import org.mesohub.observation.station.NetworkDescription;
import org.mesohub.proto.v1.Condition;
import org.mesohub.proto.v1.Quality;
import org.mesohub.proto.v1.QueryRequest;
import org.mesohub.proto.v1.Selection;
import org.mesohub.support.hash.Sha256;

/**
 * The files that make an export a Frictionless data package. They depend only on the options, the
 * commit, the descriptions of the networks and what their owner has chosen to show.
 */
final class DataPackage {
  private static final String DESCRIPTOR = "datapackage.json";
  private static final String CHECKSUMS = "SHA256SUMS";
  private static final String CITATION = "CITATION.txt";
  private static final String CFF = "CITATION.cff";

  /** Every file that a package may have beside its months. */
  static final Set<String> FILES =
      Stream.concat(
              Stream.of(DESCRIPTOR, CHECKSUMS, CITATION, CFF),
              Stream.of(PackageTable.values()).map(PackageTable::file))
          .collect(Collectors.toUnmodifiableSet());

  final ExportContents contents = new ExportContents();

  /** What the package lacks, once its {@link #files} are made. */
  final List<String> warnings = new ArrayList<>();

  final Omissions omissions = new Omissions();

  private final NodeClient client;
  private final QueryRequest query;
  private final TimeRange range;
  private final Map<String, NetworkDescription> described;
  private final StationTables stations;

  /**
   * Fails if the node cannot or may not supply all parts.
   *
   * @param query of the exported rows, with their commit
   */
  DataPackage(NodeClient client, QueryRequest query, TimeRange range) {
    this.client = client;
    this.query = query;
    this.range = range;
    this.described = StationCalls.networks(client);
    this.stations = new StationTables(client, query, range);
  }

  /** See {@link LaterMarks}. Call it after all rows were added to the {@link #contents}. */
  void requireNoLaterMarks() {
    LaterMarks.requireNone(client, query, contents.columns);
  }

  /** The text of each file by name, after all rows were added to the {@link #contents}. */
  SortedMap<String, String> files(Manifest manifest) {
    Citation citation = citation(manifest);
    warnings.addAll(citation.missing());
    Map<PackageTable, Csv> tables = new EnumMap<>(PackageTable.class);
    tables.put(PackageTable.networks, networks(citation));
    stations.fill(tables, contents, omissions);
    omissions.text().ifPresent(warnings::add);
    if (contents.hasAllSources) {
      tables.put(PackageTable.sources, sources(manifest.cluster()));
    } else {
      warnings.add(
          "sources.csv was not written: the rows of one hour have too many sources to list; select"
              + " fewer stations");
    }

    var files = new TreeMap<String, String>();
    tables.forEach((table, csv) -> files.put(table.file(), csv.toString()));
    files.put(CITATION, citation.text());
    citation.cff().ifPresent(text -> files.put(CFF, text));
    JsonObject descriptor = descriptor(manifest, citation, resources(manifest, files));
    files.put(DESCRIPTOR, descriptor.encodePrettily().replace("\r\n", "\n") + "\n");

    var sums = new TreeMap<String, String>();
    files.forEach((name, text) -> sums.put(name, sha256(text)));
    manifest
        .partitions()
        .forEach((month, file) -> sums.put(ExportFolder.name(month), file.sha256()));
    var lines = new StringBuilder();
    sums.forEach((name, sum) -> lines.append(sum).append("  ").append(name).append('\n'));
    files.put(CHECKSUMS, lines.toString());
    return files;
  }

  /** Rows that were put without a licence are under that of their network, if it has one now. */
  private Citation citation(Manifest manifest) {
    var networks = new TreeMap<String, NetworkDescription>();
    var licences = new TreeMap<String, SortedSet<String>>();
    for (StationKey station : contents.stations.keySet()) {
      networks.put(
          station.network(), described.getOrDefault(station.network(), NetworkDescription.NONE));
    }
    networks.forEach((network, about) -> {
      var own = new TreeSet<>(contents.licences.getOrDefault(network, new TreeSet<>()));
      if (own.isEmpty() || own.remove("")) {
        own.add(about.licence());
      }
      licences.put(network, own);
    });
    String origin =
        "Weather observations exported from the Mesohub cluster %s at commit %s."
            .formatted(manifest.cluster(), manifest.commit());
    return new Citation(networks, licences, origin, manifest.commit());
  }

  private static Csv networks(Citation citation) {
    Csv table = PackageTable.networks.empty();
    citation
        .networks()
        .forEach((id, about) ->
            table.row(
                id,
                about.title(),
                about.institution(),
                about.contact(),
                citation.licence(id),
                about.citation(),
                about.doi()));
    return table;
  }

  private Csv sources(String cluster) {
    Csv table = PackageTable.sources.empty();
    contents.sources.forEach(one ->
        table.row(one.cluster().isEmpty() ? cluster : one.cluster(), one.source(), one.licence()));
    return table;
  }

  private JsonObject descriptor(Manifest manifest, Citation citation, JsonArray resources) {
    var json = new JsonObject().put("profile", "data-package");
    String name = "%s-commit-%s".formatted(manifest.cluster(), manifest.commit());
    json.put("name", name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9._-]", "-"));
    put(json, "title", citation.title());
    json.put("description", citation.origin() + " " + treatment());
    put(json, "licenses", citation.commonLicences().stream().map(DataPackage::licence).toList());
    var sources = new ArrayList<JsonObject>();
    var contributors = new ArrayList<JsonObject>();
    citation
        .networks()
        .forEach((network, about) -> {
          var source = new JsonObject();
          source.put("title", about.title().isEmpty() ? "Network " + network : about.title());
          sources.add(put(source, "path", about.doiUrl()));
          if (!about.institution().isEmpty()) {
            var contributor = JsonObject.of("title", about.institution(), "role", "author");
            put(contributor, "email", about.contactMail());
            contributors.add(put(contributor, "path", about.contactUrl()));
          }
        });
    put(json, "sources", sources);
    put(json, "contributors", contributors.stream().distinct().toList());
    return json.put("mesohub", options(manifest)).put("resources", resources);
  }

  /** What has been done to the values. */
  private String treatment() {
    if (query.getRaw()) {
      return "The values are as they were put: flags.csv and adjustments.csv have not been applied.";
    }
    return "The values include the corrections in adjustments.csv. Values that are flagged as bad or"
        + " fail a check are "
        + switch (query.getQuality()) {
          case QUALITY_REMOVE -> "removed.";
          case QUALITY_MARK -> "named in the column failed_checks.";
          default -> "included.";
        };
  }

  /** Some validators require both a name, which has no spaces, and a path. */
  private static JsonObject licence(String text) {
    String url = Licences.url(text);
    return new JsonObject()
        .put("name", text.matches("[A-Za-z0-9._-]+") ? text : "other")
        .put("path", url.isEmpty() ? CITATION : url)
        .put("title", text);
  }

  /** What is needed to repeat the export. */
  private JsonObject options(Manifest manifest) {
    Selection selection = query.getSelection();
    var json = JsonObject.of("cluster", manifest.cluster(), "commit", manifest.commit());
    put(json, "from", StationTables.from(range));
    put(json, "to", StationTables.to(range));
    put(json, "networks", selection.getNetworksList());
    put(json, "stations", selection.getStationsList());
    put(json, "variables", query.getVariablesList());
    put(json, "where", selection.getWhereList().stream().map(DataPackage::condition).toList());
    Quality quality = query.getQuality();
    return json.put("units", query.getUnits())
        .put(
            "qc",
            quality == Quality.QUALITY_REMOVE
                ? "remove"
                : quality == Quality.QUALITY_MARK ? "mark" : "keep")
        .put("raw", query.getRaw());
  }

  private static JsonObject condition(Condition where) {
    var json = JsonObject.of("variable", where.getVariable(), "op", where.getOp().name());
    put(json, "values", where.getValuesList());
    return put(json, "unit", where.getUnit());
  }

  private JsonArray resources(Manifest manifest, Map<String, String> files) {
    var resources = new JsonArray();
    JsonObject schema = schema(manifest);
    manifest
        .partitions()
        .forEach((month, file) ->
            resources.add(
                resource("observations-" + month, ExportFolder.name(month), "parquet")
                    // Read as a table, it gains the column "month" and its hash goes unchecked.
                    .put("type", "file")
                    .put("mediatype", "application/vnd.apache.parquet")
                    .put("bytes", file.bytes())
                    .put("hash", "sha256:" + file.sha256())
                    .put("schema", schema)));
    for (PackageTable table : PackageTable.values()) {
      String text = files.get(table.file());
      if (text != null) {
        List<JsonObject> fields =
            table.fields().stream().map(one -> field(one.name(), one.type())).toList();
        resources.add(
            resource(table.name(), table.file(), "csv")
                .put("profile", "tabular-data-resource")
                .put("mediatype", "text/csv")
                .put("encoding", "utf-8")
                .put("description", table.description)
                .put("bytes", text.getBytes(StandardCharsets.UTF_8).length)
                .put("hash", "sha256:" + sha256(text))
                .put("dialect", JsonObject.of("delimiter", ","))
                .put("schema", JsonObject.of("fields", new JsonArray(fields))));
      }
    }
    return resources;
  }

  private static JsonObject resource(String name, String path, String format) {
    return JsonObject.of("name", name, "path", path, "format", format);
  }

  /** The columns of the Parquet files; units are UCUM codes. */
  private JsonObject schema(Manifest manifest) {
    Map<String, Column> byLabel = new TreeMap<>();
    contents.columns.forEach(column -> byLabel.put(VariableDictionary.label(column), column));
    var fields = new JsonArray();
    for (String name : manifest.columns().keySet()) {
      Column column = byLabel.get(name);
      if (column == null || column.kind() == ValueKind.TEXT) {
        fields.add(field(name, name.equals("time") ? "datetime" : "string"));
      } else {
        JsonObject number = field(name, "number").put("variable", column.variable());
        fields.add(put(number, "unit", column.unit()));
      }
    }
    return JsonObject.of(
        "fields", fields, "primaryKey", JsonArray.of("network", "station", "time"));
  }

  private static JsonObject field(String name, String type) {
    return JsonObject.of("name", name, "type", type);
  }

  private static JsonObject put(JsonObject json, String key, String text) {
    return text.isEmpty() ? json : json.put(key, text);
  }

  private static void put(JsonObject json, String key, List<?> items) {
    if (!items.isEmpty()) {
      json.put(key, new JsonArray(List.copyOf(items)));
    }
  }

  private static String sha256(String text) {
    return HexFormat.of().formatHex(Sha256.of(text));
  }
}
