package org.mesohub.cli.export;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.mesohub.cli.export.dataset.Manifest;
import org.mesohub.cli.export.dataset.Manifest.Partition;

/** The manifest as JSON. */
final class ManifestJson {
  private static final long FORMAT = 1;
  private static final String PACKAGE = "package";

  private ManifestJson() {}

  static String write(Manifest manifest) {
    var columns = new JsonObject();
    manifest.columns().forEach(columns::put);
    var partitions = new JsonObject();
    manifest.partitions().forEach((month, file) -> partitions.put(month.toString(), json(file)));
    var days = new JsonObject();
    manifest.days().forEach((day, version) -> days.put(day.toString(), version));
    var json =
        new JsonObject()
            .put("format", FORMAT)
            .put("complete", manifest.complete())
            .put("cluster", manifest.cluster())
            .put("commit", manifest.commit())
            .put("columns", columns)
            .put("partitions", partitions)
            .put("days", days);
    if (!manifest.packageFiles().isEmpty()) {
      json.put(PACKAGE, new JsonArray(manifest.packageFiles().stream().sorted().toList()));
    }
    return json.encodePrettily() + "\n";
  }

  private static JsonObject json(Partition partition) {
    return new JsonObject()
        .put("rows", partition.rows())
        .put("bytes", partition.bytes())
        .put("sha256", partition.sha256())
        .put("modified_ms", partition.modifiedMillis())
        .put("basis", partition.basis());
  }

  /** Empty if the text is damaged or of another format. */
  static Optional<Manifest> read(String text) {
    try {
      var json = new JsonObject(text);
      return number(json, "format") == FORMAT ? Optional.of(manifest(json)) : Optional.empty();
    } catch (DecodeException | DateTimeException e) {
      return Optional.empty();
    }
  }

  private static Manifest manifest(JsonObject json) {
    var manifest =
        new Manifest(
            field(json, "complete", Boolean.class),
            field(json, "cluster", String.class),
            number(json, "commit"),
            new LinkedHashMap<>(),
            new TreeMap<>(),
            new TreeMap<>());
    JsonObject columns = field(json, "columns", JsonObject.class);
    for (String name : columns.fieldNames()) {
      manifest.columns().put(name, field(columns, name, String.class));
    }
    JsonObject partitions = field(json, "partitions", JsonObject.class);
    for (String month : partitions.fieldNames()) {
      manifest
          .partitions()
          .put(YearMonth.parse(month), partition(field(partitions, month, JsonObject.class)));
    }
    JsonObject days = field(json, "days", JsonObject.class);
    for (String day : days.fieldNames()) {
      manifest.days().put(LocalDate.parse(day), number(days, day));
    }
    var names = new TreeSet<String>();
    if (json.containsKey(PACKAGE)) {
      field(json, PACKAGE, JsonArray.class).forEach(name -> names.add(String.valueOf(name)));
    }
    if (!DataPackage.FILES.containsAll(names)) {
      throw new DecodeException("unknown files: " + names);
    }
    return manifest.withPackageFiles(names);
  }

  private static Partition partition(JsonObject json) {
    return new Partition(
        field(json, "basis", String.class),
        number(json, "rows"),
        number(json, "bytes"),
        number(json, "modified_ms"),
        field(json, "sha256", String.class));
  }

  private static long number(JsonObject json, String name) {
    return field(json, name, Number.class).longValue();
  }

  private static <T> T field(JsonObject json, String name, Class<T> type) {
    Object value = json.getValue(name);
    if (!type.isInstance(value)) {
      throw new DecodeException(name + " is missing");
    }
    return type.cast(value);
  }
}
