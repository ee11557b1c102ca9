package org.mesohub.support.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Where zstd, SQLite and BoringSSL unpack their machine code. By default that is the temporary
 * folder, which hardened hosts mount with {@code noexec}.
 */
public final class NativeLibraries {
  /** The subfolder of a node's data folder that stands in for the temporary folder. */
  public static final String FOLDER = "native";

  private static final List<String> PROPERTIES =
      List.of("ZstdTempFolder", "org.sqlite.tmpdir", "io.netty.native.workdir");

  private NativeLibraries() {}

  /**
   * Directs the libraries to another folder if the temporary one forbids execution. Call it before
   * any of them loads. If neither folder will do, loading fails with the cause. Blocks.
   */
  public static void fallBackTo(Path folder) {
    if (!Platform.hasModes(folder)
        || allowsExecution(Path.of(System.getProperty("java.io.tmpdir")))) {
      return;
    }
    try {
      Platform.createPrivateFolder(folder);
    } catch (IOException e) {
      return;
    }
    if (allowsExecution(folder)) {
      PROPERTIES.forEach(
          name -> System.getProperties().putIfAbsent(name, folder.toAbsolutePath().toString()));
    }
  }

  private static boolean allowsExecution(Path folder) {
    // A random name would cost each command the start of SecureRandom.
    Path probe = folder.resolve("mesohub-" + System.nanoTime() + ".probe");
    try {
      Files.createFile(probe);
      try {
        return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
      } finally {
        Files.delete(probe);
      }
    } catch (IOException e) {
      return false;
    }
  }
}
