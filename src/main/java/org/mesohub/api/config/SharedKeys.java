package org.mesohub.api.config;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.mesohub.Internal;
import org.mesohub.format.profile.Profiles;
import org.mesohub.proto.internal.v1.SharedConfiguration;
import org.mesohub.support.hash.Sha256;
import org.yaml.snakeyaml.nodes.Node;

/**
 * The configuration keys that invited members inherit, because any member may become the leader.
 */
@Internal
public final class SharedKeys {
  /** The folder of inherited files. */
  static final String FILES = "files";

  public static final List<String> ALL =
      List.of(
          "cluster.replication",
          "cluster.deadAfter",
          "cluster.followerReads",
          "cluster.repairRate",
          "security",
          "history",
          "retention",
          "networks",
          "owner",
          "profiles",
          "objects",
          "peers",
          "federation",
          "alerts",
          "mail",
          "publicUrl",
          "mqtt",
          "senders",
          "metrics",
          "http.allowPartial",
          "http.mapTiles",
          "http.mapAttribution");

  /** The keys among them that may name a file or a folder. */
  private static final Pattern FILE_KEYS =
      Pattern.compile(
          "\\.profiles|\\.(security|peers|mail|mqtt|senders)\\b.*\\.(\\w+File|authority|mapping)");

  private SharedKeys() {}

  /** The shared keys of a configuration, with the files that they name relative to a folder. */
  static SharedConfiguration.Builder export(Node root, Path folder) {
    Node shared = YamlTrees.of(Map.of());
    for (String key : ALL) {
      Node value = YamlTrees.get(root, key);
      if (value != null) {
        shared = YamlTrees.merge(YamlTrees.at(key, value), shared);
      }
    }
    var result = SharedConfiguration.newBuilder();
    Node bundled = replaceFiles(shared, folder, file -> bundle(file, result));
    return result.setYaml(YamlTrees.write(bundled));
  }

  /**
   * A copy with other names for the files. Values that are no files, such as inline mappings, stay.
   */
  static Node replaceFiles(Node root, Path folder, Function<Path, String> name) {
    return YamlTrees.replace(
        root,
        "",
        FILE_KEYS,
        text ->
            ValueSyntax.PATH
                .parse()
                .apply(text)
                .map(folder::resolve)
                .filter(file -> !text.equals("system") && Files.exists(file))
                .map(name)
                .orElse(text));
  }

  /** Adds a file or a folder of profiles, and returns a path that changes with its content. */
  private static String bundle(Path path, SharedConfiguration.Builder result) {
    boolean isFolder = Files.isDirectory(path);
    var contents = new TreeMap<String, ByteString>();
    try (Stream<Path> files = isFolder ? Files.list(path) : Stream.of(path)) {
      for (Path file : files.toList()) {
        String name = String.valueOf(file.getFileName());
        if (!isFolder || Profiles.isProfileFile(name)) {
          contents.put(name, ByteString.copyFrom(Files.readAllBytes(file)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(path + " cannot be read: check its permissions", e);
    }
    if (isFolder) {
      contents.put(".folder", ByteString.EMPTY); // it must exist even without profiles
    }
    MessageDigest hash = Sha256.newDigest();
    contents.forEach((name, content) -> {
      hash.update(Sha256.of(name));
      hash.update(content.asReadOnlyByteBuffer());
    });
    String folder = FILES + "/" + HexFormat.of().formatHex(hash.digest(), 0, 8);
    contents.forEach((name, content) -> result.putFiles(folder + "/" + name, content));
    return isFolder ? folder : folder + "/" + contents.firstKey();
  }
}
