package org.mesohub.node;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.zip.ZipFile;
import org.mesohub.storage.segment.ChunkId;

/** The version of the running program. */
public final class Version {
  /** The version in the jar's manifest; "dev" when run from class files. */
  public static final String TEXT =
      Objects.requireNonNullElse(Version.class.getPackage().getImplementationVersion(), "dev");

  /** The build id without a jar: random, because class files may change between processes. */
  private static final class Unpacked {
    static final String NAME = UUID.randomUUID().toString();
  }

  private Version() {}

  /** An id that distinguishes builds of one release, and is equal wherever the same jar runs. */
  static String build() {
    try {
      CodeSource source = Version.class.getProtectionDomain().getCodeSource();
      Path location = source == null ? Path.of("") : Path.of(source.getLocation().toURI());
      return Files.isRegularFile(location) ? build(location) : Unpacked.NAME;
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("the program's own jar cannot be read", e);
    }
  }

  /** Hashes the CRCs in the jar's directory: reading the whole jar would take a second. */
  static String build(Path jar) throws IOException {
    try (ZipFile files = new ZipFile(jar.toFile())) {
      String checksums =
          files.stream()
              .map(file -> file.getName() + " " + file.getCrc())
              .collect(Collectors.joining("\n"));
      return ChunkId.of(checksums.getBytes(StandardCharsets.UTF_8)).hex();
    }
  }
}
