package org.mesohub;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;

/** The real observation files, which are not part of the repository. */
public final class SharedData {
  static final String VARIABLE = "MESOHUB_SHARED_DATA";

  public static final Path FOLDER =
      Path.of(System.getenv().getOrDefault(VARIABLE, "../shared/data")).toAbsolutePath();

  private SharedData() {}

  /** Returns the path of a file; skips the test if it is absent. */
  public static Path file(String name) {
    Path path = FOLDER.resolve(name);
    assumeTrue(Files.exists(path), "no " + name + "; set " + VARIABLE + " to its folder");
    return path;
  }
}
