package org.mesohub.api.config;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.mesohub.support.disk.DurableFile;
import org.mesohub.support.disk.NativeLibraries;
import org.mesohub.support.disk.Platform;
import org.mesohub.support.hash.Sha256;

/**
 * The administrator's token that a new node gets before its port opens. A file has its hash until
 * the secret has been shown; a start that fails before that is repeated with another secret. The
 * methods block.
 */
public record FirstToken(Path data) {
  public static final String CREATOR = "(first start)";
  public static final String PRINCIPAL = "admin";

  private static final String FILE = "first-token";

  /** What a new volume has, or a start that failed before it stored anything. */
  private static final Set<String> NO_CONTENT = Set.of("lost+found", NativeLibraries.FOLDER);

  /** The entries of a data folder; none if it is new. */
  public static List<Path> content(Path data) throws IOException {
    if (!Files.exists(data)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(data)) {
      return all.filter(one -> !NO_CONTENT.contains(one.getFileName().toString())).toList();
    }
  }

  /** Whether nobody can have a token of this folder. */
  boolean isPossible() throws IOException {
    return Files.exists(file()) || content(data).isEmpty();
  }

  /** Closes the folder to callers without a token, and records the one to store. */
  public void begin(String secret) throws IOException {
    Platform.createPrivateFolder(data);
    DurableFile.write(file(), ByteBuffer.wrap(Sha256.of(secret)));
    DurableFile.write(ConfigFile.tokenMarker(data));
  }

  /** Empty except during the first start. */
  public Optional<byte[]> hash() throws IOException {
    return Files.exists(file()) ? Optional.of(Files.readAllBytes(file())) : Optional.empty();
  }

  /** Call it when the secret has been shown. */
  public void finish() throws IOException {
    if (Files.deleteIfExists(file())) {
      DurableFile.syncFolder(data);
    }
  }

  private Path file() {
    return data.resolve(FILE);
  }
}
