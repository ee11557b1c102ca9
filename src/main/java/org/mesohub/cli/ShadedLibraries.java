package org.mesohub.cli;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Adds the libraries that dependencies contain to the SBOM named by its argument; run by the build,
 * on the class path of the product. Offline builds have no SBOM.
 */
final class ShadedLibraries {
  /** By jar: the copies that have no Maven metadata, as GROUP/ARTIFACT with a version if known. */
  static final Map<String, List<String>> UNDECLARED =
      Map.of(
          "hazelcast-5.7.0.jar",
          List.of("org.jctools/jctools-core", "org.objenesis/objenesis"),
          "parquet-column-1.18.2.jar",
          List.of("it.unimi.dsi/fastutil@8.5.19"),
          "parquet-format-structures-1.18.2.jar",
          List.of("org.apache.thrift/libthrift@0.25.0"),
          "prometheus-metrics-exposition-formats-1.10.0.jar",
          List.of("com.google.protobuf/protobuf-java@4.36.2"),
          "ratis-thirdparty-misc-1.1.0.jar",
          List.of(
              "com.google.protobuf/protobuf-java@3.25.9",
              "io.grpc/grpc-core@1.82.1",
              "io.grpc/grpc-netty@1.82.1",
              "io.perfmark/perfmark-api"));

  private ShadedLibraries() {}

  public static void main(String[] args) throws IOException {
    Path file = Path.of(args[0]);
    if (!Files.exists(file)) {
      return;
    }
    var sbom = new JsonObject(Files.readString(file));
    Map<String, Path> jars =
        List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)).stream()
            .map(Path::of)
            .collect(
                Collectors.toMap(
                    jar -> String.valueOf(jar.getFileName()), jar -> jar, (a, b) -> a));
    JsonArray components = sbom.getJsonArray("components");
    for (Object entry : components.stream().toList()) {
      var host = (JsonObject) entry;
      String name = host.getString("name") + "-" + host.getString("version") + ".jar";
      Path jar = jars.get(name);
      if (jar == null || host.containsKey("components")) {
        continue;
      }
      var inner = new JsonArray();
      for (String library : inside(jar, UNDECLARED.getOrDefault(name, List.of()))) {
        if (!library.startsWith(host.getString("group") + "/" + host.getString("name") + "@")) {
          inner.add(component(library, host.getString("bom-ref")));
        }
      }
      if (!inner.isEmpty()) {
        host.put("components", inner);
      }
    }
    Files.writeString(file, sbom.encodePrettily());
  }

  private static Set<String> inside(Path jar, List<String> undeclared) throws IOException {
    var libraries = new TreeSet<>(undeclared);
    try (var zip = new ZipFile(jar.toFile())) {
      for (ZipEntry entry : zip.stream().toList()) {
        if (entry.getName().matches("META-INF/maven/.*/pom\\.properties")) {
          var pom = new Properties();
          try (InputStream in = zip.getInputStream(entry)) {
            pom.load(in);
          }
          libraries.add(
              pom.get("groupId") + "/" + pom.get("artifactId") + "@" + pom.get("version"));
        }
      }
    }
    return libraries;
  }

  private static JsonObject component(String library, String hostReference) {
    String[] parts = library.split("[/@]", -1);
    var component =
        new JsonObject()
            .put("type", "library")
            .put("bom-ref", hostReference + "#" + library)
            .put("group", parts[0])
            .put("name", parts[1])
            .put("purl", "pkg:maven/" + library);
    return parts.length > 2 ? component.put("version", parts[2]) : component;
  }
}
