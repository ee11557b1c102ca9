package org.mesohub;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** Reads the files that the jar holds beside a class. Text is UTF-8. */
public final class Resources {
  private Resources() {}

  public static String text(Class<?> owner, String name) {
    return new String(bytes(owner, name), StandardCharsets.UTF_8);
  }

  public static byte[] bytes(Class<?> owner, String name) {
    try (InputStream in = owner.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException(name + " is not on the class path; rebuild the jar");
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + name + " from the jar", e);
    }
  }

  /** The lines that are neither empty nor comments, which begin with {@code #}. */
  public static Stream<String> lines(Class<?> owner, String name) {
    return text(owner, name).lines().filter(line -> !line.isEmpty() && !line.startsWith("#"));
  }
}
