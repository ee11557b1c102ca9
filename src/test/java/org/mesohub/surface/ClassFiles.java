package org.mesohub.surface;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds compiled classes without analysing or initializing them. */
final class ClassFiles {
  private ClassFiles() {}

  /** The classes of the matching packages in the folder that {@code neighbour} was loaded from. */
  static List<Class<?>> beside(Class<?> neighbour, Predicate<String> packages)
      throws IOException, URISyntaxException {
    Path root = Path.of(neighbour.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .map(file -> root.relativize(file).toString().replace(File.separatorChar, '.'))
          .filter(name -> name.endsWith(".class"))
          .map(name -> name.substring(0, name.lastIndexOf('.')))
          .filter(name -> packages.test(name.substring(0, Math.max(0, name.lastIndexOf('.')))))
          .<Class<?>>map(name -> Class.forName(neighbour.getModule(), name))
          .toList();
    }
  }

  /** Whether the class file contains an ASCII text, such as the name of something that it uses. */
  static boolean mentions(Class<?> type, String text) {
    try (var in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      return new String(in.readAllBytes(), ISO_8859_1).contains(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
