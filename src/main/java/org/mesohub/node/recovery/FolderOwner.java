package org.mesohub.node.recovery;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import org.mesohub.support.disk.DurableFile;
import org.mesohub.support.disk.Platform;

/**
 * The cluster and node that some data belongs to; of a data folder, its {@code node.properties}.
 */
public record FolderOwner(String cluster, String node) {
  /** The next step after a refusal that damage may have caused. */
  public static final String IF_DAMAGED =
      "If the configuration is right and files are lost or damaged, run 'mesohub recover --config"
          + " FILE --dry-run'";

  public static final String FILE = "node.properties";

  /** Layout of the data folder that this release knows. */
  private static final int FORMAT = 1;

  /** Whether a cluster id has the form of those that a node generates. */
  public static boolean isGenerated(String id) {
    return id.matches("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
  }

  /** Whether a configured id can only be a name for this cluster, which the log has to confirm. */
  public boolean mayBeNamed(String configured) {
    return isGenerated(cluster) && !isGenerated(configured);
  }

  /** Whether a data folder has the file, intact or not. */
  public static boolean isRecorded(Path data) {
    return Files.exists(data.resolve(FILE));
  }

  /**
   * The owner of a data folder; empty when the file is absent or damaged. Fails with
   * IllegalStateException for the format of a later release.
   */
  public static Optional<FolderOwner> read(Path data) throws IOException {
    if (!isRecorded(data)) {
      return Optional.empty();
    }
    Path file = data.resolve(FILE);
    var properties = new Properties();
    try {
      properties.load(
          new StringReader(new String(Files.readAllBytes(file), StandardCharsets.UTF_8)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    String format = properties.getProperty("format", "");
    if (format.matches("[1-9][0-9]*") && !format.equals(Integer.toString(FORMAT))) {
      throw new IllegalStateException(
          ("%s declares format '%s'; this release supports format %d: start the release that"
                  + " created the folder, or set another folder under 'data'. If no later release"
                  + " has used it, the file is damaged: remove it and run 'mesohub recover'")
              .formatted(file, format, FORMAT));
    }
    var owner =
        new FolderOwner(properties.getProperty("cluster", ""), properties.getProperty("node", ""));
    return format.equals(Integer.toString(FORMAT))
            && !owner.cluster.isBlank()
            && !owner.node.isBlank()
        ? Optional.of(owner)
        : Optional.empty();
  }

  /** Records it durably. A new folder is private: rows that not everybody may see will be in it. */
  public void write(Path data) throws IOException {
    Platform.createPrivateFolder(data);
    var properties = new Properties();
    properties.setProperty("format", Integer.toString(FORMAT));
    properties.setProperty("cluster", cluster);
    properties.setProperty("node", node);
    var text = new StringWriter();
    properties.store(text, "Mesohub data folder: do not edit");
    DurableFile.write(
        data.resolve(FILE), ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public String toString() {
    return "node " + node + " of cluster " + cluster;
  }
}
